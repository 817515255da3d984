/** A customer's bill , for the pages of staff. */

import { exactMoney } from '../office/amounts.js';
import { o } from '../office/order-words.js';
import { t as subscriptionWords } from '../office/subscription-words.js';
import { html } from '../shared/preact.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { isFree } from '../shared/words.js';
import { api } from '../staff/api.js';
import { houseZone, when } from '../staff/words.js';
import { t } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Bill_ReservationJson, BillJson } from '@api/order/v1/order_service_pb.js' */

/** @typedef {Bill_ReservationJson & { name: string, event: EventJson }} Line */
/** @typedef {BillJson & { lines: Line[] }} Bill */

/** @type {(name: string) => Promise<Bill>} */
export async function loadBill(name) {
  const bill = await api('order.OrderService', 'GetBill', { name });
  const lines = (bill.reservations ?? []).map(async (each) => {
    const name = each.booking?.name ?? '';
    return {
      ...each,
      name,
      event: await api('catalog.CatalogService', 'GetEvent', { name: name.split('/bookings/')[0] }),
    };
  });
  return { ...bill, lines: await Promise.all(lines) };
}

/** @param {Line[]} lines one reservation, or the dates of one subscription */
export const totalOf = ([{ booking }]) =>
  (booking?.subscriptionBalance ?? booking?.balance)?.value ?? booking?.counter?.paymentDue ?? {};

/** The gifts and donations that were kept with these, as items of a basket. @type {(bill: Bill | undefined, lines: Line[]) => import('./till.js').Item[]} */
export const extrasOf = (bill, lines) =>
  (bill?.extras ?? [])
    .filter(({ keeping }) => lines.some((line) => line.keeping === keeping))
    .flatMap(({ gifts = [], donation }) => [
      ...gifts.map((gift) => ({ gift })),
      ...(isFree(donation) ? [] : [{ donation }]),
    ]);

/** @param {import('./till.js').Item} item */
export const extraText = ({ gift, donation }) => `${gift ? o.gift : o.donation} ${exactMoney(gift ?? donation)}`;

/** @param {{ lines: Line[] }} props one reservation, or the dates of one subscription */
export function LineText({ lines }) {
  const [{ event, booking, seats = [], seriesDisplayName }] = lines;
  const [title, time] = booking?.subscription
    ? [subscriptionWords.title(seriesDisplayName), subscriptionWords.dates(lines.length)]
    : [event.displayName, when(event.startTime, event.timeZone)];
  const [deadline] = lines.flatMap((line) => line.booking?.counter?.payByTime ?? []).sort();
  return html`
    <span class="bill-line">
      <span><b>${seats.length} × <bdi>${title}</bdi></b> · ${exactMoney(totalOf(lines))}</span>
      <small>${[time, seatRanges(seats).join('; ')].filter(Boolean).join(' · ')}</small>
      <small>${payingOrderOf(lines) ? t.beingPaid : `${t.payBy} ${when(deadline, houseZone())}`}</small>
    </span>`;
}

/** @param {Line[]} lines */
export const payingOrderOf = (lines) => lines.map(({ booking }) => booking?.counter?.payingOrder).find(Boolean);
