#!/usr/bin/env bash
# conda_forge.sh PACKAGE...: installs packages of conda-forge into a cache folder, once, and prints the folder with their
# programs. For example: conda_forge.sh python=3.14
set -euo pipefail

(($#)) || { echo "usage: conda_forge.sh PACKAGE..." >&2; exit 2; }
cache=${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/conda-forge
prefix=$cache/${1//[^a-zA-Z0-9.]/-}-$(cksum <<<"$*" | cut -d' ' -f1)
mkdir -p -- "$cache"
exec 9>"$cache/lock" # installations share their downloads
if command -v flock >/dev/null; then flock 9; fi # macOS lacks it

if [[ ! -e $prefix/.ready ]]; then
    command -v micromamba >/dev/null ||
        { echo "conda_forge.sh: micromamba is not installed (https://mamba.readthedocs.io)" >&2; exit 2; }
    rm -rf -- "$prefix" # what an interrupted run has left
    micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$@" >&2
    touch -- "$prefix/.ready"
fi
echo "$prefix/bin"
