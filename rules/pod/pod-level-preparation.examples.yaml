examples of:
  limit of the Pod from its containers:
  - about: the limits of the containers count, not their requests
    given: {container: {requests: {cpu: 1}, limits: {cpu: 2}}, podLevel: {requests: {cpu: 1}}}
    fills: {podLevel.limits.cpu: 2}
