// Converts between the message KubernetesObject and a plain object.
const YAML = require('yaml')
const { InvalidRequest, UnsupportedRequest } = require('./errors')

/** Returns the object in a message, which has JSON or YAML in the field `text` or `manifest`. */
function decode(message) {
  if (!message.form) throw new InvalidRequest('an object is empty; set its field text')
  if (message.form !== 'text' && message.form !== 'manifest') {
    // The protobuf library drops the fields that it does not know, so the returned Pod would lack them.
    throw new UnsupportedRequest('typed messages are not supported; send the object as text')
  }
  const object = parse(message[message.form].toString())
  if (object === null || typeof object !== 'object') throw new InvalidRequest('a document is not an object')
  return object
}

/** Returns the objects in some messages, each of which can be a list, such as a List or a LimitRangeList. */
function decodeAll(messages) {
  return messages.map(decode).flatMap((object) => object.items ?? [object])
}

/** Returns a message with an object, in the form of the message that the caller has sent. */
function encodeLike(sentMessage, object) {
  const json = JSON.stringify(object)
  return sentMessage.form === 'text' ? { text: json } : { manifest: Buffer.from(json) }
}

function parse(text) {
  try {
    return JSON.parse(text) // the YAML parser also reads JSON, but is much slower
  } catch {
    return parseYaml(text)
  }
}

function parseYaml(text) {
  try {
    return YAML.parse(text, { merge: true })
  } catch (error) {
    throw new InvalidRequest(error.message)
  }
}

module.exports = { decode, decodeAll, encodeLike }
