/** An event's waiting room. It has a page of its own, so that those who wait do not watch the seats. */
import { useAction } from '../shared/action.js';
import { Lazy } from '../shared/page-loader.js';
import { announce, Refusal, Waiting } from '../shared/parts.js';
import { usePoll } from '../shared/poll.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import {
  askForLogin,
  callPublic,
  hasAccount,
  isAccount,
  loadUser,
  sendsMail,
  user,
  withSession,
} from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateAndTime, duration, number } from '../shared/words.js';
import { NotFound } from './pages.js';
import { isQueued, positionOf } from './room-place.js';
import { DrawProof } from './room-proof.js';
import { ROOMS, turnLeftMs, useRoom } from './room-watch.js';
import { t } from './room-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { RoomEntryJson, RoomJson } from '@api/room/v1/room_service_pb.js' */

const CONFIRMATION_POLL_MS = 3_000;
const MAX_CONFIRMATION_POLL_MS = 15_000;

/**
 * Puts a text before the tab's title, for somebody who waits in another tab.
 *
 * @param {string} text
 */
function useTitlePrefix(text) {
  useEffect(() => {
    const prefix = `${text} · `;
    document.title = prefix + document.title;
    return () => {
      document.title = document.title.replace(prefix, '');
    };
  }, [text]);
}

/** @param {{ to: string }} props */
function Forward({ to }) {
  useEffect(() => navigate(to, { replace: true }), [to]);
  return html`<div class="narrow"><${Waiting} /></div>`;
}

/**
 * On the event's page: shows the seats during the buyer's turn, and otherwise leads to the room.
 *
 * @param {{ event: EventJson, seats: unknown }} props
 */
export function RoomGate({ event, seats }) {
  const { room, entry } = useRoom(event.room ?? '');
  if (!room) return html`<div class="narrow"><${Waiting} /></div>`;
  if (room.state === 'STATE_ENDED') return seats;
  if (entry?.state !== 'STATE_TURN') return html`<${Forward} to="/${event.name}/room" />`;
  return html`<${TurnClock} entry=${entry} />${seats}`;
}

/** @param {{ entry: RoomEntryJson }} props */
function TurnClock({ entry }) {
  const [, render] = useState(0);
  useTitlePrefix(t.yourTurn);
  useEffect(() => {
    announce(t.yourTurn);
    const timer = setInterval(() => render(Math.ceil(turnLeftMs(entry) / 1_000)), 500);
    return () => clearInterval(timer);
  }, [entry.turnEndTime]);
  return html`
    <div class="wide code-entry">
      <div class="note" data-tone="offer">
        <strong>${t.yourTurn} · <span role="timer">${duration(Math.max(0, turnLeftMs(entry)))}</span></strong>
        <p>${t.turnText}</p>
      </div>
    </div>`;
}

/** @param {{ id: string }} props */
export function RoomPage({ id }) {
  const name = `events/${id}`;
  const {
    value: event,
    error,
    reload,
  } = useLoaded(() => callPublic('catalog.CatalogService', 'GetEvent', { name }), [id]);
  if (['not_found', 'invalid_argument'].includes(error?.code ?? '')) return html`<${NotFound} />`;
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  if (!event) return html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
  const isOver = !event.room || event.saleState === 'SALE_STATE_ENDED';
  if (isOver) return html`<${Forward} to="/${name}" />`;
  const props = { event, children: html`<${Room} event=${event} />` };
  return html`<${Lazy} module="event-intro.js" component="EventFrame" props=${props} />`;
}

/** @param {{ event: EventJson }} props */
function Room({ event }) {
  const { room, entry, showEntry } = useRoom(event.room ?? '');
  if (!room) return html`<div class="narrow"><${Waiting} /></div>`;
  const canChoose = entry?.state === 'STATE_TURN' && room.pace !== 'PACE_SOLD_OUT';
  if (canChoose || room.state === 'STATE_ENDED') return html`<${Forward} to="/${event.name}" />`;
  const Waits = entry && isQueued(entry) ? Queue : BeforeDraw;
  const Stage = !entry ? Entrance : entry.state !== 'STATE_WAITING' ? AfterWaiting : Waits;
  return html`
    <div class="wide room">
      <section class="order" aria-label=${t.room}><${Stage} ...${{ event, room, entry }} onEntered=${showEntry} /></section>
      <${DrawProof} room=${room} entry=${entry} />
    </div>`;
}

