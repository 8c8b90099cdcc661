"""The fixtures that these tests share."""

from tests.workloads.namespaces import run  # noqa: F401 - a fixture
