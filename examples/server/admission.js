// The steps that the API server takes when a Pod or PVC is created.
//
// admitPod and admitClaim return the `object` with its defaults, and a `rejection`, which is undefined if the object is
// admitted. A rejection has the `stage` that rejects the object, and the `errors` of that stage.
const { applyDefaults, checkBounds } = require('./limit-ranges')
const { completePodLevel, qosClassOf } = require('./qos')
const { readContainers, readResources, totalsOf, writeResources } = require('./resources')

const ANNOTATION = 'kubernetes.io/limit-ranger'

/** Admits a Pod in the Kubernetes version 1.`minor`. The result also has the `conclusions` for the verdict. */
function admitPod(sent, limitRanges, minor) {
  const pod = structuredClone(sent)
  const spec = pod.spec ?? {}
  if (minor < 34) delete spec.resources // pod-level resources are off by default before 1.34
  const containers = readContainers(spec)
  const podLevel = spec.resources ? readResources(spec.resources) : undefined

  for (const container of containers) {
    // A limit without a request also becomes the request.
    container.requests = new Map([...container.limits, ...container.requests])
  }
  const annotation = applyDefaults(limitRanges, containers)
  if (podLevel) completePodLevel(podLevel, containers, minor)

  for (const container of containers) writeResources(container, spec[container.field][container.index])
  if (podLevel) writeResources(podLevel, spec)
  if (annotation) annotate(pod, annotation)

  const resourcesByType = { Container: containers, Pod: [resourcesOfPod(containers, podLevel)] }
  const rejection = validate(containers) ?? checkBounds(limitRanges, resourcesByType, minor)
  const qosClass = qosClassOf(containers, podLevel, minor)
  return { object: pod, rejection, conclusions: { annotation, qosClass } }
}

/** Admits a PVC. It gets no defaults, and only its requests are checked. */
function admitClaim(claim, limitRanges, minor) {
  const resources = readResources({ requests: claim.spec?.resources?.requests })
  const rejection = checkBounds(limitRanges, { PersistentVolumeClaim: [resources] }, minor)
  return { object: claim, rejection }
}

function annotate(pod, annotation) {
  pod.metadata ??= {}
  pod.metadata.annotations ??= {}
  pod.metadata.annotations[ANNOTATION] = annotation
}

/** Returns the totals of the containers, each replaced by the pod-level request or limit if there is one. */
function resourcesOfPod(containers, podLevel) {
  const totals = totalsOf(containers)
  if (!podLevel) return totals
  return {
    requests: new Map([...totals.requests, ...podLevel.requests]),
    limits: new Map([...totals.limits, ...podLevel.limits]),
  }
}

/** Returns a rejection if a container requests more than its limit. */
function validate(containers) {
  const errors = []
  for (const container of containers) {
    for (const [resource, limit] of container.limits) {
      const request = container.requests.get(resource)
      if (request.isAbove(limit)) {
        errors.push({
          field: `spec.${container.field}[${container.index}].resources.requests`,
          type: 'FieldValueInvalid',
          message: `must be less than or equal to ${resource} limit of ${limit}`,
        })
      }
    }
  }
  return errors.length > 0 ? { stage: 'validation', errors } : undefined
}

module.exports = { admitClaim, admitPod }
