#!/usr/bin/env bash
# Prints the test files that a change touches: those that are not committed, and those that differ from origin/main.
# If that has all commits, or does not exist, the change is the last commit.
set -euo pipefail
[[ -e .git ]] || exit 0

base=$(git merge-base origin/main HEAD 2>/dev/null) || base=$(git rev-parse HEAD)
if [[ $base == "$(git rev-parse HEAD)" ]]; then
    base=$(git rev-parse --quiet --verify HEAD^) || base=HEAD
fi

files=':(glob)tests/**/test_*.py'
git diff --name-only --diff-filter=d "$base" -- "$files"
git ls-files --others --exclude-standard -- "$files"
