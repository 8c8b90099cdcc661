// Packs data into short texts: the state of the page in its link, and the answers in a report.

const MAX_BYTES = 64 * 1024 * 1024;

/** Returns data as text that can be part of a link. */
export async function packed(data) {
  const stream = new Blob([JSON.stringify(data)]).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const characters = Array.from(bytes, (byte) => String.fromCharCode(byte));
  return btoa(characters.join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Returns the data in a packed text; throws an error if there is none, or more than `most` bytes. */
export async function unpacked(text, most = MAX_BYTES) {
  const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (character) =>
    character.charCodeAt(0),
  );
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks = [];
  for (let size = 0, part = await reader.read(); !part.done; part = await reader.read()) {
    size += part.value.length;
    if (size > most) throw new Error("too large");
    chunks.push(part.value);
  }
  return JSON.parse(await new Blob(chunks).text());
}
