"""The fixtures of the tests of repositories."""

from tests.repositories.conftest import renderers, repository  # noqa: F401
