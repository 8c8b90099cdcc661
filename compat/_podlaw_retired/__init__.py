"""Code of earlier releases that podlaw no longer uses, kept so that old imports still work.

Each module is imported on first use. If possible, make retired code a thin adapter over its replacement. Write a
retired method as a function whose first parameter is the instance.
"""
