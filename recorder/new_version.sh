#!/bin/sh
# new_version.sh MINOR PATCH [LIBRARY_PATCH]: pin another Kubernetes version, for example `new_version.sh 1.37 0`.
# `new_version.sh 1.38 0-rc.0 0` pins a release candidate with the final libraries.
# Writes versions/MINOR.mod and versions/MINOR.sum. Needs a Go module proxy.
set -eu
cd "$(dirname "$0")"
fail() { echo "new_version.sh: $*" >&2; exit 2; }
[ $# = 2 ] || [ $# = 3 ] || { echo "usage: new_version.sh MINOR PATCH [LIBRARY_PATCH], for example: new_version.sh 1.37 0" >&2; exit 2; }
command -v go >/dev/null || fail "Go is not installed, and the recorder is a Go program (https://go.dev/dl)"
version=v$1.$2
libraries=v0.${1#1.}.${3:-$2} # k8s.io/api and its siblings are released as v0.MINOR.PATCH

go list -m "k8s.io/kubernetes@$version" "k8s.io/api@$libraries" >/dev/null ||
	fail "Kubernetes $version is not available. To list the versions, run: go list -m -versions k8s.io/kubernetes k8s.io/api"
go mod download "k8s.io/kubernetes@$version" ||
	fail "cannot download Kubernetes $version. If it requires a newer Go, set GOTOOLCHAIN to one, such as go1.27.3, and run this again"
requirements=$(go list -m -f '{{.GoMod}}' "k8s.io/kubernetes@$version")

work=$(mktemp -d)
trap 'rm -r "$work"' EXIT # a version is pinned whole or not at all
file=$work/$1.mod
cp go.mod "$file"
go mod edit -require="k8s.io/kubernetes@$version" "$file"
# Kubernetes requires its own libraries as v0.0.0, which only its source tree can resolve.
for library in $(awk '$1 ~ /^k8s.io\// && $2 == "v0.0.0" { print $1 }' "$requirements"); do
	go mod edit -replace="$library=$library@$libraries" "$file"
done
go mod tidy -modfile="$file"
case ${GOTOOLCHAIN:-} in
go1.*) go mod edit -toolchain="$(go env GOVERSION)" "$file" ;; # for go.sh
esac
mv "$work/$1.mod" "$work/$1.sum" versions/
