/** Follows a waiting room and the buyer's entry. The room is a cached document; the entry is read only when it changes. */
import { useEffect, useState } from '../shared/preact.js';
import { call, callCached, serverNow } from '../shared/rpc.js';
import { hasSession, user } from '../shared/session.js';
import { useStore } from '../shared/store.js';

/** @import { RoomEntryJson, RoomJson } from '@api/room/v1/room_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */
/** @typedef {{ room?: RoomJson, entry?: RoomEntryJson | null }} Watched both are unset until read; `entry` may be null */

export const ROOMS = 'room.RoomService';

const POLL_MS = 2_000;
const SLOW_POLL_MS = 15_000;
const MAX_POLL_MS = 45_000;
const MS_PER_PLACE = 25;
const MS_PER_ENTRY = 3;
const NO_ENTRY = ['not_found', 'unauthenticated', 'permission_denied'];

/** @param {RoomEntryJson} entry */
export const turnLeftMs = ({ turnEndTime = '' }) => Date.parse(turnEndTime) - serverNow();

/** @type {(room: RoomJson, entry: RoomEntryJson | null | undefined) => boolean} */
function isOutdated({ randomness, admittedCount = 0 }, entry) {
  if (!entry) return entry === undefined;
  if (!entry.place) return Boolean(randomness);
  if (entry.state === 'STATE_WAITING') return entry.place <= admittedCount;
  return entry.state === 'STATE_TURN' && turnLeftMs(entry) <= 0;
}

/**
 * Never fails: without an answer it returns what was known.
 *
 * @type {(name: string, known: Watched) => Promise<Watched>}
 */
async function read(name, known) {
  /** @type {RoomJson | undefined} */
  const room = await callCached(ROOMS, 'GetRoom', { name }).catch((/** @type {CallError} */ { code }) =>
    code === 'not_found' ? { state: /** @type {const} */ ('STATE_ENDED') } : known.room,
  );
  if (!room || !isOutdated(room, known.entry)) return { ...known, room };
  if (!hasSession()) return { room, entry: null };
  const entry = await call(ROOMS, 'GetRoomEntry', { name }).catch((/** @type {CallError} */ { code }) =>
    NO_ENTRY.includes(code) ? null : known.entry,
  );
  return { room, entry };
}

/**
 * The larger the crowd and the later the turn, the less often a page asks, so that asking does not slow the sale.
 *
 * @param {Watched} watched
 */
function pauseMs({ room, entry }) {
  const isFar = Date.parse(room?.closeTime ?? '') - serverNow() > 2 * SLOW_POLL_MS;
  const ahead = (entry?.place ?? 0) - (room?.admittedCount ?? 0);
  const crowdMs = room?.randomness ? MS_PER_PLACE * ahead : MS_PER_ENTRY * (room?.entryCount ?? 0);
  // Everybody who waits would ask in the same millisecond.
  return Math.max(isFar ? SLOW_POLL_MS : POLL_MS, Math.min(crowdMs, MAX_POLL_MS)) * (0.75 + Math.random() / 2);
}

/** @param {string} name the room's */
export function useRoom(name) {
  const person = useStore(user);
  const [watched, setWatched] = useState(/** @type {Watched} */ ({}));
  const [reads, setReads] = useState(0);
  const refresh = () => setReads((count) => count + 1);
  useEffect(() => {
    let timer = 0;
    let isCurrent = true;
    /** @param {Watched} known */
    const poll = async (known) => {
      const next = await read(name, known);
      if (!isCurrent) return;
      setWatched((shown) => (next.entry === undefined ? shown : next));
      timer = setTimeout(poll, pauseMs(next), next);
    };
    poll({});
    // Another tab may have entered, and the timers of a hidden tab are slow.
    const onVisible = () => document.hidden || refresh();
    document.addEventListener('visibilitychange', onVisible);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onVisible);
    };
  }, [name, person?.name, reads]);
  return { ...watched, refresh };
}
