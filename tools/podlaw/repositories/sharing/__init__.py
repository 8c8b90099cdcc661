"""Decides which LimitRanges and quotas reach other units. Start at :mod:`.constraint_sharing`."""
