version: v2
modules:
  - path: .
    excludes: [include]
  - path: include
lint:
  use: [STANDARD]
  ignore: [include] # the standard fixes these names
breaking:
  use: [FILE]
