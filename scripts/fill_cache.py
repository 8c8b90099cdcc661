"""Fills an empty cache with what commands and servers need for the built-in rules.

``XDG_CACHE_HOME`` says where. ``hatch_build.py`` then puts the entries into a wheel, for a release or for the image.
"""

import argparse
import zlib
from functools import partial
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

from podlaw.engine import Policy
from podlaw.engine.caching.modules import Module, generate_text
from podlaw.engine.inspection import finding_names
from podlaw.engine.inventory import rule_set_names
from podlaw.engine.policy import shipped_policy
from podlaw.engine.precompilation import precompile
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.messages.description import policy_message


def fill(shipped: Policy, *, with_bytecode: bool) -> None:
    """Parse, check, describe and compile the rules."""
    shipped_kinds()
    shipped.rules.outline()
    for describe in (policy_message, rule_set_names, finding_names):
        describe(shipped)

    with TemporaryDirectory() as folder:  # a folder that extends the rules needs them under other keys
        text = f"policy: empty\nversion: 1.0.0\nextends: {shipped.outline.policy.name}\n"
        Path(folder, "policy.yaml").write_text(text, "utf-8")
        house = Policy.load(folder)

        if with_bytecode:
            list(precompile(shipped))
            list(precompile(house, shares=True))
        else:
            _store_texts(shipped)


def _store_texts(shipped: Policy) -> None:
    for question, policy in ((None, shipped), *shipped.questions.values()):
        operations = policy.operations[:1] if question else policy.operations
        for minor, operation in product(policy.minors, operations):
            module = Module(minor, question, operation)
            text = generate_text(policy.rules.tree, module)
            policy.rules.cache.write(policy.rules.keys.module(module.name), partial(zlib.compress, text.encode()))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--bytecode", action="store_true", help="store bytecode for this Python, instead of text for all"
    )
    with_bytecode = parser.parse_args().bytecode
    fill(shipped_policy(), with_bytecode=with_bytecode)
