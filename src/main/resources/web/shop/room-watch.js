/** Follows a waiting room and the buyer's entry. The room is a cached document; the entry is read again at its turn. */
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { pause } from '../shared/repetition.js';
import { call, callCached, returnToFirstNode, serverNow } from '../shared/rpc.js';
import { awaitUser, hasSession, user } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { isQueued, positionOf, withLot } from './room-place.js';

/** @import { RoomEntryJson, RoomJson } from '@api/room/v1/room_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/**
 * @typedef {object} Watched
 * @property {RoomJson} [room] unset until it is read
 * @property {RoomEntryJson | null} [entry] unset until it is read; null if the buyer has none
 * @property {number} [retryMs] the least pause, after a read that has failed
 */

export const ROOMS = 'room.RoomService';

const POLL_MS = 2_000;
const SLOW_POLL_MS = 15_000;
const MAX_POLL_MS = 45_000;
const MS_PER_PLACE = 25;
const MS_PER_ENTRY = 3;
const MS_PER_ENTRY_AT_DRAW = 0.5;
const NO_ENTRY = ['not_found', 'unauthenticated', 'permission_denied'];

/** @param {RoomEntryJson} entry */
export const turnLeftMs = ({ turnEndTime = '' }) => Date.parse(turnEndTime) - serverNow();

/** @type {(room: RoomJson, entry: RoomEntryJson | null | undefined) => boolean} */
function isOutdated(room, entry) {
  if (!entry) return entry === undefined;
  if (!isQueued(entry)) return Boolean(room.randomness);
  if (entry.state === 'STATE_WAITING') return positionOf(room, entry) <= 0;
  return entry.state === 'STATE_TURN' && turnLeftMs(entry) <= 0;
}

/**
 * Never fails: without an answer it returns what was known.
 *
 * @type {(name: string, known: Watched) => Promise<Watched>}
 */
async function read(name, known) {
  let retryMs = 0;
  /** @type {RoomJson | undefined} */
  const room = await callCached(ROOMS, 'GetRoom', { name }, { isOnce: Boolean(known.room) }).catch(
    (/** @type {CallError} */ error) => {
      retryMs = error.retryMs;
      return error.code === 'not_found' ? { state: /** @type {const} */ ('STATE_ENDED') } : undefined;
    },
  );
  if (!room) return { ...known, retryMs };
  const kept = known.entry && (await withLot(room, known.entry));
  if (!isOutdated(room, kept)) return { room, entry: kept };
  // The proxy lets the next call through, since it begins a turn. So a crowd must not make it as its pages load.
  if (!user.value) {
    // Nobody may miss the draw for want of an answer, and entering twice does no harm.
    const isOpen = room.state === 'STATE_OPEN';
    await (isOpen ? Promise.race([awaitUser(), pause(POLL_MS)]) : awaitUser());
    // A user that has become known begins the watch anew.
    return { room, entry: hasSession() && (user.value || !isOpen) ? kept : null };
  }
  // Each node has its own share of the provider's rate.
  if (kept?.state === 'STATE_WAITING') returnToFirstNode();
  const entry = await call(ROOMS, 'GetRoomEntry', { name }).catch((/** @type {CallError} */ error) => {
    retryMs = error.retryMs;
    return NO_ENTRY.includes(error.code) ? null : kept;
  });
  return { room, entry, retryMs };
}

/**
 * The larger the crowd and the later the turn, the less often a page asks, so that asking does not slow the sale.
 *
 * @param {Watched} watched
 */
function pauseMs({ room = {}, entry }) {
  if (room.randomness) {
    // At most half of the time until the turn.
    const msPerPlace = Math.min(MS_PER_PLACE, 30_000 / (room.turnsPerMinute ?? 0));
    return spread(entry ? positionOf(room, entry) * msPerPlace : 0);
  }
  const entries = room.entryCount ?? 0;
  const isFar = Date.parse(room.closeTime ?? '') - serverNow() > 2 * SLOW_POLL_MS;
  // Anybody may be first, so all ask soon after the draw is due, and less often the more it is overdue.
  const toDrawMs = Math.abs(Date.parse(room.beacon?.dueTime ?? room.closeTime ?? '') - serverNow()) || 0;
  const afterDrawMs = toDrawMs + POLL_MS + Math.random() * MS_PER_ENTRY_AT_DRAW * entries;
  return Math.min(spread(Math.max(isFar ? SLOW_POLL_MS : 0, MS_PER_ENTRY * entries)), afterDrawMs);
}

/**
 * Without it, everybody who waits would ask in the same millisecond.
 *
 * @param {number} ms
 */
const spread = (ms) => Math.max(POLL_MS, Math.min(ms, MAX_POLL_MS)) * (0.75 + Math.random() / 2);

/** @param {string} name the room's */
export function useRoom(name) {
  const person = useStore(user);
  const [watched, setWatched] = useState(/** @type {Watched} */ ({}));
  const [reads, setReads] = useState(0);
  const refresh = () => setReads((count) => count + 1);
  const last = useMemo(() => /** @type {Watched} */ ({}), [name, person?.name]);
  useEffect(() => {
    let timer = 0;
    let isCurrent = true;
    /** @param {Watched} known */
    const poll = async (known) => {
      const next = await read(name, known);
      if (!isCurrent) return;
      last.room = next.room;
      last.entry = next.entry ?? undefined;
      setWatched((shown) => (next.entry === undefined ? shown : next));
      timer = setTimeout(poll, Math.max(pauseMs(next), next.retryMs ?? 0), next);
    };
    poll(last);
    // Another tab may have entered, and the timers of a hidden tab are slow.
    const onVisible = () => document.hidden || refresh();
    document.addEventListener('visibilitychange', onVisible);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onVisible);
    };
  }, [name, person?.name, reads]);
  /** @param {RoomEntryJson} entry the answer to entering, which saves a read */
  const showEntry = (entry) => {
    last.entry = entry;
    setWatched((shown) => ({ ...shown, entry }));
    refresh();
  };
  return { ...watched, showEntry };
}
