/** What was paid after the backup from which the cluster was restored. Shows nothing if there is none. */

import { beginResale } from '../counter/till.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Badge, Card, Facts, Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table, usePaged } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { b } from './booking-words.js';
import { o } from './order-words.js';

/** @import { LostPaymentJson } from '@api/restore/v1/restore_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ payment: LostPaymentJson, way: 'sell' | 'refund' | 'done' }} Choice */

const RESTORE = 'restore.RestoreService';

const t = ownWords({
  en: {
    title: 'Lost payments',
    text: 'These buyers paid after the backup that was restored, and have no booking. Their seats are in the block “Lost payments”.',
    seats: 'Seats',
    noSeats: 'Vouchers, or seats unknown',
    taken: 'not free',
    amount: 'Amount left',
    unknown: 'Unknown',
    refund: 'Refund',
    refundText: 'The buyer gets no email, so please write to them. The seats stay blocked until you release them.',
    done: 'Done',
    sellText: 'Choose the seats or vouchers at the counter. This payment pays for them, and then leaves the list.',
    doneText: 'The house keeps this money, and it can pay no order. The statement does not show it.',
    refundedText: 'The buyer has got their money back. The seats stay blocked until you release them.',
  },
  de: {
    title: 'Verlorene Zahlungen',
    text: 'Diese Personen haben nach der wiederhergestellten Sicherung bezahlt und haben keine Buchung. Ihre Plätze sind unter „Lost payments“ gesperrt.',
    seats: 'Plätze',
    noSeats: 'Gutscheine oder unbekannte Plätze',
    taken: 'nicht frei',
    amount: 'Restbetrag',
    unknown: 'Unbekannt',
    refund: 'Erstatten',
    refundText:
      'Es wird keine E-Mail versandt; bitte schreiben Sie selbst. Die Plätze bleiben gesperrt, bis Sie sie freigeben.',
    done: 'Erledigt',
    sellText:
      'Wählen Sie an der Kasse die Plätze oder Gutscheine. Diese Zahlung bezahlt sie und verlässt dann die Liste.',
    doneText: 'Das Haus behält dieses Geld, und es kann keine Bestellung mehr bezahlen. Die Abrechnung zeigt es nicht.',
    refundedText: 'Das Geld ist erstattet. Die Plätze bleiben gesperrt, bis Sie sie freigeben.',
  },
});

/** @param {LostPaymentJson} payment */
export function seatsOf({ seats, unavailableSeats = [] }) {
  return (
    seats?.map((seat) => {
      const [, event, , id] = seat.split('/');
      return html`<p>${event} · ${id} ${unavailableSeats.includes(seat) && html`<${Badge} tone="bad">${t.taken}<//>`}</p>`;
    }) ?? t.noSeats
  );
}

export function LostPayments() {
  const [choice, choose] = useState(/** @type {Choice | undefined} */ (undefined));
  const lost = usePaged(async (pageToken) => {
    const { lostPayments, nextPageToken } = await api(RESTORE, 'ListLostPayments', { pageToken });
    return { rows: lostPayments, nextPageToken };
  }, []);
  if (!lost.rows?.length) return html`<${Problem} error=${lost.error} retry=${lost.reload} />`;
  const ways = /** @type {[Choice['way'], string][]} */ ([
    ...(hasRole('BOX_OFFICE') ? [['sell', o.sellAgain]] : []),
    ...(hasRole('FINANCE')
      ? [
          ['refund', t.refund],
          ['done', t.done],
        ]
      : []),
  ]);
  /** @type {Column<LostPaymentJson>[]} */
  const columns = [
    {
      title: b.number,
      cell: (each) =>
        html`<span class="booking-number">${each.number}</span><small>${when(each.createTime, houseZone())}</small>`,
    },
    { title: t.seats, cell: seatsOf },
    { title: t.amount, kind: 'number', isMinor: true, cell: (each) => exactMoney(each.amount) },
    {
      title: t.title,
      kind: 'actions',
      cell: (payment) =>
        ways.map(
          ([way, label]) => html`<button class="quiet" onClick=${() => choose({ payment, way })}>${label}…</button>`,
        ),
    },
  ];
  return html`
    <${Card} title=${t.title} text=${t.text}><${Table} label=${t.title} columns=${columns} ...${lost} /><//>
    ${choice && html`<${Resolve} ...${choice} onDone=${lost.reload} onClose=${() => choose(undefined)} />`}`;
}

/** @param {Choice & { onDone: () => Promise<void>, onClose: () => void }} props */
function Resolve({ payment: { name, number }, way, onDone, onClose }) {
  const state = useLoaded(() => api(RESTORE, 'GetLostPayment', { name }), [name]);
  const once = useRequestId();
  const amount = state.value?.amount;
  const isEmpty = Boolean(amount) && isFree(amount);
  const sendsMoney = way === 'refund' && !isEmpty;
  const sells = way === 'sell';
  const resolve = async () => {
    if (sells) return state.value && beginResale(state.value);
    if (sendsMoney) await once({ parent: name, amount }, (sent) => api('payment.PaymentService', 'CreateRefund', sent));
    await api(RESTORE, 'ResolveLostPayment', { name });
    await onDone();
  };
  /** @param {LostPaymentJson} now */
  const show = (now) => html`
    <${Facts} rows=${[
      [b.buyer, now.buyerEmail ?? t.unknown],
      [t.seats, seatsOf(now)],
      [t.amount, exactMoney(now.amount)],
    ]} />
    <p>${isEmpty ? t.refundedText : t[`${way}Text`]}</p>`;
  return html`
    <${Confirm} title=${number} label=${sells ? o.sellAgain : sendsMoney ? t.refund : t.done} disabled=${!amount || (sells && isEmpty)} action=${resolve} onClose=${onClose}>
      <${Loaded} state=${state}>${show}<//>
    <//>`;
}
