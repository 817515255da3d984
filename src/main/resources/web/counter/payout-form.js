/** The fields with which a return or an exchange pays out at once, so that the buyer gets one mail about both. */

import { exactMoney } from '../office/amounts.js';
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Switch } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { mostTakenBy, useEntry, useMoney, waysOfRoles } from './money-form.js';
import { t } from './words.js';

/** @import { PayoutJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

const p = ownWords({
  en: {
    title: (amount = '') => `Pay out ${amount}`,
    later: 'Not now',
    laterText: 'The money stays owed until somebody settles it.',
    andPay: (verb = '', amount = '') => `${verb} and pay out ${amount}`,
    paid: (amount = '') => `Paid out: ${amount}.`,
    notPaid: 'No payout was recorded, since the balance or the shift has changed. Use Settle.',
  },
  de: {
    title: (amount = '') => `${amount} auszahlen`,
    later: 'Nicht jetzt',
    laterText: 'Der Betrag bleibt offen, bis jemand ihn abrechnet.',
    andPay: (verb = '', amount = '') => `${verb} und ${amount} auszahlen`,
    paid: (amount = '') => `Ausgezahlt: ${amount}.`,
    notPaid: 'Es wurde keine Auszahlung gebucht, weil sich Saldo oder Schicht geändert haben. Nutzen Sie Abrechnen.',
  },
});

/**
 * Returns the choice of a way, its fields, and the `payout` of the request. Put `opening` beside the dialog.
 *
 * @param {Money | undefined} payable as the preview has it
 * @param {(string | undefined)[]} payers the bookings or orders that were paid. An open till begins with the way that took the most.
 * @param {Money} [shown] a sum that the dialog has said already
 */
export function usePayout(payable, payers, shown) {
  const names = payable ? [...new Set(payers.filter(Boolean))] : [];
  const paid = useLoaded(
    () => Promise.all(names.map((name) => api('report.ReportService', 'GetBookingHistory', { name }))),
    [names.join()],
  );
  const payments = (paid.value ?? []).flatMap(({ booking }) => booking?.counter?.payments ?? []);
  const entry = useEntry([...waysOfRoles(), 'later'], 'later');
  const isReady = entry.isReady && Boolean(paid.value ?? paid.error);
  const atTill = entry.ways.find((way) => way === mostTakenBy(payments));
  const way = (payable && (entry.values.way ?? (entry.shift && atTill))) || 'later';
  const money = useMoney({ ...entry, way }, payable, { isPayout: true });
  const { tender, bankTransfer } = money.request;
  /** @type {PayoutJson | undefined} */
  const payout =
    way === 'later'
      ? undefined
      : {
          method: tender ? (way === 'cash' ? 'METHOD_CASH' : 'METHOD_TERMINAL') : 'METHOD_BANK_TRANSFER',
          amount: payable,
          shift: tender?.shift,
          reference: tender?.slipNumber ?? bankTransfer?.reference,
          cashPart: tender?.cashPart,
        };
  const title = shown && nanos(shown) === nanos(payable) ? t.payOut : p.title(exactMoney(payable));
  const hint = way === 'later' ? p.laterText : way === 'transfer' && t.sentBack;
  const options = entry.ways.map((each) => [each, each === 'later' ? p.later : t.ways[each]]);
  const isShown = payable && isReady;
  const usual = isShown && html`${money.usual}${hint && html`<p class="hint">${hint}</p>`}`;
  const rare = isShown ? money.rare : [];
  return {
    payout,
    opening: money.opening,
    isReady,
    isWrong: Boolean(payable) && (!isReady || money.isWrong),
    /** @param {string} verb */
    label: (verb) => (payout ? p.andPay(verb, exactMoney(payable)) : verb),
    choice:
      isShown &&
      html`
        <div class="cluster payout">
          <b aria-hidden="true">${title}</b>
          <${Switch} label=${title} options=${options} ...${entry.field('way')} value=${way} />
        </div>`,
    usual,
    rare,
    fields: html`${usual}<${Folded} parts=${rare} />`,
  };
}

/** Says what became of the payout that a call has asked for. @param {Money | undefined} paidOut */
export const payoutOutcome = (paidOut) => (paidOut ? p.paid(exactMoney(paidOut)) : p.notPaid);
