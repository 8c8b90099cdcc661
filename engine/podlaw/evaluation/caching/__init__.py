"""Caches responses, by the parts of a request that the rules read. Start at :mod:`.response_cache`."""
