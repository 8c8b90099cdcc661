#!/bin/sh
# api_server.sh MINOR [kubelet]: build the control plane of a Kubernetes version, for example `api_server.sh 1.38`, and print
# the folder with etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl. Each is built once for a patch release.
set -eu
cd "$(dirname "$0")"
case $#:${2:-} in
1: | 2:kubelet) ;;
*) echo "usage: api_server.sh MINOR [kubelet], for example: api_server.sh 1.38" >&2; exit 2 ;;
esac
minor=$1
shift
command -v go >/dev/null || { echo "api_server.sh: Go is not installed, and the API server is a Go program (https://go.dev/dl)" >&2; exit 2; }
[ -f "versions/$minor.mod" ] || { echo "api_server.sh: Kubernetes $minor is not pinned; run recorder/new_version.sh $minor PATCH" >&2; exit 2; }
version=$(awk '$1 == "k8s.io/kubernetes" { print $2; exit }' "versions/$minor.mod")
programs=${PODLAW_RECORDER:-${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/recorder}/control-plane-$version
mkdir -p "$programs"
exec 9>"$programs/lock" # one build at a time
flock 9

# Servers report the version of component-base. That of client-go is in each User-Agent, and so in the audit log.
stamps=
for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
	stamps="$stamps -X $package.gitVersion=$version -X $package.gitMajor=1 -X $package.gitMinor=${minor#1.}"
done

for name in etcd kubectl kube-apiserver kube-controller-manager kube-scheduler "$@"; do
	[ ! -x "$programs/$name" ] || continue
	package=k8s.io/kubernetes/cmd/$name
	[ "$name" != etcd ] || package=go.etcd.io/etcd/server/v3
	# With the flags of build.sh, what was compiled for the recorder is not compiled again.
	GOGC=400 nice -n 10 ./go.sh "$minor" build -gcflags="all=-N -l -dwarf=false" -ldflags="-s -w $stamps" -o "$programs/$name.new" "$package" >&2
	mv "$programs/$name.new" "$programs/$name"
done
echo "$programs"
