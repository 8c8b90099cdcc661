kubernetes: "1.36"
limitRanges: [project/limit-range.yaml]
ignore:
- finding: storage/lone-limit
  reason: The log agent needs little space.
