"""Finds the LimitRanges and quotas that could reach each workload. Start at :mod:`.doubts`."""
