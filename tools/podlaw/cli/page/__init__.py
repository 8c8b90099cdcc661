"""Answers the calls of the web page with the code of ``podlaw evaluate``, so that the page decides nothing itself.

The calls are not part of the API. Only ``podlaw ui`` serves them, with workers that :mod:`.loader` starts.
"""

from typing import Final

EVALUATE: Final = "page/EvaluateManifests"
FIX: Final = "page/Fix"
