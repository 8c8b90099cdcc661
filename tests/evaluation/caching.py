"""Answers with and without the response cache."""

import copy

from podlaw.engine import RequestError, UnsupportedRequest
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate

FACTS = """
inputs:
  pod: {type: Pod, about: A Pod.}
  limitRanges: {type: list of Named, about: Its LimitRanges.}
  namespace: {type: Named, about: Its Namespace.}
  time: {type: optional text, about: The time.}
conclusions:
  result: {type: text, about: A result.}
kinds:
  Pod:
    about: A Pod.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      uid: {type: text, path: metadata.uid, about: Its UID.}
      labels: {type: map of text, path: metadata.labels, about: Its labels.}
      labelNames: {type: list of text, path: metadata.labels, reading: names, about: Their names.}
      volumes: {type: list of Volume, path: spec.volumes, about: Its volumes.}
      disks: {type: list of Disk, path: spec.volumes, about: The same again.}
      mounts: {type: list of Named, path: spec.mounts, about: Its mounts.}
  Volume: {about: A volume., fields: {name: {type: text, path: name, about: Its name.}}}
  Disk: {about: A volume., fields: {id: {type: text, path: name, about: Its name.}}}
  Named: {about: An object., fields: {name: {type: text, path: name, about: Its name.}}}
"""


LARGE = 2**24


def answer(policy, message, memory=None):
    """The bytes of a response, or the text of an error."""
    try:
        return evaluate(message, policy, cache=memory).SerializeToString(deterministic=True)
    except (RequestError, UnsupportedRequest) as error:
        return str(error)


def places(value, steps=()):
    """The paths of all values in a JSON value."""
    yield steps
    inner = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for step, one in inner:
        yield from places(one, (*steps, step))


def changed(value, dice):
    """A manifest with one change somewhere: another value, none, or one more."""
    value = copy.deepcopy(value)
    *steps, last = dice.choice([steps for steps in places(value) if steps])
    owner = value
    for step in steps:
        owner = owner[step]
    others = ["", "a", "absent", "Other!", None, 1, True, "100m", {}, [], {"a": "b"}, {"cpu": "1"}, owner[last]]
    kind = dice.random()
    if isinstance(owner, dict) and kind < 0.3:
        owner[dice.choice(["labels", "name", "uid", "image", "requests"])] = dice.choice(others)
    elif kind < 0.5:
        del owner[last]
    else:
        owner[last] = dice.choice(others)
    return value


def evaluated(policy, *messages):
    """Compare the answers with and without a memory; return how many evaluations were necessary."""
    memory = ResponseCache(LARGE)
    for message in messages:
        assert answer(policy, message, memory) == answer(policy, message)
    return memory.counts[1]
