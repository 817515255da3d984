/** `/gate`: signs a device in, asks for the event, and then scans. Start here; `entrance.js` decides. */

import { Title } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { askForLogin, hasSession, user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateAndTime, w } from '../shared/words.js';
import { Loaded } from '../staff/layout.js';
import { LanguageSwitch } from '../staff/navigation.js';
import { TimingBadge } from '../staff/performance.js';
import { Listing, useWholeList } from '../staff/table.js';
import { nextFirst } from '../staff/timing.js';
import { chooseEvent, device, gateCall, readSetupLink } from './device.js';
import { Entrance } from './entrance.js';
import { ScanScreen } from './scan-screen.js';
import { SignOut } from './settings.js';
import { t } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Page } from '../staff/table.js' */

/** An event is offered this long after its start. */
const LATE_MS = 24 * 3_600_000;

export function GatePage() {
  const { key, event } = useStore(device);
  useStore(user);
  useLayoutEffect(() => {
    readSetupLink();
    addEventListener('hashchange', readSetupLink);
    return () => removeEventListener('hashchange', readSetupLink);
  }, []);
  if (event) return html`<${OnlyTab} key=${event.name} event=${event} />`;
  if (key || hasSession()) return html`<${ChooseEvent} key=${key} />`;
  return html`
    <${Step} text=${t.signInText}><button class="primary" onClick=${() => askForLogin()}>${w.logIn}</button><//>`;
}

/** @param {{ text?: string, children?: Content }} props */
const Step = ({ text, children }) => html`
  <div class="gate-step stack">
    <${Title}>${t.gate}<//>
    ${text && html`<p>${text}</p>`}
    ${children}
    <div class="cluster"><${LanguageSwitch} /></div>
  </div>`;

/**
 * Takes the event of the setup link at once, however long ago it started.
 *
 * @type {(startsFrom: string, pageToken: string) => Promise<Page<EventJson>>}
 */
async function loadEvents(startsFrom, pageToken) {
  const { wanted } = device.value;
  const request = { orderBy: 'start_time', startsFrom: wanted ? undefined : startsFrom, pageSize: 500, pageToken };
  /** @type {{ events?: EventJson[], nextPageToken?: string }} */
  const { events = [], nextPageToken } = await gateCall('catalog.CatalogService', 'ListEvents', request);
  const linked = events.find(({ name }) => name === wanted);
  if (linked) chooseEvent(linked);
  const rows = events.filter(
    ({ state, startTime = '' }) => state !== 'STATE_DRAFT' && Date.parse(startTime) > Date.parse(startsFrom),
  );
  return { rows, nextPageToken };
}

function ChooseEvent() {
  const [startsFrom] = useState(new Date(serverNow() - LATE_MS).toISOString());
  const list = useWholeList((pageToken) => loadEvents(startsFrom, pageToken), []);
  /** @param {EventJson} event */
  const choice = (event) => html`
    <li><button onClick=${() => chooseEvent(event)}>
      <strong><bdi>${event.displayName}</bdi> <${TimingBadge} event=${event} /></strong>
      <span>${dateAndTime(event.startTime ?? 0, event.timeZone)} · <bdi>${event.venueDisplayName}</bdi></span>
    </button></li>`;
  /** @param {EventJson[]} events */
  const choices = (events) =>
    events.length > 0
      ? html`<ul class="gate-events">${nextFirst(events, serverNow()).map(choice)}</ul>`
      : html`<p>${t.noEvents}</p>`;
  return html`
    <${Step} text=${t.chooseEvent}>
      <${Listing} ...${list}>${choices}<//>
      <div class="cluster"><${SignOut} /></div>
    <//>`;
}

/**
 * The newest tab takes over, since two would each admit a ticket once.
 *
 * @param {{ event: EventJson }} props
 */
function OnlyTab({ event }) {
  const [isTaken, setTaken] = useState(false);
  useEffect(() => {
    let release = () => {};
    const held = new Promise((resolve) => {
      release = () => resolve(undefined);
    });
    navigator.locks?.request('usher-gate', { steal: true }, () => held).catch(() => setTaken(true));
    return release;
  }, []);
  const opened = useLoaded(() => Entrance.open(event.name ?? ''), []);
  if (isTaken) {
    return html`
      <${Step} text=${t.otherTab}><button class="primary" onClick=${() => location.reload()}>${t.continueHere}</button><//>`;
  }
  return opened.value
    ? html`<${ScanScreen} event=${event} entrance=${opened.value} />`
    : html`<${Step}><${Loaded} state=${opened} /><//>`;
}
