#!/bin/sh
# go.sh MINOR COMMAND [ARG...]: run a go command with a version of Kubernetes, for example `go.sh 1.35 vet .`
set -eu
cd "$(dirname "$0")"
[ $# -gt 1 ] || { echo "usage: go.sh MINOR COMMAND [ARG...], for example: go.sh 1.35 vet ." >&2; exit 2; }
minor=$1 command=$2
shift 2
[ -f "versions/$minor.mod" ] || { echo "go.sh: Kubernetes $minor is not pinned; run recorder/new_version.sh $minor PATCH" >&2; exit 2; }
# A version that needs a newer Go names it. Go downloads it like a module.
toolchain=$(awk '$1 == "toolchain" { print $2 }' "versions/$minor.mod")
[ -z "$toolchain" ] || export GOTOOLCHAIN="$toolchain"
work=${PODLAW_RECORDER:-${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/recorder}/$minor
mkdir -p "$work"

# Go refuses to add files to its module cache, but not to a link to it.
source=$(go mod download -modfile="versions/$minor.mod" -json k8s.io/kubernetes | sed -n 's/.*"Dir": "\(.*\)".*/\1/p')
ln -sfn "$source" "$work/kubernetes"
cp "versions/$minor.mod" "$work/go.mod"
cp "versions/$minor.sum" "$work/go.sum"
go mod edit -replace="k8s.io/kubernetes=$work/kubernetes" "$work/go.mod"

# Each file of _kubernetes/ goes to the same path in Kubernetes.
find _kubernetes -name '*.go' | awk -v to="$work/kubernetes/" -v from="$PWD/" '
	{ files = files (NR > 1 ? ", " : "") "\"" to substr($0, 13) "\": \"" from $0 "\"" }
	END { print "{\"Replace\": {" files "}}" }' >"$work/overlay.json"

# The build tags kubernetes1.34, kubernetes1.35 and so on hold from that version on, like the release tags of Go.
tags=$(seq -s , -f 'kubernetes1.%g' 34 "${minor#1.}")
exec go "$command" -modfile="$work/go.mod" -overlay="$work/overlay.json" -tags="$tags" "$@"
