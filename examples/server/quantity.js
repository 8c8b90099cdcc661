// Quantities such as "500m" and "1.5Gi". They are counted in thousandths, as BigInts, so all arithmetic is exact.
const { UnsupportedRequest } = require('./errors')

const ONE = 1000n
// The units are in the order in which printing tries them.
const DECIMAL_UNITS = new Map([
  ['T', ONE * 1000n ** 4n],
  ['G', ONE * 1000n ** 3n],
  ['M', ONE * 1000n ** 2n],
  ['k', ONE * 1000n],
  ['', ONE],
  ['m', 1n],
])
const BINARY_UNITS = new Map([
  ['Ti', ONE * 1024n ** 4n],
  ['Gi', ONE * 1024n ** 3n],
  ['Mi', ONE * 1024n ** 2n],
  ['Ki', ONE * 1024n],
  ['', ONE],
  ['m', 1n],
])
const SYNTAX = /^(?=\.?\d)(?<whole>\d*)(\.(?<fraction>\d+))?(?<suffix>[mkMGT]|[KMGT]i)?$/

class Quantity {
  /** `units` are the decimal or the binary ones, and only affect printing. */
  constructor(thousandths, units) {
    this.thousandths = thousandths
    this.units = units
  }

  /** Reads a string or a number. Throws UnsupportedRequest for the forms that no profile has, such as "1e3". */
  static parse(written) {
    const match = SYNTAX.exec(String(written))
    if (!match) throw new UnsupportedRequest(`the quantity ${written} is not supported; write it like 500m or 1.5Gi`)
    const { whole, fraction = '', suffix = '' } = match.groups
    const units = suffix.endsWith('i') ? BINARY_UNITS : DECIMAL_UNITS

    // For example, 1.25Gi is 125Gi divided by 100.
    const dividend = BigInt(whole + fraction) * units.get(suffix)
    const divisor = 10n ** BigInt(fraction.length)
    if (dividend % divisor !== 0n) {
      throw new UnsupportedRequest(`the quantity ${written} is too precise; round it to thousandths`)
    }
    return new Quantity(dividend / divisor, units)
  }

  isAbove(other) {
    return this.thousandths > other.thousandths
  }

  equals(other) {
    return this.thousandths === other.thousandths
  }

  /** Returns Kubernetes' spelling, which has the largest unit that gives a whole number. */
  toString() {
    if (this.thousandths === 0n) return '0'
    const [suffix, size] = [...this.units].find(([, size]) => this.thousandths % size === 0n)
    return `${this.thousandths / size}${suffix}`
  }
}

// The following functions take undefined for a missing quantity, which is not the same as 0.

function isPositive(quantity) {
  return quantity !== undefined && quantity.thousandths > 0n
}

/** Returns the sum, in the units of the first term that is not 0. */
function sum(first, second) {
  if (!first || !second) return first ?? second
  const units = isPositive(first) ? first.units : second.units
  return new Quantity(first.thousandths + second.thousandths, units)
}

/** Returns the larger quantity, or the first one if they are equal. */
function larger(first, second) {
  if (!first || !second) return first ?? second
  return second.isAbove(first) ? second : first
}

module.exports = { ONE, Quantity, isPositive, larger, sum }
