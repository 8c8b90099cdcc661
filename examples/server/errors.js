// The errors with which a call can end.
const { status } = require('@grpc/grpc-js')

/** A request that no server could answer. */
class InvalidRequest extends Error {}

/** A request that needs more than the two profiles. An error is better than an answer that may be wrong. */
class UnsupportedRequest extends Error {}

/** Returns the gRPC status for an error. */
function statusOf(error) {
  if (error instanceof InvalidRequest) return { code: status.INVALID_ARGUMENT, message: error.message }
  if (error instanceof UnsupportedRequest) return { code: status.UNIMPLEMENTED, message: error.message }
  return { code: status.INTERNAL, message: error.message }
}

module.exports = { InvalidRequest, UnsupportedRequest, statusOf }
