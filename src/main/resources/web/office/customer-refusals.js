/** What a buyer has tried to buy in vain. It is read on request, since each read asks the payment provider. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { wayName } from '../shared/way-names.js';
import { api } from '../staff/api.js';
import { Card, Loaded } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { EventName, seatsText } from './booking-parts.js';
import { CUSTOMERS } from './customer-field.js';
import { loadHall } from './hall-places.js';
import { SCAN } from './report-parts.js';

/** @import { ListRefusalsRequestJson, ListRefusalsResponseJson, RefusedPurchase_ShowJson, RefusedPurchaseJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const NUMBER = /^#?[0-9a-tv-z]{4}[ -]?[0-9a-tv-z]{4}$/i;

const t = ownWords({
  en: {
    title: 'Refused purchases',
    text: 'Why a purchase did not go through, and whether money moved.',
    show: 'Show',
    again: 'Refresh',
    none: 'No refusal is known. Seats that could not be chosen leave no trace, and a declined card shows after a minute.',
    incomplete: 'Older refusals are left out.',
    noProvider: 'The payment provider did not answer, so declined cards may be missing.',
    purchase: 'Purchase',
    outcome: 'What happened',
    unfinished: (/** @type {string} */ time) => `The payment is not finished. The buyer can still pay until ${time}`,
    voucher: (/** @type {string} */ amount) => `${amount} from vouchers: not used`,
    unknownCard: 'The payment provider no longer knew the saved card',
    notCompleted: (/** @type {string} */ way) => `The payment with ${way} was not completed in time, or failed`,
    reasons: {
      HOLD_EXPIRED: 'The time to pay ran out, or the buyer gave the seats back',
      SEAT_UNAVAILABLE: 'Somebody else had the seats first',
      PAYMENT_DECLINED: 'The bank declined the card',
      PAYMENT_REJECTED: 'The payment provider refused the payment. It is not the buyer’s fault',
      PAYMENT_CANCELLED: 'The payment was cancelled before it was finished',
      PAYMENT_TIMED_OUT: 'The payment was not finished in time',
      BOOKING_FENCED: 'The purchase broke off on our side',
      PRICE_CHANGED: 'The price had changed',
      EVENT_MOVED: 'The performance had moved',
      EVENT_CANCELLED: 'The performance was cancelled',
    },
    declines: {
      insufficient_funds: 'There was not enough money on it.',
      expired_card: 'It has expired.',
      incorrect_cvc: 'The security code was wrong.',
      authentication_required: 'The buyer did not confirm the payment with the bank.',
      payment_intent_authentication_failure: 'The buyer did not confirm the payment with the bank.',
      generic_decline: 'The bank gives no reason.',
    },
    charges: {
      CHARGE_NONE: 'Not charged',
      CHARGE_RELEASING: 'Not charged. The bank may still show it as reserved.',
      CHARGE_RELEASED: 'Not charged. What the bank had reserved is released.',
      CHARGE_REFUND_DUE: 'Paid after the purchase had ended. The refund is under way.',
      CHARGE_REFUNDED: 'Paid after the purchase had ended, and refunded',
      CHARGE_UNFINISHED: 'Not charged yet',
      CHARGE_AT_SITE: 'Paid at your own site, which has to give it back',
    },
  },
  de: {
    title: 'Abgelehnte Käufe',
    text: 'Warum ein Kauf nicht zustande kam, und ob Geld geflossen ist.',
    show: 'Anzeigen',
    again: 'Aktualisieren',
    none: 'Es ist keine Ablehnung bekannt. Plätze, die nicht gewählt werden konnten, hinterlassen keine Spur, und eine abgelehnte Karte erscheint nach einer Minute.',
    incomplete: 'Ältere Ablehnungen fehlen.',
    noProvider: 'Der Zahlungsanbieter hat nicht geantwortet. Abgelehnte Zahlungskarten können fehlen.',
    purchase: 'Kauf',
    outcome: 'Was geschah',
    unfinished: (time) => `Die Zahlung ist nicht abgeschlossen. Sie ist noch bis ${time} möglich`,
    voucher: (amount) => `${amount} aus Gutscheinen: nicht verbraucht`,
    unknownCard: 'Der Zahlungsanbieter kannte die gespeicherte Karte nicht mehr',
    notCompleted: (way) => `Die Zahlung mit ${way} kam nicht rechtzeitig, oder schlug fehl`,
    reasons: {
      HOLD_EXPIRED: 'Die Zeit zum Bezahlen lief ab, oder die Plätze wurden freigegeben',
      SEAT_UNAVAILABLE: 'Jemand anderes hatte die Plätze zuerst',
      PAYMENT_DECLINED: 'Die Bank hat die Karte abgelehnt',
      PAYMENT_REJECTED: 'Der Zahlungsanbieter hat die Zahlung abgelehnt. Es lag nicht an der Person',
      PAYMENT_CANCELLED: 'Die Zahlung wurde vor ihrem Abschluss abgebrochen',
      PAYMENT_TIMED_OUT: 'Die Zahlung wurde nicht rechtzeitig abgeschlossen',
      BOOKING_FENCED: 'Der Kauf brach auf unserer Seite ab',
      PRICE_CHANGED: 'Der Preis hatte sich geändert',
      EVENT_MOVED: 'Die Vorstellung war verlegt worden',
      EVENT_CANCELLED: 'Die Vorstellung wurde abgesagt',
    },
    declines: {
      insufficient_funds: 'Das Guthaben reichte nicht.',
      expired_card: 'Sie ist abgelaufen.',
      incorrect_cvc: 'Die Prüfziffer war falsch.',
      authentication_required: 'Die Zahlung wurde bei der Bank nicht bestätigt.',
      payment_intent_authentication_failure: 'Die Zahlung wurde bei der Bank nicht bestätigt.',
      generic_decline: 'Die Bank nennt keinen Grund.',
    },
    charges: {
      CHARGE_NONE: 'Nicht belastet',
      CHARGE_RELEASING: 'Nicht belastet. Die Bank kann den Betrag noch als vorgemerkt zeigen.',
      CHARGE_RELEASED: 'Nicht belastet. Was die Bank vorgemerkt hatte, ist freigegeben.',
      CHARGE_REFUND_DUE: 'Erst nach dem Ende des Kaufs bezahlt. Die Erstattung ist unterwegs.',
      CHARGE_REFUNDED: 'Erst nach dem Ende des Kaufs bezahlt, und erstattet',
      CHARGE_UNFINISHED: 'Noch nicht belastet',
      CHARGE_AT_SITE: 'Bei der eigenen Website bezahlt, die den Betrag zurückgeben muss',
    },
  },
});

