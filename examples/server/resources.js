// Reads, adds up and writes requests and limits.
//
// "Resources" are an object with two Maps, `requests` and `limits`, from the name of a resource to a Quantity.
const { Quantity, larger, sum } = require('./quantity')

/** Returns a Map of quantities for an object such as {"cpu": "500m"}, which can be missing. */
function readQuantities(written) {
  const quantities = new Map()
  for (const [resource, text] of Object.entries(written ?? {})) quantities.set(resource, Quantity.parse(text))
  return quantities
}

/** Returns the resources in the field `resources` of a manifest, which can be missing. */
function readResources(written) {
  return { requests: readQuantities(written?.requests), limits: readQuantities(written?.limits) }
}

/** Returns the resources of each container of a Pod, together with its name, its place in the spec and its role. */
function readContainers(spec) {
  const containers = []
  for (const field of ['containers', 'initContainers']) {
    for (const [index, written] of (spec[field] ?? []).entries()) {
      const isInit = field === 'initContainers'
      const isSidecar = isInit && written.restartPolicy === 'Always'
      containers.push({ name: written.name, field, index, isInit, isSidecar, ...readResources(written.resources) })
    }
  }
  return containers
}

/** Writes resources into a container or a Pod's spec. Even a quantity that was there gets Kubernetes' spelling. */
function writeResources(resources, target) {
  for (const list of ['requests', 'limits']) {
    for (const [resource, quantity] of resources[list]) {
      target.resources ??= {}
      target.resources[list] ??= {}
      target.resources[list][resource] = quantity.toString()
    }
  }
}

/** Returns the resources that the containers of a Pod need at most at one time. */
function totalsOf(containers) {
  const totals = { requests: new Map(), limits: new Map() }
  for (const list of ['requests', 'limits']) {
    const resources = new Set(containers.flatMap((container) => [...container[list].keys()]))
    for (const resource of resources) totals[list].set(resource, totalOf(containers, list, resource))
  }
  return totals
}

function totalOf(containers, list, resource) {
  let running // what the containers and sidecars need once the Pod has started
  let startedSidecars
  let startupPeak
  for (const container of containers) {
    const quantity = container[list].get(resource)
    if (container.isSidecar) {
      running = sum(running, quantity)
      startedSidecars = sum(startedSidecars, quantity)
    } else if (container.isInit) {
      startupPeak = larger(startupPeak, sum(quantity, startedSidecars))
    } else {
      running = sum(running, quantity)
    }
  }
  return larger(running, startupPeak)
}

module.exports = { readContainers, readQuantities, readResources, totalsOf, writeResources }
