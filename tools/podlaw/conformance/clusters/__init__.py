"""Gets a real cluster's answers, from dry runs and from its audit log. Start at :mod:`.dry_runs`."""
