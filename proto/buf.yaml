version: v2
modules:
  - path: .
    excludes: [include]
  - path: include
lint:
  use: [STANDARD]
  ignore: [include] # the standard fixes these names
breaking:
  use: [FILE, WIRE_JSON]
  except: [FIELD_NO_DELETE, FIELD_SAME_CARDINALITY] # WIRE_JSON allows to reserve a field, or to make it optional
