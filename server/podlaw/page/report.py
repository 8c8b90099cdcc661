"""Makes a report of the components of the page: one file, which needs no server."""

import base64
import hashlib
import re
import zlib
from pathlib import Path
from typing import Final

from google.protobuf.json_format import MessageToJson

from podlaw.v1 import policy_pb2 as pb

MEMORY: Final = "16Gi"
"""The memory of the node that a report is about: OOM scores depend on it."""

_NODE: Final = pb.NodeState(
    node=pb.KubernetesObject(
        text=f'{{"metadata": {{"name": "node"}}, "status": {{"capacity": {{"memory": "{MEMORY}"}}}}}}'
    )
)
LATER: Final = tuple(
    pb.EvaluateRequest(question=question, node=_NODE)
    for question in ("totals", "oomScore", "cgroup", "localStorageBudget")
)
"""What a report says about Pods on a node."""

_MANIFESTS: Final = ("pod", "persistent_volume_claim", "limit_ranges", "json_patch")
_FOLDER: Final = Path(__file__).parent
_MODULES: Final = ("dom", "amounts", "yaml", "answers", "views", "packing", "report")
"""In the order in which they need each other."""

_IMPORT: Final = re.compile(r"^import [^;]*;\n", re.MULTILINE)
_PAGE: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{security}">
<meta name="viewport" content="width=device-width">
<title>podlaw report</title>
<style>{style}</style>
<main class="report">
  <h1 id="summary">Loading …</h1>
  <ul id="notes"></ul>
  <div id="filter" role="search"></div>
  <div id="views" role="group" aria-label="View"></div>
  <div id="objects" data-node="{node}"></div>
</main>
<noscript>This report needs JavaScript.</noscript>
<script type="text/plain" id="data">{data}</script>
<script type="module">{script}</script>
</html>
"""


def report(answers: pb.EvaluateManifestsResponse) -> str:
    """Return the page about answers; they are compressed, in letters and digits that no browser takes for markup."""
    for one in answers.objects:  # manifests can contain secrets, and reports are passed on
        for name in _MANIFESTS if one.HasField("verdict") else ():
            one.verdict.ClearField(name)
    text = MessageToJson(answers, indent=None, always_print_fields_with_no_presence=True, ensure_ascii=False)
    data = base64.urlsafe_b64encode(zlib.compress(text.encode(), 9)).decode()
    script = "".join(_IMPORT.sub("", read(f"{name}.js")) for name in _MODULES)
    style = read("style.css")
    security = f"default-src 'none'; script-src {hashed(script)}; style-src {hashed(style)}"
    return _PAGE.format(node=MEMORY, script=script, style=style, data=data, security=security)


def read(name: str) -> str:
    """Return a file of the page."""
    return (_FOLDER / name).read_text(encoding="utf-8")


def hashed(text: str) -> str:
    """Return what allows exactly this text in a Content Security Policy."""
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
