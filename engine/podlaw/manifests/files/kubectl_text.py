"""The hint for pasted text that is no manifest, such as a message or the output of ``kubectl describe``."""

import re
from collections.abc import Sequence
from typing import Final

from podlaw.engine.syntax.encodings import file_text

_MAX_INSPECTED_BYTES: Final = 65536
_MANIFEST_KEY: Final = re.compile(r"""(^|[{,])[ \t-]*["']?(kind|apiVersion)["']?:""", re.MULTILINE)
_PROSE: Final = re.compile(r"\s*(?![a-z][\w.-]*:)[\w$]")
"""A start that is neither a key in lower case, nor a sign of YAML or JSON."""
_NAME: Final = re.compile(r"^[ \t]*Name:[ \t]+([a-z0-9][a-z0-9.-]{0,252})\s", re.MULTILINE)
_DESCRIBED_BOUNDS: Final = re.compile(r"^[ \t]*(Type +Resource +Min +Max|Resource +Used +Hard)\b", re.MULTILINE)
"""The heading of the table of a LimitRange or ResourceQuota."""
_NOT_IN_NAMES: Final = re.compile(r"""[\s:"']""")


def pasted_words_error(words: Sequence[str]) -> str:
    """Return which command to run if the names on a command line are a pasted message; "" for other words."""
    return f"the argument is not a name. {_hint(' '.join(words))}" if any(map(_NOT_IN_NAMES.search, words)) else ""


def pasted_text_error(data: bytes) -> str:
    """Return which command to run if a file is text for people; "" for other data."""
    text = file_text(data[:_MAX_INSPECTED_BYTES])
    return f"is not a manifest. {_hint(text)}" if _PROSE.match(text) and not _MANIFEST_KEY.search(text) else ""


def _hint(text: str) -> str:
    if _DESCRIBED_BOUNDS.search(text):
        return "Save it with `kubectl get limitranges,resourcequotas -n NAMESPACE -o yaml` instead"
    name = _NAME.search(text)
    return (
        f"To explain what a cluster reports, run `kubectl podlaw why KIND/{name[1] if name else 'NAME'} -n NAMESPACE`,"
        " or `kubectl podlaw why -A`. For an object that kubectl could not create, run `kubectl podlaw why -f MANIFEST`"
    )
