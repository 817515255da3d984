/** Computes an entry's place from the public room, so that those who wait need no call of their own. */

/** @import { RoomEntryJson, RoomJson } from '@api/room/v1/room_service_pb.js' */

/** An exact place takes the lots of all entries. */
const MAX_EXACT_ENTRIES = 2_000;

/** @type {(room: RoomJson, number: number) => Promise<string>} */
async function lotOf({ randomness, name = '' }, number) {
  const text = `${randomness}/${name.slice('rooms/'.length)}/${number}`;
  const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
  return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Adds the lot to an entry from before the draw, and in a small room its place. Browsers hash only on secure pages.
 *
 * @type {(room: RoomJson, entry: RoomEntryJson) => Promise<RoomEntryJson>}
 */
export async function withLot(room, entry) {
  if (!room.randomness || isQueued(entry) || !crypto.subtle) return entry;
  const lot = await lotOf(room, entry.number ?? 0);
  const length = room.seal?.count ?? 0;
  if (length > MAX_EXACT_ENTRIES) return { ...entry, lot };
  const lots = await Promise.all(Array.from({ length }, (_, i) => lotOf(room, i + 1)));
  return { ...entry, lot, place: lots.filter((other) => other <= lot).length };
}

/** @param {RoomEntryJson} entry */
export const isQueued = ({ place, lot }) => Boolean(place || lot);

/** @param {string} lot */
const fraction = (lot) => Number.parseInt(lot.slice(0, 12) || '0', 16) / 2 ** 48;

/**
 * 1 for the next in the queue; 0 or less exactly if the turn has begun. Without a place it is an estimate, which never
 * rises: the lots of the others who wait are spread evenly above the admitted one.
 *
 * @type {(room: RoomJson, entry: RoomEntryJson) => number}
 */
export function positionOf({ seal, admittedCount = 0, admittedLot = '' }, { place, lot = '' }) {
  if (place) return place - admittedCount;
  if (lot <= admittedLot) return 0;
  const others = (seal?.count ?? 0) - admittedCount - 1;
  const reached = fraction(admittedLot);
  return 1 + Math.round((others * (fraction(lot) - reached)) / (1 - reached));
}
