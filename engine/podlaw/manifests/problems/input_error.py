"""The error that ends a command because of its input. The command line prints it, and exits with status 2."""


class InputError(Exception):
    """Files or options that cannot be used, with a text for every error found."""

    def __init__(self, errors: list[str]) -> None:
        super().__init__("\n".join(errors))
        self.errors = errors
