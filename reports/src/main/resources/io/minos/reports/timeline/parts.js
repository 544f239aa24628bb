// Decodes the parts that PartSpool.java embeds in the page.
import { byId } from './dom.js';

const pageParsed = new Promise(resolve => document.addEventListener('DOMContentLoaded', resolve));

/** @param {string} text */
function decodeBase64(text) {
  const native = /** @type {{fromBase64?: (text: string) => Uint8Array<ArrayBuffer>}} */ (Uint8Array).fromBase64;
  if (native) return native(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/** @param {string} id */
export async function partBytes(id) {
  // The script starts before the rest of the page is parsed. A part is whole once something follows it.
  if (!document.getElementById(id)?.nextSibling) await pageParsed;
  if (!document.getElementById(id)?.nextSibling) throw new Error('The file is cut off.');
  const inflater = new DecompressionStream('deflate');
  const writer = inflater.writable.getWriter();
  const written = Promise.all([writer.write(decodeBase64(byId(id).textContent ?? '')), writer.close()]);
  const [buffer] = await Promise.all([new Response(inflater.readable).arrayBuffer(), written]);
  return new Uint8Array(buffer);
}

/** @param {string} id */
export async function partText(id) {
  return new TextDecoder().decode(await partBytes(id));
}
