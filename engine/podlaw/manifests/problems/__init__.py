"""Finds and reports wrong or missing values in manifests. Start at :mod:`.notices`."""
