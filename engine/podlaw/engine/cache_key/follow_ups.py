"""Extends the cache key of admission to the questions that follow it, so that one entry holds all their answers.

A call about a Pod also asks what a kubelet would do with it. Those rules read more fields, which the key must cover
too. If they read the Pod's UID but neither show it nor test its spelling, all UIDs can be *masked*: replaced with the
same text. ``evaluation/caching/lone_pod.py`` lists the questions, and builds a value such as this:

    FollowUps(
        inputs=[ForwardedInput("pod", forwarded_as="nodePods", usage=...)],  # the Pod becomes one of the node's Pods
        kept_paths=[("pod", "metadata", "name")],                            # the answer names the Pod
        masked_input="pod",
    )

``widen`` then adds the UID to the key, and ``find_masked_paths`` yields ``("pod", "metadata", "uid")``.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from podlaw.engine.cache_key.field_usage import FieldUsage, Path
from podlaw.engine.cache_key.projection import WHOLE, Elements, Selection, merge_selections, nest
from podlaw.engine.runtime.cache_key_fields import TextUse


class ForwardedInput(NamedTuple):
    """An input of admission that a follow-up question gets too."""

    name: str
    forwarded_as: str
    """The question's name for it, or the list that it joins, as ``pod`` joins ``nodePods``."""
    usage: FieldUsage
    """What the rules of the question use."""

    def select(self) -> Selection:
        """Return what matters of the input to the question."""
        selection = self.usage.select_input(self.forwarded_as)
        if self.forwarded_as != self.name and isinstance(selection, Elements):
            return selection.element
        return selection


class FollowUps(NamedTuple):
    """What the follow-up questions of a call need."""

    inputs: Sequence[ForwardedInput] = ()
    kept_paths: Sequence[Path] = ()
    """The values that the key covers whatever the rules read."""
    masked_input: str = ""
    """The input in which texts may be masked."""

    def widen(self, input_name: str, selection: Selection) -> Selection:
        """Return what matters of an input to admission, which is ``selection``, or to any question."""
        for forwarded in self.inputs:
            if forwarded.name == input_name:
                selection = merge_selections(selection, forwarded.select())
        for kept_input, *steps in self.kept_paths:
            if kept_input == input_name:
                selection = merge_selections(selection, nest(WHOLE, steps))
        return selection

    def is_forwarded(self, name: str) -> bool:
        """Whether any question gets an input."""
        return any(forwarded.name == name for forwarded in self.inputs)

    def is_tested(self, path: Path) -> bool:
        """Whether any question can decide something by the spelling of the text at a path."""
        return "tested" in self._classify_uses(path)

    def find_masked_paths(self, admission: FieldUsage) -> Iterator[Path]:
        """Yield the paths of the texts that admission ignores, and that the questions only pass on."""
        if not self.masked_input:
            return
        kind = admission.schema.inputs[self.masked_input].type.name
        for field in admission.schema.kinds[kind].fields.values():
            if not field.accepts_any_text:
                continue  # a mask could hide an error
            path = self.masked_input, *field.path
            if not field.path or path in self.kept_paths:
                continue
            if not admission.reads_text(path) and self._classify_uses(path) == {"passed on"}:
                yield path

    def _classify_uses(self, path: Path) -> set[TextUse]:
        input_name, *steps = path
        forwarded = (one for one in self.inputs if one.name == input_name)
        return {use for one in forwarded for use in one.usage.classify_uses((one.forwarded_as, *steps))}


NO_FOLLOW_UPS: Final = FollowUps()
