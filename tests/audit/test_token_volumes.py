"""An audit gives a new name only to the volumes that Kubernetes named."""

from types import SimpleNamespace

import pytest

from podlaw.audit.decoding import decoded


@pytest.mark.parametrize(("end", "expected"), [("b7x2q", "xxxxx"), ("admin", "admin"), ("b7x2q-own", "b7x2q-own")])
def test_a_name_that_somebody_chose_stays(end, expected):
    record = SimpleNamespace(text=f'{{"name": "kube-api-access-{end}"}}'.encode())
    assert list(decoded(record, SimpleNamespace(is_json=True, is_list=False))) == [
        {"name": f"kube-api-access-{expected}"}
    ]
