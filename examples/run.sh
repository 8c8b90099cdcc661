#!/usr/bin/env bash
# Serves the policy on a free port, lets tour.py call it, and stops it.
# Rejections and evictions are part of the example: exit status 0 says that every call got its answer.
set -euo pipefail

patience=900 # seconds for the start and for each call, since a busy machine is slow to compile the rules

if ! podlaw=$(command -v "${PODLAW:-podlaw}"); then
    echo "run.sh: ${PODLAW:-podlaw} was not found; \`make example\` installs it" >&2
    exit 1
fi
while [[ -L $podlaw ]]; do # pipx and uv link to the command, and its Python is next to the real file
    target=$(readlink "$podlaw")
    [[ $target == /* ]] || target=$(dirname "$podlaw")/$target
    podlaw=$target
done

folder=$(mktemp -d)
: >"$folder/out" # there before the server's shell has made it
"$podlaw" serve --listen 127.0.0.1:0 --default-seconds $patience --max-seconds $patience >"$folder/out" 2>"$folder/log" &
server=$!

finish() {
    kill -TERM "$server" 2>/dev/null || true
    wait "$server" 2>/dev/null || true
    rm -rf -- "$folder"
}
trap finish EXIT

address=
while [[ -z $address ]]; do
    if ((SECONDS > patience)) || ! kill -0 "$server" 2>/dev/null; then
        cat "$folder/log" >&2
        echo "run.sh: the server did not start" >&2
        exit 1
    fi
    sleep 0.1
    address=$(sed -n 's/^serving on //p' "$folder/out")
done

echo "podlaw serves on $address. Each answer below is a gRPC call."
"$(dirname "$podlaw")/python" "$(dirname "$0")/tour.py" "$address"
