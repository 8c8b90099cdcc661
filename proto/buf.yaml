version: v2
modules:
  - path: .
    excludes: [include]
  - path: include
lint:
  use: [STANDARD]
  ignore: [include] # not ours
breaking:
  use: [FILE]
  except: [FILE_SAME_GO_PACKAGE] # released.binpb has a path that the Go client never had; tests/clients checks the real one
