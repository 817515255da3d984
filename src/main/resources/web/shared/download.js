/** Files that a call has returned. */

/** The browser may ask where to save a file before it reads it. */
const KEEP_MS = 60_000;

/** @param {string} text the `bytes` of a message */
export const fromBase64 = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

/** @param {File} file */
export function saveFile(file) {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEEP_MS);
}

/** @param {{ fileName?: string, content?: string }} pdf */
export const savePdf = ({ fileName = '', content = '' }) =>
  saveFile(new File([fromBase64(content)], fileName, { type: 'application/pdf' }));
