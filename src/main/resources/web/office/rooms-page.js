/** Announces waiting rooms, and shows how they move. */

import { lastPart } from '../shared/ids.js';
import { useLive } from '../shared/live.js';
import { html, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { CheckField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Badge, Card, Empty, Facts, Figures, Loaded, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Listing } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { useEvents } from './catalog.js';
import { t } from './rooms-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { RoomJson } from '@api/room/v1/room_service_pb.js' */

/** @typedef {ReturnType<typeof useEvents>} Events */

const ROOMS = 'room.RoomService';
const POLL_MS = 2_000;

const listRooms = async () => (await api(ROOMS, 'ListRooms', {})).rooms ?? [];

/** @param {EventJson} event */
const labelOf = ({ displayName, startTime, timeZone }) => `${displayName}, ${when(startTime, timeZone)}`;

export function RoomsPage() {
  const loaded = useLive(listRooms, [], { pauseMs: () => POLL_MS });
  const events = useEvents();
  const [isAnnouncing, setAnnouncing] = useState(false);
  const refresh = loaded.reload;
  /** @param {RoomJson[]} rooms */
  const content = (rooms) => {
    const taken = rooms.flatMap((room) => (room.state === 'STATE_ENDED' ? [] : (room.events ?? [])));
    const free = events.rows?.filter(
      ({ name = '', saleState }) => saleState !== 'SALE_STATE_ENDED' && !taken.includes(name),
    );
    return html`
      <div class="stack">
        <${Problem} error=${events.error} retry=${events.reload} />
        ${rooms.length === 0 && html`<${Empty} text=${t.none} />`}
        ${rooms.map((room) => html`<${RoomCard} key=${room.name} room=${room} events=${events.value} onChange=${refresh} />`)}
      </div>
      ${isAnnouncing && html`<${Announce} events=${{ ...events, rows: free }} onDone=${refresh} onClose=${() => setAnnouncing(false)} />`}`;
  };
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      ${hasRole('ORGANIZER') && loaded.value && html`<button class="primary" onClick=${() => setAnnouncing(true)}>${t.announce}</button>`}
    <//>
    <${Loaded} state=${loaded}>${content}<//>`;
}

/** @param {{ events: Events, onDone: () => Promise<void>, onClose: () => void }} props */
function Announce({ events, onDone, onClose }) {
  const { values, field } = useValues({ roomId: '', closeTime: /** @type {string | undefined} */ (undefined) });
  const [chosen, setChosen] = useState(/** @type {string[]} */ ([]));
  const zone = events.rows?.find(({ name }) => name === chosen[0])?.timeZone ?? houseZone();
  const announce = async () => {
    if (chosen.length === 0) throw new Error(t.chooseEvents);
    const roomId = values.roomId.trim().toLowerCase().replace(/\s+/g, '-') || lastPart(chosen[0] ?? '');
    await api(ROOMS, 'CreateRoom', { roomId, room: { events: chosen, closeTime: values.closeTime } });
    await onDone();
  };
  /** @param {EventJson} event */
  const choice = ({ name = '', ...event }) => html`
    <${CheckField} key=${name} label=${labelOf(event)} value=${chosen.includes(name)}
      onChange=${(/** @type {boolean} */ isOn) => setChosen(isOn ? [...chosen, name] : chosen.filter((other) => other !== name))} />`;
  return html`
    <${Confirm} title=${t.announce} text=${t.announceText} label=${t.announceNow} action=${announce} texts=${t.problems}
      onClose=${onClose}>
      <fieldset><legend>${s.events}</legend><${Listing} ...${events}>${(/** @type {EventJson[]} */ rows) => rows.map(choice)}<//></fieldset>
      <${TimeField} label=${t.close} zone=${zone} required ...${field('closeTime')} />
      <${TextField} label="${t.id} (${s.optional})" hint=${t.idHint} maxlength="63" ...${field('roomId')} />
    <//>`;
}

/** @param {{ room: RoomJson, events?: EventJson[], onChange: () => Promise<void> }} props `events` is unset while they load */
function RoomCard({ room, events, onChange }) {
  const [dialog, setDialog] = useState('');
  const {
    name = '',
    state = 'STATE_UNSPECIFIED',
    pace = 'PACE_UNSPECIFIED',
    beacon,
    entryCount = 0,
    admittedCount = 0,
  } = room;
  const own = events?.filter((event) => room.events?.includes(event.name ?? ''));
  const hasEnded = state === 'STATE_ENDED';
  const waiting = hasEnded ? 0 : entryCount - admittedCount;
  const status =
    state !== 'STATE_DRAWN' ? t.states[state] : pace === 'PACE_MOVING' && !waiting ? t.idle : t.paces[pace];
  const onClose = () => setDialog('');
  /** @type {(key: string, label: string) => unknown} */
  const button = (key, label) => html`<button class="quiet" onClick=${() => setDialog(key)}>${label}</button>`;
  const actions = html`
    <${Badge} tone=${hasEnded ? undefined : 'good'}>${status}<//>
    ${state === 'STATE_SEALED' && beacon && hasRole('OPERATOR') && button('round', t.typeRound)}
    ${hasRole('ORGANIZER') && (hasEnded ? button('delete', s.delete) : button('end', t.end))}`;
  const figures = [
    { label: t.entries, value: number(entryCount), hint: room.seal && t.inDraw(number(room.seal.count ?? 0)) },
    { label: t.turns, value: number(admittedCount), hint: t.perMinute(number(room.turnsPerMinute ?? 0)) },
    { label: t.waiting, value: number(waiting) },
  ];
  const links = own?.map((event) => html`<div><a href="/office/${event.name}">${labelOf(event)}</a></div>`);
  const rows = [
    [s.events, links ?? '…'],
    [t.close, own ? when(room.closeTime, own[0]?.timeZone) : '…'],
    [t.draw, beacon ? t.byBeacon(beacon.round ?? '') : t.byLeader],
  ];
  /** @param {'EndRoom' | 'DeleteRoom'} method */
  const change = (method) => () => api(ROOMS, method, { name }).then(onChange);
  return html`
    <${Card} title=${lastPart(name)} actions=${actions}>
      <${Figures} figures=${figures} />
      <${Facts} rows=${rows} />
      ${
        dialog === 'end' &&
        html`<${Confirm} title=${t.end} text=${t.endText} sums=${[[t.waiting, number(waiting)]]} label=${t.end} isDanger
          action=${change('EndRoom')} onClose=${onClose} />`
      }
      ${
        dialog === 'delete' &&
        html`<${Confirm} title=${s.delete} text=${t.deleteText} label=${s.delete} isDanger action=${change('DeleteRoom')}
          onClose=${onClose} />`
      }
      ${dialog === 'round' && html`<${TypeRound} room=${room} onDone=${onChange} onClose=${onClose} />`}
    <//>`;
}

/** @param {{ room: RoomJson, onDone: () => Promise<void>, onClose: () => void }} props */
function TypeRound({ room: { name, beacon: { chainHash, round } = {} }, onDone, onClose }) {
  const { values, field } = useValues({ randomness: '' });
  const record = () => api(ROOMS, 'RecordRound', { name, round, ...values }).then(onDone);
  return html`
    <${Confirm} title=${t.typeRound} text=${t.typeRoundText} label=${s.save} action=${record} onClose=${onClose}>
      <p><code>/${chainHash}/public/${round}</code></p>
      <${TextField} label="randomness" required ...${field('randomness')} />
    <//>`;
}
