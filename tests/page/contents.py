"""Writes to the page, and reads what it shows."""

import base64
import json
import zlib

from tests.places import ROOT

WIDTHS = (1400, 1000, 400)
OVERLAPS = """() => {
  const boxes = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode, range = new Range();
    if (!text.data.trim() || !text.parentElement.checkVisibility()) continue;
    range.selectNodeContents(text);
    for (let { left, right, top, bottom } of range.getClientRects()) {
      for (let around = text.parentElement; around; around = around.parentElement) {
        if (getComputedStyle(around).overflow === "visible") continue;
        const clip = around.getBoundingClientRect();
        [left, right] = [Math.max(left, clip.left), Math.min(right, clip.right)];
        [top, bottom] = [Math.max(top, clip.top), Math.min(bottom, clip.bottom)];
      }
      boxes.push({ text, left, right, top, bottom });
    }
  }
  const overlap = (a, b) =>
    a.text !== b.text &&
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  const pairs = boxes.flatMap((a, at) => boxes.slice(at + 1).flatMap((b) => (overlap(a, b) ? [[a, b]] : [])));
  return pairs.map((pair) => pair.map(({ text }) => text.data));
}"""


def overlaps(tab):
    """Return the pairs of texts that overlap, by width."""
    found = {}
    for width in WIDTHS:
        tab.set_viewport_size({"width": width, "height": 900})
        found[width] = tab.evaluate(OVERLAPS)
    return {width: pairs for width, pairs in found.items() if pairs}


EXAMPLES = sorted((ROOT / "server/podlaw/page" / "examples").glob("*.yaml"))
MARKUP = "<img src=x onerror=alert(1)>"
HOSTILE = f"""\
kind: Pod
metadata: {{name: a, namespace: "{MARKUP}"}}
spec:
  containers:
  - name: "{MARKUP}"
    resources: {{limits: {{cpu: 2}}}}
---
kind: LimitRange
metadata: {{name: "{MARKUP}", namespace: "{MARKUP}"}}
spec: {{limits: [{{type: Container, max: {{cpu: 1}}}}]}}
"""


def write(tab, text):
    """Paste a text over what the editor contains."""
    tab.evaluate("text => navigator.clipboard.writeText(text)", text)
    tab.get_by_role("textbox", name="Manifests").press("Control+a")
    tab.get_by_role("textbox", name="Manifests").press("Control+v")


def text_of(tab):
    return tab.get_by_role("textbox", name="Manifests").input_value()


def drop(tab, *texts):
    """Drop a file with each text on the page."""
    files = """texts => {
      const dropped = new DataTransfer();
      for (const text of texts) dropped.items.add(new File([text], "dropped.yaml"));
      return dropped;
    }"""
    tab.dispatch_event("#sheet", "drop", {"dataTransfer": tab.evaluate_handle(files, list(texts))})


def heading(tab, text):
    """Wait until the heading contains a text, and no call is left: half-typed texts get answers, too."""
    tab.locator("#answer:not([aria-busy=true]) #summary", has_text=text).wait_for()


def findings(tab):
    """What the accessibility checker finds."""
    from axe_playwright_python.sync_playwright import Axe

    # Text that is still fading in has too little contrast.
    tab.evaluate("Promise.allSettled(document.getAnimations().map((animation) => animation.finished))")
    found = Axe().run(tab).response["violations"]
    return [(one["id"], [node["html"][:200] for node in one["nodes"]]) for one in found]


def drop_file(tab, file):
    """Drag a file of this machine onto the editor, through the browser's own handling of drags."""
    box = tab.locator("#sheet").bounding_box()
    data = {"items": [], "files": [str(file)], "dragOperationsMask": 1}
    session = tab.context.new_cdp_session(tab)
    for step in ("dragEnter", "dragOver", "drop"):
        session.send("Input.dispatchDragEvent", {"type": step, "x": box["x"] + 99, "y": box["y"] + 30, "data": data})


def recent_texts(tab):
    """Open each text of the menu of recent texts, and return them."""
    menu = tab.get_by_label("Recent texts")
    texts = []
    for key in menu.locator("option:not([value=''])").evaluate_all("all => all.map((option) => option.value)"):
        menu.select_option(key)
        texts.append(text_of(tab))
    return texts


def new_tab(context, url):
    """Open the page in another tab, and wait for its first answer."""
    tab = context.new_page()
    tab.goto(url)
    tab.locator("#answer[aria-busy=false]").wait_for()
    return tab


def stored_by(tab):
    """Return all that the browser keeps for a tab, as one text."""
    return tab.evaluate("JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href])")


def packed(state):
    """A state as a link contains it."""
    return base64.urlsafe_b64encode(zlib.compress(json.dumps(state).encode())).decode().rstrip("=")
