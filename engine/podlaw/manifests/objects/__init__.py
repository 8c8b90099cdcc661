"""Finds the objects in a file, and the Pods and claims that they create. Start at :mod:`.unpacking`."""
