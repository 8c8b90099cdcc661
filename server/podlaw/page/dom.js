// Creates elements. Texts become text nodes: whatever a manifest contains is never markup.

/** Returns an element; keys that begin with "on" are listeners, and children that are null, false or "" are left out. */
export function h(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes ?? {})) {
    if (key.startsWith("on")) element.addEventListener(key.slice(2), value);
    else if (value != null && value !== false) element.setAttribute(key, value === true ? "" : value);
  }
  element.append(...children.flat(Infinity).filter((child) => child != null && child !== false && child !== ""));
  return element;
}

export function byId(id) {
  return document.getElementById(id);
}

const openedByKey = new Map();

/** Returns a `details` element, opened or closed as a person has left the one that had its key. */
export function remembered(key, details) {
  let wasOpen = (details.open = openedByKey.get(key) ?? details.open);
  details.addEventListener("toggle", () => {
    if (details.open !== wasOpen) openedByKey.set(key, details.open);
    wasOpen = details.open;
  });
  return details;
}

/** Replaces the children of an element. The focus moves to the new control with the same name, in the same card. */
export function redraw(container, children) {
  const nameOf = (control) => `${control.closest(".card")?.dataset.title} ${control.ariaLabel ?? control.textContent}`;
  const focused = container.contains(document.activeElement) && nameOf(document.activeElement);
  container.replaceChildren(...children);
  const controls = focused ? [...container.querySelectorAll("button, select, summary, [tabindex]")] : [];
  controls.find((control) => nameOf(control) === focused)?.focus({ preventScroll: true });
}

/** Returns a bar or a mark that is `at` percent from the left and `size` percent wide. */
export function bar(kind, at, size = 0) {
  const element = h("span", { class: kind });
  element.style.left = `${at}%`;
  if (size) element.style.width = `${size}%`;
  return element;
}

/** Returns a table that scrolls if it is too wide. */
export function table(label, head, rows) {
  const cells = head.map((text) => (text ? h("th", { scope: "col" }, text) : h("td")));
  const header = cells.length > 0 && h("thead", {}, h("tr", {}, cells));
  return h("div", { class: "scroll", tabindex: "0" }, h("table", { "aria-label": label }, header, rows));
}

/** Returns the row that begins a group of others. */
export function heading(text, columns) {
  return h("tr", { class: "holder" }, h("th", { colspan: columns, scope: "rowgroup" }, text));
}

/** Returns a text that begins with a capital letter; a path such as spec.limits stays as it is. */
export function sentence(text) {
  return /^[a-z]+( |$)/.test(text) ? text[0].toUpperCase() + text.slice(1) : text;
}

/** Returns a number with its noun: "1 object", "2 objects". */
export function counted(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
