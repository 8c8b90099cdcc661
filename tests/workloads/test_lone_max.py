"""The warning about a lone max reaches the author of the LimitRange."""

import pytest


@pytest.mark.parametrize(("defaults", "is_warned"), [("", True), (", defaultRequest: {memory: 64Mi}", False)])
def test_a_limit_range_alone(podlaw, tmp_path, defaults, is_warned):
    item = f"{{type: Container, max: {{memory: 768Mi}}{defaults}}}"
    (tmp_path / "range.yaml").write_text(f"{{kind: LimitRange, metadata: {{name: m}}, spec: {{limits: [{item}]}}}}")
    ran = podlaw("evaluate", "-f", tmp_path / "range.yaml")
    assert ("reserves 768Mi" in " ".join(ran.out.split())) == is_warned, ran.out
    assert ran.status == 0
