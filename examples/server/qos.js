// The QoS class of a Pod, and the defaults of the pod-level resources on which it can depend.
const { isPositive, larger } = require('./quantity')
const { totalsOf } = require('./resources')

const QOS_RESOURCES = ['cpu', 'memory']

/** Fills in the requests and limits that the pod-level resources lack. */
function completePodLevel(podLevel, containers, minor) {
  // Up to 1.36, Kubernetes completes them only if they have a limit. From 1.37, a request is enough.
  const getsDefaults = minor >= 37 ? !isEmpty(podLevel) : podLevel.limits.size > 0
  if (!getsDefaults) return

  const totals = totalsOf(containers)
  for (const resource of QOS_RESOURCES) {
    const request = podLevel.requests.get(resource) ?? totals.requests.get(resource) ?? podLevel.limits.get(resource)
    if (request) podLevel.requests.set(resource, request)

    if (minor < 37 || podLevel.limits.has(resource)) continue
    if (containers.every((container) => hasLimit(container, resource, minor))) {
      podLevel.limits.set(resource, larger(totals.limits.get(resource), request))
    }
  }
}

/** From 1.38, a container's limit of 0 counts as missing. */
function hasLimit(container, resource, minor) {
  return minor >= 38 ? isPositive(container.limits.get(resource)) : container.limits.has(resource)
}

function isEmpty({ requests, limits }) {
  return requests.size === 0 && limits.size === 0
}

/** Returns the QoS class. `podLevel` is undefined if the Pod has no `spec.resources`. */
function qosClassOf(containers, podLevel, minor) {
  const deciding = isClassedAsAWhole(podLevel, minor) ? [podLevel] : containers
  if (deciding.every(isBestEffort)) return 'BestEffort'
  if (deciding.every(isGuaranteed)) return 'Guaranteed'
  return 'Burstable'
}

/** Up to 1.36, even an empty `spec.resources` takes the place of the containers. */
function isClassedAsAWhole(podLevel, minor) {
  if (!podLevel) return false
  return minor < 37 || !isEmpty(podLevel)
}

function isBestEffort({ requests, limits }) {
  return QOS_RESOURCES.every((resource) => !isPositive(requests.get(resource)) && !isPositive(limits.get(resource)))
}

function isGuaranteed({ requests, limits }) {
  return QOS_RESOURCES.every((resource) => {
    const limit = limits.get(resource)
    return isPositive(limit) && requests.get(resource)?.equals(limit)
  })
}

module.exports = { completePodLevel, qosClassOf }
