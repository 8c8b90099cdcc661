"""Compares two policies for ``podlaw rules diff``.

Start with :mod:`.rule_changes`, which finds the declarations that differ. Then read :mod:`.counterexamples`, which
searches for a request that the two policies answer differently. The search starts from :mod:`.seeds`, tries the values
from :mod:`.boundaries`, and simplifies what it finds with :mod:`.reducing` and :mod:`.realistic`.
"""