/** A reason without words here gets the server's message, which is English. @param {RefusedPurchaseJson} row */
function why({ expireTime, refusal: { reason = '', message, metadata = {} } = {} }) {
  const { wayToPay, declineCode = '', code = '' } = metadata;
  if (expireTime) return t.unfinished(when(expireTime, houseZone()));
  if (wayToPay) return t.notCompleted(wayName(wayToPay));
  // The provider has failed, and no bank was asked.
  if (declineCode.startsWith('attempt_')) return t.reasons.BOOKING_FENCED;
  if (declineCode === 'resource_missing') return t.unknownCard;
  const title = Reflect.get(t.reasons, reason);
  const detail = Reflect.get(t.declines, declineCode) ?? (declineCode || code);
  return title ? html`${title}${detail && html`<small>${detail}</small>`}` : html`<span lang="en">${message}</span>`;
}

/** A hold has no payment, so it has no line. @type {(row: RefusedPurchaseJson) => string[]} */
function moneyLines({ total, charge, voucherAmount }) {
  if (!charge) return [];
  const paid = [total && exactMoney(total), Reflect.get(t.charges, charge)].filter(Boolean).join(': ');
  return voucherAmount ? [paid, t.voucher(exactMoney(voucherAmount))] : [paid];
}

/** @typedef {Map<string | undefined, Map<string | undefined, object> | undefined>} Halls the seats of each event */

/** @type {(buyer: ListRefusalsRequestJson) => Promise<ListRefusalsResponseJson & { halls: Halls }>} */
async function load(buyer) {
  /** @type {ListRefusalsResponseJson} */
  const found = await api(CUSTOMERS, 'ListRefusals', buyer, SCAN);
  const shows = (found.refusals ?? []).flatMap((row) => row.shows ?? []).filter(({ seats }) => seats);
  /** @type {Halls} */
  const halls = new Map();
  // Without its hall, a seat is named by its id.
  for (const event of new Set(shows.map((show) => show.event?.name ?? ''))) {
    halls.set(event, (await loadHall(event).catch(() => undefined))?.places);
  }
  return { ...found, halls };
}

/** @param {ListRefusalsResponseJson & { halls: Halls }} props */
function Rows({ refusals = [], incomplete, providerUnavailable, halls }) {
  /** @param {RefusedPurchase_ShowJson} show */
  const tickets = ({ event, seats = [] }) => html`
    <div><${EventName} event=${event} /><small>${seatsText({ places: halls.get(event?.name) }, seats).join('; ')}</small></div>`;
  /** @type {Column<RefusedPurchaseJson>[]} */
  const columns = [
    {
      title: t.purchase,
      cell: ({ refuseTime, number, shows = [] }) =>
        html`${shows.map(tickets)}<small>${[when(refuseTime, houseZone()), number].filter(Boolean).join(' · ')}</small>`,
    },
    {
      title: t.outcome,
      cell: (row) => html`${why(row)}${moneyLines(row).map((line) => html`<small>${line}</small>`)}`,
    },
  ];
  return html`
    ${providerUnavailable && html`<${Note} title=${t.noProvider} />`}
    ${refusals.length > 0 ? html`<${Table} label=${t.title} rows=${refusals} columns=${columns} />` : html`<p class="hint">${t.none}</p>`}
    ${incomplete && html`<p class="hint">${t.incomplete}</p>`}`;
}

/** @param {{ name: string }} props the customer */
export function Refusals({ name }) {
  const [reads, setReads] = useState(0);
  const state = useLoaded(async () => (reads > 0 ? load({ parent: name }) : undefined), [name, reads]);
  const button = html`<button class="quiet" name="refusals" onClick=${() => setReads(reads + 1)}>${reads > 0 ? t.again : t.show}</button>`;
  return html`
    <${Card} title=${t.title} text=${t.text} actions=${button}>
      ${reads > 0 && html`<${Loaded} state=${state}>${(/** @type {object} */ found) => html`<${Rows} ...${found} />`}<//>`}
    <//>`;
}

/**
 * Shows the buyer's refusals if a query that has found nothing else is the number of one.
 *
 * @param {{ query: string, otherwise: import('../staff/layout.js').Content }} props
 */
export function RefusalsByNumber({ query, otherwise }) {
  const isNumber = NUMBER.test(query);
  const state = useLoaded(async () => (isNumber ? load({ number: query }) : undefined), [query]);
  /** @param {{ refusals?: unknown }} found */
  const show = (found) =>
    found.refusals ? html`<${Card} title=${t.title} text=${t.text}><${Rows} ...${found} /><//>` : otherwise;
  return isNumber ? html`<${Loaded} state=${state}>${show}<//>` : otherwise;
}
