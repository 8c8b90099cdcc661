"""The JSON Patch between an input and what the rules make of it."""

from podlaw.engine.runtime.json_patch import _diff


def test_keys_are_removed_in_the_order_of_the_input():
    """The order of a set would depend on the hash seed of the process."""
    keys = [f"example.com-{number}" for number in range(30, 0, -1)]
    operations = _diff(dict.fromkeys(keys, "1"), {}, "/limits")
    assert [operation["path"] for operation in operations] == [f"/limits/{key}" for key in keys]
