/** What a gate keeps in this browser's IndexedDB: the list of one event, and the scans that it has admitted. */

/** @import { ScanJson } from '@api/gate/v1/gate_service_pb.js' */
/** @import { Renewal } from './ticket-list.js' */

/**
 * @typedef {object} OwnScan
 * @property {string} id
 * @property {string} event
 * @property {string} ticket
 * @property {ScanJson} scan
 * @property {boolean} isSent the cluster has it; it is kept until the list shows that
 */

const STORES = ['head', 'bookings', 'scans'];

/** @type {Promise<IDBDatabase> | undefined} */
let database;

/** @returns {Promise<IDBDatabase>} */
const open = () =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open('usher-gate');
    request.onupgradeneeded = () => {
      for (const name of STORES) request.result.createObjectStore(name);
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/**
 * Resolves once the changes are on the disk.
 *
 * @template Result
 * @param {(stores: Record<string, IDBObjectStore>) => Result} work
 * @returns {Promise<Result>}
 */
async function transact(work) {
  try {
    database ??= open();
    const transaction = (await database).transaction(STORES, 'readwrite', { durability: 'strict' });
    const result = work(Object.fromEntries(STORES.map((name) => [name, transaction.objectStore(name)])));
    return await new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(result);
      transaction.onabort = () => reject(transaction.error);
    });
  } catch (error) {
    // A phone may close the connection while the page is in the background.
    database = undefined;
    throw error;
  }
}

/**
 * @param {string} event
 * @returns {Promise<{ list?: Renewal, scans: OwnScan[] }>} the scans of all events
 */
export async function loadKept(event) {
  const [head, bookings, scans] = await transact((stores) => [
    stores.head.get(event),
    stores.bookings.getAll(),
    stores.scans.getAll(),
  ]);
  return { list: head.result && { head: head.result, bookings: bookings.result, isWhole: true }, scans: scans.result };
}

/** @type {(event: string, renewal: Renewal) => Promise<void>} */
export const keepList = (event, { head, bookings, isWhole }) =>
  transact((stores) => {
    if (isWhole) clearList(stores);
    for (const booking of bookings) stores.bookings.put(booking, booking.name);
    stores.head.put(head, event);
  });

/** @param {Record<string, IDBObjectStore>} stores */
function clearList(stores) {
  stores.head.clear();
  stores.bookings.clear();
}

export const forgetList = () => transact(clearList);

/** @param {OwnScan[]} scans */
export const keepScans = (scans) => transact((stores) => scans.map((scan) => stores.scans.put(scan, scan.id)));

/** @param {OwnScan[]} scans */
export const forgetScans = (scans) => transact((stores) => scans.map((scan) => stores.scans.delete(scan.id)));
