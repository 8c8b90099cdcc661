#!/bin/sh
# build.sh MINOR...: build the recorder for these Kubernetes versions, for example `build.sh 1.35 1.36`,
# and print the path of each program. A program is built once for each state of its sources.
set -eu
cd "$(dirname "$0")"
[ $# -gt 0 ] || { echo "usage: build.sh MINOR..., for example: build.sh 1.35" >&2; exit 2; }
command -v go >/dev/null || { echo "build.sh: Go is not installed, and the recorder is a Go program (https://go.dev/dl)" >&2; exit 2; }
programs=${PODLAW_RECORDER:-${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/recorder}
mkdir -p "$programs"
exec 9>"$programs/lock" # one build at a time

for minor; do
	[ -f "versions/$minor.mod" ] || { echo "build.sh: Kubernetes $minor is not pinned; run recorder/new_version.sh $minor PATCH" >&2; exit 2; }
	digest=$(find ./*.go go.sh _kubernetes "versions/$minor".* -type f ! -name '*_test.go' | LC_ALL=C sort | xargs cat | sha256sum | cut -c 1-12)
	program=$programs/recorder-$minor-$digest
	if [ ! -x "$program" ]; then
		flock 9
		# Optimising all of Kubernetes would take longer than the recorder ever runs.
		[ -x "$program" ] || GOGC=400 nice -n 10 ./go.sh "$minor" build -gcflags="all=-N -l -dwarf=false" -ldflags="-s -w" -o "$program.new" . >&2
		if [ -f "$program.new" ]; then
			mv "$program.new" "$program"
			find "$programs" -name "recorder-$minor-*" ! -path "$program" -delete # older states of the sources
		fi
		flock -u 9
	fi
	echo "$program"
done
