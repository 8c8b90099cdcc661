// Copies a result or a link to the clipboard.

import { h } from "./dom.js";
import { tell } from "./editor.js";
import { packed } from "./packing.js";

const MAX_LINK = 30_000;

/** Copies a text, and says so on the button. */
export async function copy(text, button) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Browsers offer no clipboard to a page from another machine, unless it comes over HTTPS.
    const field = h("textarea", { readonly: true, "aria-label": "Text to copy" }, text);
    tell("The browser does not let the page copy. Copy this yourself:", field);
    field.focus();
    field.select();
    return;
  }
  button.dataset.title ??= button.textContent;
  button.textContent = "Copied";
  setTimeout(() => (button.textContent = button.dataset.title), 2000);
}

/** Copies the link that opens a state. */
export async function copyLink(state, button) {
  const data = state.text.length < 10 * MAX_LINK ? await packed(state) : "";
  if (!data || data.length > MAX_LINK) return tell("The manifests are too large for a link: send them as a file.");
  await copy(`${location.origin}${location.pathname}#${data}`, button);
}
