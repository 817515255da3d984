/** A series with its dates and seats, for the shop, the office and the counter. */
import { BOOKED, seatStates } from './plan.js';
import { call } from './rpc.js';
import { Sale } from './sale.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { SeriesJson } from '@api/order/v1/series_service_pb.js' */

export const SERIES = 'order.SeriesService';
/** An index beyond `Sale.prices`. */
const NO_PRICE = 255;

export async function listSeries(send = call) {
  /** @type {SeriesJson[]} */
  const all = [];
  let pageToken = '';
  do {
    const { series = [], nextPageToken = '' } = await send(SERIES, 'ListSeries', { pageToken });
    all.push(...series);
    pageToken = nextPageToken;
  } while (pageToken);
  return all;
}

/** @param {SeriesJson} series */
export const dateCount = ({ choiceCount, events = [] }) => choiceCount || events.length;

/**
 * By their start. One that is deleted or hidden has only its name, and comes last.
 *
 * @type {(series: SeriesJson, send?: typeof import('./rpc.js').callCached) => Promise<EventJson[]>}
 */
export async function loadDates({ events = [] }, send = call) {
  /** @type {(name: string) => Promise<EventJson>} */
  const read = (name) =>
    send('catalog.CatalogService', 'GetEvent', { name }).catch((error) =>
      error.code === 'not_found' ? { name } : Promise.reject(error),
    );
  const dates = await Promise.all(events.map(read));
  return dates.sort(({ startTime: a = '9999' }, { startTime: b = '9999' }) => Date.parse(a) - Date.parse(b));
}

/** Why a date cannot be sold. @param {EventJson} date */
export function obstacleOf({ state, saleState }, isAtCounter = false) {
  if (state === 'STATE_CANCELLED') return 'cancelled';
  if (!state || state === 'STATE_DRAFT') return 'missing';
  if (isAtCounter) return undefined;
  return saleState === 'SALE_STATE_ENDED' ? 'ended' : saleState === 'SALE_STATE_PAUSED' ? 'paused' : undefined;
}

/**
 * The plan of the first date with the series' prices, and the numbered seats that are free at all dates. It is not live.
 *
 * @param {SeriesJson} series its first price of each category is shown
 * @param {string[]} events
 * @param {import('@api/booking/v1/booking_service_pb.js').SeatMapJson} [known] the free seats, if the caller has them
 */
export async function loadSeats({ name, prices: all = [] }, events, known) {
  const prices = all.filter((price) => price === all.find(({ category }) => category === price.category));
  const sale = await new Sale(events[0], { prices, hasPublicEvent: true }).ready;
  sale.close();
  const { map = known, keptSeatIds = [] } = known ? {} : await call(SERIES, 'GetSeriesSeats', { name, events });
  const { plan } = sale;
  sale.states = seatStates(map, plan.seats.length).fill(BOOKED, plan.numbered);
  for (let seat = 0; seat < plan.numbered; seat++) {
    if (!prices.some(({ category }) => category === plan.seats[seat].category)) plan.price[seat] = NO_PRICE;
  }
  return { sale, keptSeatIds };
}
