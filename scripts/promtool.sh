#!/usr/bin/env bash
# Prints the path of promtool: the one on the PATH, or else Debian's. Its package is only unpacked into a cache folder,
# because installing it would start a Prometheus.
set -euo pipefail

command -v promtool && exit
folder=${XDG_CACHE_HOME:-$HOME/.cache}/podlaw/promtool
if [[ ! -x $folder/usr/bin/promtool ]]; then
    command -v apt-get >/dev/null || { echo "promtool.sh: put promtool on the PATH (https://prometheus.io/download)" >&2; exit 2; }
    mkdir -p -- "$folder"
    cd -- "$folder"
    # It has a package of its own since Debian 13.
    { apt-get download -qq promtool 2>/dev/null || apt-get download -qq prometheus; } >&2
    dpkg-deb --extract ./*.deb .
    rm -- ./*.deb
fi
echo "$folder/usr/bin/promtool"
