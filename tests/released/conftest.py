from tests.command_line import podlaw

__all__ = ["podlaw"]
