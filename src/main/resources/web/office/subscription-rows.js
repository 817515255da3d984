/** Lists show the bookings of a subscription as one row, which leads to its page. */
import { hasSeats } from '../shared/booking-status.js';
import { lastPart } from '../shared/ids.js';
import { html } from '../shared/preact.js';
import { listSeries } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { t } from './subscription-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ booking?: BookingJson, dateCount?: number }} Row only a subscription's row has `dateCount` */

/** @param {string} [name] of any of the subscription's bookings */
export const subscriptionPath = (name) => inArea(`${name}/subscription`);

/** @param {Row} row */
export const rowPath = ({ booking, dateCount }) => (dateCount ? subscriptionPath : inArea)(booking?.name);

/** @param {Pick<BookingJson, 'name'>} [booking] */
export const eventOf = (booking) => booking?.name?.split('/bookings/')[0] ?? '';

/**
 * Makes one group of each subscription, at the place of its first row. Any other row is a group of its own.
 *
 * @template {Row} Each
 * @param {Each[]} rows
 */
export function bySubscription(rows) {
  /** @type {Map<unknown, Each[]>} */
  const groups = new Map();
  for (const row of rows) {
    const key = row.booking?.subscription ?? row;
    groups.set(key, [...(groups.get(key) ?? []), row]);
  }
  return [...groups.values()];
}

/**
 * Replaces the rows of each subscription by one, whose booking has the subscription's balance and value.
 *
 * @template {Row} Each
 * @param {Each[]} rows
 * @returns {(Each & Row)[]}
 */
export function foldSubscriptions(rows) {
  const names = new Set(rows.map(({ booking }) => booking?.name));
  // A reservation that was moved or paid online would look like a second subscription beside its successor.
  const current = rows.filter(({ booking }) => !(booking?.subscription && names.has(booking.counter?.successor ?? '')));
  return bySubscription(current).map((all) => {
    if (!all[0].booking?.subscription) return all[0];
    const standing = all.filter(({ booking = {} }) => hasSeats(booking));
    const last = all.filter(({ booking }) => !booking?.exchanged && !booking?.counter?.successor);
    const dates = [standing, last].find((some) => some.length > 0) ?? all;
    const [first] = dates;
    const balance = first.booking?.subscriptionBalance ?? { standing: first.booking?.balance?.standing };
    return {
      ...first,
      booking: { ...first.booking, balance, total: balance.value },
      dateCount: new Set(dates.map(({ booking }) => eventOf(booking))).size,
    };
  });
}

/**
 * Makes one group of each purchase. The member with which the purchase began comes first, if it is listed.
 *
 * @template Each
 * @param {Each[]} rows
 * @param {(row: Each) => Pick<BookingJson, 'name' | 'balance'> | undefined} memberOf
 */
export function byPurchase(rows, memberOf) {
  /** @type {Map<unknown, Each[]>} */
  const groups = new Map();
  for (const row of rows) {
    const { name, balance: { purchase = name } = {} } = memberOf(row) ?? {};
    const others = groups.get(purchase) ?? [];
    groups.set(purchase, name === purchase ? [row, ...others] : [...others, row]);
  }
  return [...groups.values()];
}

/** Returns what shows a subscription's series and its number of dates in a cell. @param {Row[]} rows */
export function useSubscriptionCell(rows) {
  const isNeeded = rows.some(({ dateCount }) => dateCount);
  const { value: all } = useLoaded(async () => (isNeeded ? listSeries(api) : []), [isNeeded]);
  return (/** @type {Row} */ { booking: { series } = {}, dateCount }) =>
    html`<bdi>${t.title(all && (all.find(({ name }) => name === series)?.displayName ?? lastPart(series)))}</bdi><small>${t.dates(dateCount)}</small>`;
}

/** @type {(rows: Row[]) => Column<Row> | false} */
export function subscriptionActions(rows) {
  /** @param {Row} row */
  const isOpen = ({ booking = {}, dateCount }) => Boolean(dateCount) && hasSeats(booking);
  return (
    hasRole('BOX_OFFICE') &&
    rows.some(isOpen) && {
      title: t.actions,
      kind: 'actions',
      isMinor: true,
      cell: (row) =>
        isOpen(row) &&
        html`<a href="${rowPath(row)}#change">${t.change}</a> <a href="${rowPath(row)}#decline">${t.decline}</a>`,
    }
  );
}
