"""Selects the policy that a request asks for."""

from collections.abc import Sequence

from podlaw.engine import FieldViolation, Policy, RequestError
from podlaw.engine.values.versions import is_in_range, version_number
from podlaw.manifests.problems.reasons import INVALID

_MAX_TEXT = 80


def select_policy(policies: Sequence[Policy], requested: str) -> Policy:
    """Return the policy with a digest, or the highest version in a range; the first one if nothing is asked for.

    Only if no policy has such a version does one answer that lists it under ``also serves``. If a range covers the
    first policy, and that is no simulation, then no simulation takes over its callers.

    :raises RequestError: if none matches.
    """
    default = policies[0]
    if not requested:
        return default
    version_range = requested if len(requested) <= _MAX_TEXT else ""
    matches = [
        policy for policy in policies if requested == policy.digest or is_in_range(policy.version, version_range)
    ]
    if default in matches and not default.rules.simulations:
        matches = [policy for policy in matches if not policy.rules.simulations]

    if not matches:
        if _also_serves(default, version_range, policies):
            return default
        matches = [policy for policy in policies if _also_serves(policy, version_range, policies)]
    if not matches:
        served = "; ".join(f"version {policy.version}, digest {policy.digest}" for policy in policies)
        message = f"{requested[:_MAX_TEXT]!r} is not served; served is {served}"
        raise RequestError([FieldViolation("policy", message, INVALID)])
    return max(matches, key=lambda policy: version_number(policy.version))


def _also_serves(policy: Policy, version_range: str, held: Sequence[Policy]) -> bool:
    """Whether a policy answers in place of an earlier version in a range."""
    earlier = [version for version in policy.outline.policy.also_serves if is_in_range(version, version_range)]
    if not _extends_rules(policy):
        # Beside a folder at 0.2.1, a caller who asks for 0.2.0 may mean that folder, and must not lose its rules.
        folders = [version_number(other.version) for other in held if _extends_rules(other)]
        earlier = [version for version in earlier if not any(_precedes(version, folder) for folder in folders)]
    return bool(earlier)


def _extends_rules(policy: Policy) -> bool:
    return bool(policy.rules.files and policy.rules.files.extends)


def _precedes(version: str, later: tuple[int, ...]) -> bool:
    number = version_number(version)
    return number[0] == later[0] and number < later
