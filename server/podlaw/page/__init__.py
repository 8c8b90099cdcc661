"""The page that ``podlaw ui`` opens, and reports made of the same components."""
