examples of:
  claim minimum:
  - about: huge amounts are compared in whole units
    until: "1.38"
    given:
      claim: {requests: {storage: 9223372036854775200m}}
      limitRange: {type: PersistentVolumeClaim, min: {storage: 9223372036854775300m}}
    silent: true
  - about: a huge request does not overflow
    since: "1.38"
    given: {claim: {requests: {storage: 10E}}, limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi}}}
    silent: true
  - given: {claim: {requests: {}}, limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi}}}
    denies: ["minimum storage usage per PersistentVolumeClaim is 1Gi.  No request is specified"]

  claim maximum:
  - about: huge amounts are compared in whole units
    until: "1.38"
    given:
      claim: {requests: {storage: 9223372036854775300m}}
      limitRange: {type: PersistentVolumeClaim, max: {storage: 9223372036854775200m}}
    silent: true
  - about: a huge maximum does not overflow
    since: "1.38"
    given: {claim: {requests: {storage: 1Gi}}, limitRange: {type: PersistentVolumeClaim, max: {storage: 10E}}}
    silent: true
