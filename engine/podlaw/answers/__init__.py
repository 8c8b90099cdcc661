"""Evaluates the objects of manifests."""
