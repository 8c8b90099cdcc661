"""Words and characters of the output."""

import shlex
import sys
from collections.abc import Iterable


def counted(number: int, what: str) -> str:
    """Return the number with its noun."""
    return f"{number:,} {what}{'' if number == 1 else 's'}"


def printable(text: str) -> str:
    """Return the text with unprintable characters escaped, so that it cannot control the terminal."""
    return text if text.isprintable() else "".join(c if c.isprintable() else ascii(c)[1:-1] for c in text)


def write_errors(errors: Iterable[str]) -> None:
    """Write errors to standard error, one in a line."""
    sys.stderr.write("".join(f"podlaw: {printable(error)}\n" for error in errors))


def quoted(word: str) -> str:
    """Quote a word for a shell; a word with unprintable characters becomes `$'...'` with escaped bytes."""
    if word.isprintable():
        return shlex.quote(word)
    return f"$'{''.join(map(_escaped, word))}'"


def _escaped(character: str) -> str:
    if character in "\\'":
        return f"\\{character}"
    if character.isprintable():
        return character
    return "".join(f"\\{byte:03o}" for byte in character.encode("utf-8", "surrogatepass"))
