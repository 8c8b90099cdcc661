// The methods Evaluate and BatchEvaluate: reads a request, runs admission, and builds the response.
const { admitClaim, admitPod } = require('./admission')
const { UnsupportedRequest, statusOf } = require('./errors')
const { createPatch } = require('./json-patch')
const { readLimitRange } = require('./limit-ranges')
const { decode, decodeAll, encodeLike } = require('./objects')

const DEFAULT_VERSION = '1.35'
const OLDEST_MINOR = 33
const NEWEST_MINOR = 38
const FACETS = ['decision', 'jsonPatch', 'object', 'qosClass']
const CREATE_OPERATIONS = ['OPERATION_UNSPECIFIED', 'OPERATION_CREATE']
const HTTP_CODES = { validation: 422, limitRanger: 403 }

/** Answers an EvaluateRequest. The response has all facets, because a server may return more than is asked for. */
function evaluate(request) {
  requireSupport(request)
  const minor = readMinor(request)
  const limitRanges = decodeAll(request.limitRanges).map(readLimitRange)
  const field = request.pod ? 'pod' : 'persistentVolumeClaim'
  const sent = decode(request[field])

  const admit = request.pod ? admitPod : admitClaim
  const { object, rejection, conclusions } = admit(sent, limitRanges, minor)

  const verdict = {
    allowed: !rejection,
    kubernetes: `1.${minor}`,
    conclusions,
    jsonPatch: JSON.stringify(createPatch(sent, object)),
    [field]: encodeLike(request[field], object),
  }
  if (!rejection) return { outcome: 'ADMISSION_ADMITTED', verdict }

  verdict.stage = rejection.stage
  verdict.code = HTTP_CODES[rejection.stage]
  verdict.findings = rejection.errors.map(findingFor)
  return { outcome: 'ADMISSION_REJECTED', verdict }
}

/** Answers a BatchEvaluateRequest. An error in one request does not affect the others. */
function batchEvaluate(batch) {
  const results = []
  for (const request of batch.requests) {
    const hasOwnLimitRanges = request.limitRanges.length > 0
    const limitRanges = hasOwnLimitRanges ? request.limitRanges : batch.limitRanges
    try {
      results.push({ response: evaluate({ ...request, limitRanges }) })
    } catch (error) {
      results.push({ error: statusOf(error) })
    }
  }
  return { results }
}

/** Throws UnsupportedRequest unless a request is about the creation of a Pod or PVC under LimitRanges. */
function requireSupport(request) {
  const hasObject = request.pod || request.persistentVolumeClaim
  if (!hasObject || !CREATE_OPERATIONS.includes(request.operation)) {
    throw new UnsupportedRequest('only the creation of a Pod or PVC is supported')
  }
  if (request.question || request.node || request.runtimeClass || request.resourceQuotas.length > 0) {
    throw new UnsupportedRequest('questions, nodes, RuntimeClasses and ResourceQuotas are not supported')
  }
  for (const facet of request.facets) {
    if (!FACETS.includes(facet)) {
      throw new UnsupportedRequest(`the facet ${facet} is not supported; use one of ${FACETS.join(', ')}`)
    }
  }
}

/** Returns the minor version of Kubernetes that a request names, such as 35 for "v1.35.4". */
function readMinor(request) {
  const version = request.kubernetes || request.controlPlane || DEFAULT_VERSION
  const match = /^v?1\.(\d+)/.exec(version)
  const minor = Number(match?.[1])
  if (minor >= OLDEST_MINOR && minor <= NEWEST_MINOR) return minor
  throw new UnsupportedRequest(`Kubernetes ${version} is not supported; use 1.${OLDEST_MINOR} to 1.${NEWEST_MINOR}`)
}

/** Returns the Finding for an error. `reported` says that the API server shows the error to its client. */
function findingFor(error) {
  return { ...error, summary: error.message, severity: 'SEVERITY_REFUSED', reported: true }
}

module.exports = { batchEvaluate, evaluate }
