#!/usr/bin/env bash
# Builds the image on a Debian system of its own, and runs tests/image with it.
#
# It needs root, and mmdebstrap, podman, runc, micromamba and Go.
set -euo pipefail
cd -- "$(dirname -- "$0")/.."

base=localhost/podlaw-base
image=localhost/podlaw:test

if ! podman image exists "$base"; then
    python=$(scripts/conda_forge.sh "python=$(<.python-version)") # Debian's own is too old
    mmdebstrap --quiet --variant=minbase --customize-hook="cp -a '$python/../.' \"\$1/usr/local\"" stable - |
        podman import --quiet - "$base"
fi
trusted=/usr/local/share/ca-certificates # authorities that this machine trusts in addition
make image BUILDER=podman BASE="$base" IMAGE="$image" \
    BUILD_OPTIONS="--quiet --isolation chroot --network host --volume $trusted:$trusted:ro"

programs=${PODLAW_API_SERVER:-$(scripts/kubernetes_programs.sh)}
PODLAW_API_SERVER=$programs PODLAW_IMAGE=$image .venv/bin/python -m pytest -m cluster tests/image
