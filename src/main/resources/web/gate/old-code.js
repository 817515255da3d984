/** The digest of an imported ticket's barcode, as `OldCode.java` computes it. */

const DIGEST_BYTES = 12;

/**
 * Undefined if the page came without HTTPS.
 *
 * @param {string} text as scanned or typed
 */
export async function oldCodeDigest(text) {
  const plain = text
    .replace(/[\t-\r \xa0]/g, '')
    .replace(/[^A-Za-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .replace(/^0+(?=\d+$)/, '')
    .toUpperCase();
  const digest = await crypto.subtle?.digest('SHA-256', new TextEncoder().encode(plain));
  return (
    digest && [...new Uint8Array(digest, 0, DIGEST_BYTES)].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  );
}
