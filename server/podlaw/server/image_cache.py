"""Fills the cache of an image with all that a server needs, for the shipped rules and for folders that extend them."""

from pathlib import Path
from tempfile import TemporaryDirectory

from podlaw.engine import Policy
from podlaw.engine.inventory import rule_set_names
from podlaw.engine.policy import shipped_policy
from podlaw.engine.precompilation import precompile
from podlaw.messages.description import policy_message


def fill() -> None:
    """Compile and describe the rules."""
    if shipped := shipped_policy():
        policy_message(shipped)
        rule_set_names(shipped)
        list(precompile(shipped))
        with TemporaryDirectory() as folder:
            text = f"policy: empty\nversion: 1.0.0\nextends: {shipped.outline.policy.name}\n"
            Path(folder, "policy.yaml").write_text(text, "utf-8")
            list(precompile(Policy.load(folder), shares=True))
