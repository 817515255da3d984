/** How many seats of an event are sold, reserved, held, blocked and free. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Figures } from '../staff/layout.js';

/** @import { SeatReportJson } from '@api/report/v1/report_service_pb.js' */

const t = ownWords({
  en: {
    sold: 'Sold',
    reserved: 'Reserved',
    held: 'Held',
    blocked: 'Blocked',
    free: 'Free',
    of: (n = '') => `of ${n} seats`,
    unpaid: 'to pay at the counter',
    inCheckout: 'being bought now',
  },
  de: {
    sold: 'Verkauft',
    reserved: 'Reserviert',
    held: 'Gehalten',
    blocked: 'Gesperrt',
    free: 'Frei',
    of: (n = '') => `von ${n} Plätzen`,
    unpaid: 'an der Kasse zu zahlen',
    inCheckout: 'gerade im Kauf',
  },
});

/** @param {string} [name] of the event */
export const getSeats = (name) => api('report.ReportService', 'GetSeatReport', { name });

/** @param {{ seats?: SeatReportJson }} props without `seats` while they load */
export function SeatFigures({ seats }) {
  /** @type {(key: 'sold' | 'reserved' | 'held' | 'blocked' | 'free', hint?: string) => object} */
  const figure = (key, hint) => ({ label: t[key], value: seats && number(seats[`${key}Count`] ?? 0), hint });
  const figures = [
    figure('sold', seats && t.of(number(seats.seatCount ?? 0))),
    figure('reserved', t.unpaid),
    figure('held', t.inCheckout),
    figure('blocked'),
    figure('free'),
  ];
  return html`<${Figures} figures=${figures} />`;
}
