"""Released code that podlaw itself does not use. Only old names lead here.

Each module is imported on first use. If possible, make retired code a thin adapter over its replacement. Write a
retired method as a function whose first parameter is the instance.
"""
