// Copies the API into build/proto, and generates its types in build/types. npm runs this before it installs or packs.
const { execFileSync } = require('node:child_process')
const { cpSync, rmSync } = require('node:fs')
const path = require('node:path')

rmSync('build', { recursive: true, force: true })
for (const file of ['podlaw/v1/policy.proto', 'podlaw/v1/service_config.json', 'podlaw/core/v1/core.proto']) {
  cpSync(`../../proto/${file}`, `build/proto/${file}`)
}
cpSync('../../proto/include', 'build/proto', { recursive: true })

const run = (script, ...words) => execFileSync(process.execPath, [require.resolve(script), ...words], { stdio: 'inherit' })
// The options must equal those in index.js.
const options = ['--defaults', '--enums=String', '--longs=String', '--grpcLib=@grpc/grpc-js', '--outDir=build/sources']
run('@grpc/proto-loader/build/bin/proto-loader-gen-types.js', ...options, 'podlaw/v1/policy.proto', '--includeDirs', 'build/proto')
const declarations = ['--declaration', '--emitDeclarationOnly', '--noCheck', '--module', 'nodenext', '--outDir', 'build/types']
// TypeScript does not export its compiler's script, so its path comes from package.json.
const manifest = require.resolve('typescript/package.json')
run(path.join(path.dirname(manifest), require(manifest).bin.tsc), ...declarations, 'build/sources/policy.ts')
rmSync('build/sources', { recursive: true })
