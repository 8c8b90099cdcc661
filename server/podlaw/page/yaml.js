// Writes JSON values as YAML.

const PLAIN = /^[A-Za-z][\w./-]*$/;
const WORDS = /^(true|false|yes|no|on|off|null|y|n)$/i;

/** Returns the lines of a value. */
export function yaml(value, indent = "") {
  if (Array.isArray(value)) {
    return value.map((item) => `${indent}- ${yaml(item, `${indent}  `).trimStart()}`).join("");
  }
  return Object.entries(value)
    .map(([key, inner]) => {
      const isNested = inner !== null && typeof inner === "object" && Object.keys(inner).length > 0;
      return `${indent}${scalar(key)}:${isNested ? `\n${yaml(inner, Array.isArray(inner) ? indent : `${indent}  `)}` : ` ${scalar(inner)}\n`}`;
    })
    .join("");
}

function scalar(value) {
  const isPlain = typeof value === "string" && PLAIN.test(value) && !WORDS.test(value);
  return isPlain ? value : JSON.stringify(value);
}