/** @param {{ event: EventJson, room: RoomJson, onEntered: (entry: RoomEntryJson) => void }} props */
function Entrance({ event, room, onEntered }) {
  const person = useStore(user);
  const [isWanted, setWanted] = useState(false);
  const enter = useAction(async () => {
    if (!hasAccount() && !(await askForLogin({ why: 'room' }))) return;
    setWanted(true);
    // In a rush the user may not be read before the room closes. The server then decides.
    if (user.value && !user.value.emailConfirmed) return;
    const entry = await withSession(() => call(ROOMS, 'EnterRoom', { name: room.name }));
    announce(t.youAreIn);
    onEntered(entry);
  });
  const mustConfirm = isWanted && isAccount(person) && !person?.emailConfirmed;
  // The link may be opened on another device.
  usePoll(mustConfirm, loadUser, (reads) => Math.min((reads + 1) * CONFIRMATION_POLL_MS, MAX_CONFIRMATION_POLL_MS));
  useEffect(() => {
    if (isWanted && person?.emailConfirmed) enter.run();
  }, [person?.emailConfirmed]);
  if (mustConfirm) return html`<${Confirmation} email=${person?.email} />`;
  const isSoldOut = room.pace === 'PACE_SOLD_OUT';
  const late = isSoldOut ? t.enterForList : t.enterLate;
  return html`
    <h2>${isSoldOut ? t.soldOut : t.soldThroughRoom}</h2>
    <p>${room.state === 'STATE_OPEN' ? t.enterUntil(dateAndTime(room.closeTime ?? '', event.timeZone)) : late}</p>
    ${Object(enter.error).reason === 'USER_EXISTS' ? html`<p role="alert">${t.addressUsed}</p>` : enter.error && html`<${Refusal} error=${enter.error} />`}
    <p><button class="primary" disabled=${enter.isBusy} onClick=${enter.run}>${t.enter}</button></p>
    <p class="hint">${t.needsAccount}</p>`;
}

/** @param {{ email: string }} props */
function Confirmation({ email }) {
  const [isSent, setSent] = useState(false);
  const send = useAction(async () => {
    await withSession(() => call('auth.AuthService', 'SendConfirmationLink', {}));
    setSent(true);
  });
  return html`
    <h2>${t.confirm}</h2>
    <p>${t.confirmText(email)}</p>
    ${send.error && html`<${Refusal} error=${send.error} />`}
    <p><button class="quiet" disabled=${send.isBusy} onClick=${send.run}>${t.sendLink}</button></p>
    <p class="hint" role="status">${isSent ? t.linkSent : ''}</p>`;
}

/** @param {{ event: EventJson, room: RoomJson, entry: RoomEntryJson }} props */
function BeforeDraw({ event, room, entry }) {
  const isOpen = room.state === 'STATE_OPEN';
  return html`
    <h2>${isOpen ? t.youAreIn : t.drawing}</h2>
    <p>${isOpen ? t.drawAt(dateAndTime(room.closeTime ?? '', event.timeZone)) : t.drawingText(number(room.seal?.count ?? 0))}</p>
    <p class="hint">${t.entry(number(entry.number ?? 0))} ${t.keepsPlace}</p>`;
}

/** @param {{ event: EventJson, room: RoomJson, entry: RoomEntryJson }} props */
function Queue({ event, room, entry }) {
  const { admittedCount = 0, turnsPerMinute, pace = 'PACE_UNSPECIFIED' } = room;
  const position = Math.max(1, positionOf(room, entry));
  const shown = entry.place ? number(position) : t.about(number(Number(position.toPrecision(3))));
  const count = number(room.seal?.count ?? 0);
  const drawn = entry.place ? t.drew(number(entry.place), count) : t.estimated(count);
  useTitlePrefix(`${t.yourPlace} ${shown}`);
  const startsLater =
    pace === 'PACE_SALE_CLOSED' && event.saleState === 'SALE_STATE_NOT_STARTED' && event.saleStartTime;
  const minutes =
    turnsPerMinute && ['PACE_MOVING', 'PACE_SOLD_OUT'].includes(pace) && Math.ceil(position / turnsPerMinute);
  return html`
    <h2>${pace === 'PACE_SOLD_OUT' ? t.soldOut : t.inQueue}</h2>
    <p class="place">${t.yourPlace} <b>${shown}</b></p>
    <progress max=${admittedCount + position} value=${admittedCount} aria-label=${t.progress}></progress>
    <p role="status">${startsLater ? t.saleStarts(dateAndTime(startsLater, event.timeZone)) : t.pace[pace]}</p>
    ${minutes && html`<p>${t.estimate(minutes)}</p>`}
    <p class="hint">${entry.late ? t.cameLate : drawn} ${t.stay}</p>`;
}

/** @param {{ event: EventJson, room: RoomJson, entry: RoomEntryJson }} props */
function AfterWaiting({ event, room }) {
  const hasWaitlist = useLoaded(sendsMail, []).value;
  if (room.pace !== 'PACE_SOLD_OUT') return html`<h2>${t.turnOver}</h2><p>${t.turnOverText}</p>`;
  return html`
    <h2>${t.soldOut}</h2>
    ${
      hasWaitlist &&
      html`<p>${t.waitlistText}</p><p><a class="button primary" href="/${event.name}/waitlist">${t.toWaitlist}</a></p>`
    }`;
}
