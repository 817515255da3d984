/** Calls about venues and events that several pages of the office make. */
import { lastPart } from '../shared/ids.js';
import { useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { api } from '../staff/api.js';
import { useWholeList } from '../staff/table.js';

/** @import { EventJson, ListEventsRequestJson, VenueJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */
/** @import { Page } from '../staff/table.js' */

export const CATALOG = 'catalog.CatalogService';
const PAGE_SIZE = 500;
/** Leaves room for a date within the 63 characters of an id. */
const MAX_ID_LENGTH = 40;
const MAX_ID_TRIES = 20;

/** @param {{ name?: string }} resource an event or a venue */
export const pathOf = ({ name }) => `/office/${name}`;

/** @param {EventJson} event */
export const shopPathOf = (event) => `/events/${lastPart(event.name)}`;

/** @param {EventJson} event */
export const isToCome = ({ state, startTime = '' }) =>
  state !== 'STATE_CANCELLED' && Date.parse(startTime) > serverNow();

/**
 * Returns only when it has all pages. A list that is shown takes `useWholeList`.
 *
 * @template {{ nextPageToken?: string }} Answer
 * @param {(pageToken: string) => Promise<Answer>} load
 */
export async function allPages(load) {
  const pages = [await load('')];
  for (let token = pages[0].nextPageToken; token; token = pages.at(-1)?.nextPageToken) pages.push(await load(token));
  return pages;
}

/** @type {(filter: ListEventsRequestJson, pageToken: string) => Promise<Page<EventJson>>} */
export async function pageOfEvents(filter, pageToken) {
  const request = { orderBy: 'start_time', ...filter, pageSize: PAGE_SIZE, pageToken };
  const { events, nextPageToken } = await api(CATALOG, 'ListEvents', request);
  return { rows: events, nextPageToken };
}

/** @param {ListEventsRequestJson} filter */
export async function listEvents(filter) {
  const pages = await allPages((pageToken) => pageOfEvents(filter, pageToken));
  return pages.flatMap(({ rows = [] }) => rows);
}

/**
 * Lists the events by their start.
 *
 * @param {number} [pastMs] leaves out the events that started longer ago
 */
export function useEvents(pastMs) {
  const [startsFrom] = useState(pastMs === undefined ? undefined : new Date(serverNow() - pastMs).toISOString());
  return useWholeList((pageToken) => pageOfEvents({ startsFrom }, pageToken), []);
}

/** @type {(pageToken: string) => Promise<Page<VenueJson>>} */
export async function pageOfVenues(pageToken) {
  const { venues, nextPageToken } = await api(CATALOG, 'ListVenues', { pageSize: PAGE_SIZE, pageToken });
  return { rows: venues, nextPageToken };
}

/** @type {(a: VenueJson, b: VenueJson) => number} */
export const byVenueName = (a, b) => (a.displayName ?? '').localeCompare(b.displayName ?? '');

export async function listVenues() {
  return (await allPages(pageOfVenues)).flatMap(({ rows = [] }) => rows).sort(byVenueName);
}

/**
 * "Die Zauberflöte" becomes `die-zauberflote`.
 *
 * @param {string} name
 * @param {string} noun begins the id of a name that does not begin with a Latin letter
 */
export function idOf(name, noun) {
  const words =
    name
      .toLowerCase()
      .replaceAll('ß', 'ss')
      .normalize('NFKD')
      .replace(/[\p{M}'’]/gu, '')
      .match(/[a-z0-9]+/g) ?? [];
  return (/^[a-z]/.test(words[0] ?? '') ? words : [noun, ...words]).join('-').slice(0, MAX_ID_LENGTH).replace(/-$/, '');
}

/**
 * Creates a resource under the first id that is free: those given, then the last of them with a number. The node takes a
 * request that is repeated for the first one, so a second try creates nothing twice.
 *
 * @template Result
 * @param {string[]} ids
 * @param {(id: string) => Promise<Result>} create
 */
export async function withFreeId(ids, create) {
  for (let i = 0; ; i++) {
    try {
      return await create(ids[i] ?? `${ids.at(-1)}-${i - ids.length + 2}`);
    } catch (error) {
      if (/** @type {CallError} */ (error).code !== 'already_exists' || i === MAX_ID_TRIES) throw error;
    }
  }
}
