// Creates a JSON Patch (RFC 6902).

/** Returns the operations that turn one JSON value into another. Admission never changes the length of a list. */
function createPatch(before, after, path = '') {
  if (!hasMembers(before) || !hasMembers(after)) {
    return before === after ? [] : [{ op: 'replace', path, value: after }]
  }

  const operations = []
  for (const key of Object.keys(before)) {
    if (!Object.hasOwn(after, key)) operations.push({ op: 'remove', path: pathOf(path, key) })
  }
  for (const [key, value] of Object.entries(after)) {
    if (Object.hasOwn(before, key)) {
      operations.push(...createPatch(before[key], value, pathOf(path, key)))
    } else {
      operations.push({ op: 'add', path: pathOf(path, key), value })
    }
  }
  return operations
}

function hasMembers(value) {
  return value !== null && typeof value === 'object'
}

/** A key such as kubernetes.io/limit-ranger has a slash, which a JSON Pointer must escape. */
function pathOf(parentPath, key) {
  const escaped = key.replaceAll('~', '~0').replaceAll('/', '~1')
  return `${parentPath}/${escaped}`
}

module.exports = { createPatch }
