#!/usr/bin/env bash
# Prints a folder with the admission controllers of Kyverno and Gatekeeper, and the manifests that install them.
# The first call builds them from their Go modules, which takes about 20 minutes of CPU time.
set -euo pipefail

kyverno=v1.19.1
gatekeeper=v3.23.1 # shares one build with Kyverno, so it needs the same minor version of Kubernetes' libraries
folder=${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/admission-controllers/kyverno-$kyverno-gatekeeper-$gatekeeper
mkdir -p -- "$folder"
cd -- "$folder"
exec 9>lock # one build at a time
flock 9

# copy_module MODULE@VERSION NAME: `go install` refuses a module with a `replace` directive, so Go builds a copy.
copy_module() {
    local source
    go mod download "$1"
    source=$(go list -m -f '{{.Dir}}' "$1")
    cp -R --no-preserve=mode -- "$source" "source/$2"
}

build() { CGO_ENABLED=0 GOGC=400 go build -C "source/$1" -gcflags="all=-N -l -dwarf=false" -ldflags="-s -w" -o "$folder/$1" "$2"; }

if [[ ! -e .ready ]]; then
    command -v go >/dev/null || { echo "admission_controllers.sh: Go is not installed (https://go.dev/dl)" >&2; exit 2; }
    rm -rf source # what an interrupted run has left
    mkdir source
    copy_module "github.com/kyverno/kyverno@$kyverno" kyverno
    copy_module "github.com/open-policy-agent/gatekeeper/v3@$gatekeeper" gatekeeper
    # In one workspace, both use the newer version of each library that they share, so Go compiles it only once.
    go -C source work init kyverno gatekeeper
    build kyverno ./cmd/kyverno >&2
    build gatekeeper . >&2
    cp source/kyverno/config/install-latest-testing.yaml kyverno.yaml
    cp source/gatekeeper/deploy/gatekeeper.yaml gatekeeper.yaml
    rm -rf source
    touch .ready
fi
echo "$folder"
