const { readFileSync } = require('node:fs')
const grpc = require('@grpc/grpc-js')
const { loadSync } = require('@grpc/proto-loader')

const proto = `${__dirname}/build/proto`
// Without `defaults`, empty lists and zeros would be undefined. The types of prepare.js need the same options.
const definition = loadSync('podlaw/v1/policy.proto', { defaults: true, enums: String, longs: String, includeDirs: [proto] })

exports.PolicyService = grpc.loadPackageDefinition(definition).podlaw.v1.PolicyService
exports.serviceConfig = readFileSync(`${proto}/podlaw/v1/service_config.json`, 'utf8')
