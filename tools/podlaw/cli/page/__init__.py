"""Answers the calls of the web page with the code of ``podlaw evaluate``, so that the page decides nothing itself.

Start at :mod:`.calls`. They are not part of the API: only ``podlaw ui`` serves them, through :mod:`.loader`.
"""

from typing import Final

EVALUATE: Final = "page/EvaluateManifests"
FIX: Final = "page/Fix"
