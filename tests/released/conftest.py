from tests.cli.conftest import podlaw

__all__ = ["podlaw"]
