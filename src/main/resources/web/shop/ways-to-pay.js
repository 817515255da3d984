/** The choice between a card and the ways to pay that have a page of their own, and the way to that page. */
import { ownWords } from '../shared/own-words.js';
import { html, useLayoutEffect } from '../shared/preact.js';
import { wayName } from '../shared/way-names.js';
import { keepWayBack } from './way-back.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */

/** @typedef {{ id: string, paysFirst: boolean, currencies: string[], maxMinor?: number }} Way as in config.json */

export const wayWords = ownWords({
  en: {
    way: 'Way to pay',
    card: 'Card',
    next: (way = '') => `You confirm the payment with ${way} on the next page, and then come back here.`,
    paysFirst: 'We keep your order for 15 minutes while you pay. Money that arrives later goes back to you in full.',
    unfinished: (way = '') => `Your payment with ${way} is not finished`,
    goOn: (way = '') => `Continue to ${way}`,
    waiting: 'If you have paid already, please wait: this page continues by itself.',
  },
  de: {
    way: 'Zahlungsart',
    card: 'Kredit- oder Debitkarte',
    next: (way = '') => `Sie bestätigen die Zahlung mit ${way} auf der nächsten Seite und kommen dann hierher zurück.`,
    paysFirst:
      'Wir halten Ihre Bestellung 15 Minuten, während Sie bezahlen. Geld, das später eingeht, erhalten Sie ganz zurück.',
    unfinished: (way = '') => `Ihre Zahlung mit ${way} ist nicht abgeschlossen`,
    goOn: (way = '') => `Weiter zu ${way}`,
    waiting: 'Wenn Sie schon bezahlt haben, warten Sie bitte: Diese Seite geht von selbst weiter.',
  },
});

/** @type {(way: Way, total: HoldJson['total']) => boolean} */
export const takes = ({ currencies, maxMinor = Infinity }, { currencyCode = '', units = '0', nanos = 0 } = {}) =>
  (currencies.length === 0 || currencies.includes(currencyCode)) && Number(units) * 100 + nanos / 1e7 <= maxMinor;

/** @param {{ ways: Way[], selected: Way, isBusy: boolean, onSelect: (id: string) => void }} props */
export const WayChoice = ({ ways, selected, isBusy, onSelect }) => html`
  <fieldset class="ways-to-pay" disabled=${isBusy}>
    <legend class="unseen">${wayWords.way}</legend>
    ${ways.map(
      ({ id }) => html`
        <label key=${id} class="check">
          <input type="radio" name="way" checked=${id === selected.id} onChange=${() => onSelect(id)} />
          ${id === 'card' ? wayWords.card : wayName(id)}
        </label>`,
    )}
  </fieldset>`;

/** Set by the buyer's click. After Back or a reload the page stays, so that they can pay another way. */
let isLeaving = false;

export function leaveForNextPayment() {
  isLeaving = true;
}

/** @param {{ name?: string, wayToPay?: string, nextActionUri: string }} payment of a booking or an order */
export function WayOut({ name = '', wayToPay, nextActionUri }) {
  useLayoutEffect(() => {
    keepWayBack(name);
    if (isLeaving) location.assign(nextActionUri);
    isLeaving = false;
  }, [nextActionUri]);
  return html`
    <p>${wayWords.waiting}</p>
    <a class="button primary" href=${nextActionUri}>${wayWords.goOn(wayName(wayToPay))}</a>`;
}
