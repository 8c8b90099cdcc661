#!/usr/bin/env bash
# Says what is missing to set up podlaw, before pip fails over it: the rule engine, durable_rules, comes as C source.
set -euo pipefail

python=${PYTHON:-python3}

# Some dependencies have no wheels for other versions, for PyPy, or for the free-threaded build.
is_supported='
import platform, sys, sysconfig
is_usual = platform.python_implementation() == "CPython" and not sysconfig.get_config_var("Py_GIL_DISABLED")
sys.exit(not (is_usual and (3, 14) <= sys.version_info < (3, 16)))'
if ! "$python" -c "$is_supported" 2>/dev/null; then
    echo "podlaw needs a standard build of Python 3.14 or 3.15, which \`$python\` is not: name one, as in \`make clean example PYTHON=python3.14\`." >&2
    exit 1
fi
if ! "$python" -c 'import venv, ensurepip' 2>/dev/null; then
    echo "\`$python\` cannot make environments: install its venv module (Debian: python3-venv)" >&2
    exit 1
fi

missing=()
compiler=${CC:-$("$python" -c 'import sysconfig; print((sysconfig.get_config_var("CC") or "cc").split()[0])')}
command -v "${compiler%% *}" >/dev/null || missing+=("a C compiler, \`$compiler\` (Debian: gcc libc6-dev)")
headers=$("$python" -c 'import sysconfig; print(sysconfig.get_paths()["include"])')
[[ -e $headers/Python.h ]] || missing+=("the headers of Python, $headers/Python.h (Debian: python3-dev)")

if ((${#missing[@]})); then
    echo "podlaw compiles its rule engine, durable_rules, when it is installed. Missing for that:" >&2
    printf '  - %s\n' "${missing[@]}" >&2
    echo "On Debian: apt-get install gcc libc6-dev python3-dev" >&2
    echo "On macOS: xcode-select --install" >&2
    exit 1
fi
