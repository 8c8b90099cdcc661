// What the admission plugin LimitRanger does: it sets defaults, and checks bounds.
const { ONE, isPositive } = require('./quantity')
const { readQuantities } = require('./resources')

/** Returns the `items` of a LimitRange, and the `defaults` that it has for a container's requests and limits. */
function readLimitRange(manifest) {
  const items = (manifest.spec?.limits ?? []).map((item) => ({
    type: item.type,
    min: readQuantities(item.min),
    max: readQuantities(item.max),
    maxRatio: readQuantities(item.maxLimitRequestRatio),
  }))

  // A valid LimitRange has at most one item of each type. In each spread, the last value for a resource wins.
  const forContainers = manifest.spec?.limits?.find((item) => item.type === 'Container') ?? {}
  const limits = { ...forContainers.max, ...forContainers.default }
  const requests = { ...forContainers.min, ...limits, ...forContainers.defaultRequest }
  return { items, defaults: { requests: readQuantities(requests), limits: readQuantities(limits) } }
}

/** Gives the containers the defaults that they lack. Returns the text for the Pod's annotation, or "". */
function applyDefaults(limitRanges, containers) {
  let annotation = ''
  for (const { defaults } of limitRanges) {
    const clauses = []
    for (const container of containers) {
      const subject = container.isInit ? `init container ${container.name}` : `container ${container.name}`
      const addedRequests = addMissing(container.requests, defaults.requests)
      const addedLimits = addMissing(container.limits, defaults.limits)
      if (addedRequests.length > 0) clauses.push(`${addedRequests.join(', ')} request for ${subject}`)
      if (addedLimits.length > 0) clauses.push(`${addedLimits.join(', ')} limit for ${subject}`)
    }
    // Each LimitRange that sets a default overwrites the annotation.
    if (clauses.length > 0) annotation = `LimitRanger plugin set: ${clauses.join('; ')}`
  }
  return annotation
}

/** Adds the defaults that a Map of quantities lacks, and returns the names of their resources. */
function addMissing(quantities, defaults) {
  const missing = [...defaults.keys()].filter((resource) => !quantities.has(resource))
  for (const resource of missing) quantities.set(resource, defaults.get(resource))
  return missing.sort()
}

/**
 * Returns a rejection with the errors of the first LimitRange that is violated, or undefined if none is.
 * `resourcesByType` lists the resources to check for each type of item, such as "Container".
 */
function checkBounds(limitRanges, resourcesByType, minor) {
  for (const { items } of limitRanges) {
    const errors = []
    for (const item of items) {
      for (const resources of resourcesByType[item.type] ?? []) errors.push(...checkItem(item, resources, minor))
    }
    if (errors.length > 0) return { stage: 'limitRanger', errors }
  }
  return undefined
}

function checkItem(item, { requests, limits }, minor) {
  const isClaim = item.type === 'PersistentVolumeClaim' // a PVC needs no limit, and so has no ratio
  const errors = []
  for (const [resource, min] of item.min) {
    const violation = violationOfMin(min, requests.get(resource), limits.get(resource))
    if (violation) errors.push({ message: `minimum ${resource} usage per ${item.type} is ${min}${violation}` })
  }
  for (const [resource, max] of item.max) {
    const violation = violationOfMax(max, requests.get(resource), limits.get(resource), { needsLimit: !isClaim })
    if (violation) errors.push({ message: `maximum ${resource} usage per ${item.type} is ${max}${violation}` })
  }
  if (isClaim) return errors

  for (const [resource, maxRatio] of item.maxRatio) {
    const violation = violationOfRatio(maxRatio, requests.get(resource), limits.get(resource), minor)
    if (violation) {
      errors.push({ message: `${resource} max limit to request ratio per ${item.type} is ${maxRatio}${violation}` })
    }
  }
  return errors
}

// The following three functions return the end of Kubernetes' error message, or "" if the bound is met.

function violationOfMin(min, request, limit) {
  if (!request) return '.  No request is specified'
  if (min.isAbove(request)) return `, but request is ${request}`
  if (limit && min.isAbove(limit)) return `, but limit is ${limit}`
  return ''
}

function violationOfMax(max, request, limit, { needsLimit }) {
  if (!limit && needsLimit) return '.  No limit is specified'
  if (limit?.isAbove(max)) return `, but limit is ${limit}`
  if (request?.isAbove(max)) return `, but request is ${request}`
  return ''
}

function violationOfRatio(maxRatio, request, limit, minor) {
  if (!isPositive(request)) return ', but no request is specified or request is 0'
  if (!isPositive(limit)) return ', but no limit is specified or limit is 0'

  // Up to 1.37, Kubernetes compares floats, so rounding can reject a ratio that equals its bound.
  const ratio = Number(limit.thousandths) / Number(request.thousandths)
  const isAboveAsFloat = ratio * Number(ONE) > Number(maxRatio.thousandths)
  const isAboveExactly = limit.thousandths * ONE > maxRatio.thousandths * request.thousandths
  const isTooHigh = minor >= 38 ? isAboveExactly : isAboveAsFloat
  return isTooHigh ? `, but provided ratio is ${ratio.toFixed(6)}` : ''
}

module.exports = { applyDefaults, checkBounds, readLimitRange }
