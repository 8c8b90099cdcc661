#!/usr/bin/env bash
# Fails in a shallow checkout. The tests of the wheel give pip the git URL of the checkout. pip makes a partial clone,
# and git, which cannot complete that from a shallow source, starts one fetch after another without end.
set -euo pipefail
cd -- "$(dirname -- "$0")/.."

if [[ $(git rev-parse --is-shallow-repository 2>/dev/null) == true ]]; then
    echo "This checkout is shallow, so pip would never finish cloning it." >&2
    echo "Run \`git fetch --unshallow\` first." >&2
    exit 1
fi
