/**
 * The browser's storage, for this device and for this tab. Where a browser blocks site data, even naming its storage
 * throws. The values then last only as long as the page.
 */

/** @typedef {Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>} KeptValues */

/** A browser that blocks storage drops the session's cookie too. */
export const siteData = { isBlocked: false };

/** @type {(name: 'localStorage' | 'sessionStorage') => KeptValues} */
function openStorage(name) {
  try {
    if (globalThis[name]) return globalThis[name];
  } catch {
    siteData.isBlocked = true;
  }
  const values = new Map();
  return {
    getItem: (key) => values.get(key) ?? null,
    setItem: (key, value) => values.set(key, value),
    removeItem: (key) => values.delete(key),
  };
}

export const deviceStorage = openStorage('localStorage');
export const tabStorage = openStorage('sessionStorage');
