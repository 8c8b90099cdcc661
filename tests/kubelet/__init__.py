import pytest

pytest.register_assert_rewrite("tests.kubelet.comparing", "tests.kubelet.following")
