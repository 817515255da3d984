/** What a room's draw proves, and the files with which anybody can check it. */
import { html } from '../shared/preact.js';
import { t } from './room-words.js';

/** @import { RoomEntryJson, RoomJson } from '@api/room/v1/room_service_pb.js' */

/** @param {object} message */
const asFile = (message) => `data:application/json,${encodeURIComponent(JSON.stringify(message, null, 2))}`;

/** @param {{ room: RoomJson, entry?: RoomEntryJson | null }} props */
export function DrawProof({ room, entry }) {
  const { beacon, seal } = room;
  const query = new URLSearchParams({ encoding: 'json', message: JSON.stringify({ name: room.name }) });
  const facts = [
    [t.facts.chain, beacon?.chainHash],
    [t.facts.count, seal && String(seal.count ?? 0)],
    [t.facts.hash, seal?.listHash],
    [room.typedIn ? t.facts.typedIn : t.facts.randomness, room.randomness],
    [t.facts.lot, entry?.lot],
  ].filter(([, value]) => value);
  return html`
    <section class="room-proof">
      <h2>${t.fair}</h2>
      <p>${beacon ? t.byBeacon(beacon.round ?? '') : t.byHouse}</p>
      <p>${t.notProved}</p>
      <details>
        <summary>${t.check}</summary>
        <dl>${facts.map(([name, value]) => html`<dt>${name}</dt><dd><code>${value}</code></dd>`)}</dl>
        <p>${t.checkText} <code>usher draw verify --from .</code></p>
        <p class="actions">
          <a download="room.json" href=${asFile(room)}>room.json</a>
          ${seal && html`<a download="list.json" href="/usher.room.v1.RoomService/GetSealedList?${query}">list.json</a>`}
          ${entry && html`<a download="stub.json" href=${asFile(entry)}>stub.json</a>`}
        </p>
      </details>
    </section>`;
}
