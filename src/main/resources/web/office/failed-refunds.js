/** Refunds that have failed at the payment provider: why, and sending them again. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { sum } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { exactMoney } from './amounts.js';
import { b } from './booking-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { HistoryEntryJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

export const f = ownWords({
  en: {
    failed: 'A refund has failed',
    failedText: 'Finance can send the refund again. Or pay the buyer another way, and finance records that.',
    resend: 'Send again',
    resendAll: 'Send failed refunds again',
    resendText:
      'The money goes back the way it came. If a buyer has been paid outside Usher and the provider, record that first.',
    amount: 'To be refunded',
    resent: 'Sent to the payment provider again.',
    reasons: {
      lowBalance: 'Your balance at the payment provider was too low. Top it up first.',
      card: 'The card has expired, or is cancelled or blocked.',
      declined: 'The buyer’s bank has declined it.',
      disputed: 'The payment was disputed meanwhile.',
      tooLate: 'The payment is too old for a refund through the provider.',
      unknown: 'The provider gives no reason.',
    },
    other: (/** @type {string} */ code) => `The provider says: ${code}`,
    problems: {
      SETTLEMENT_NOT_PENDING: [
        'Nothing can be sent again',
        'It is under way already, was begun at the provider, or the payment is too old.',
      ],
    },
  },
  de: {
    failed: 'Eine Erstattung ist gescheitert',
    failedText: 'Die Buchhaltung kann erneut senden. Oder Sie zahlen anders aus, und die Buchhaltung vermerkt das.',
    resend: 'Erneut senden',
    resendAll: 'Gescheiterte Erstattungen erneut senden',
    resendText:
      'Das Geld geht auf dem Weg der Zahlung zurück. Wurde jemand an Usher und dem Zahlungsdienst vorbei ausgezahlt, vermerken Sie das zuerst.',
    amount: 'Zu erstatten',
    resent: 'Erneut an den Zahlungsdienst gesendet.',
    reasons: {
      lowBalance: 'Ihr Guthaben beim Zahlungsdienst hat nicht gereicht. Füllen Sie es zuerst auf.',
      card: 'Die Zahlungskarte ist abgelaufen, gekündigt oder gesperrt.',
      declined: 'Die Bank des Empfängers hat abgelehnt.',
      disputed: 'Die Zahlung wurde inzwischen angefochten.',
      tooLate: 'Die Zahlung ist zu alt für eine Erstattung über den Zahlungsdienst.',
      unknown: 'Der Zahlungsdienst nennt keinen Grund.',
    },
    other: (code) => `Der Zahlungsdienst meldet: ${code}`,
    problems: {
      SETTLEMENT_NOT_PENDING: [
        'Nichts lässt sich erneut senden',
        'Die Erstattung läuft schon, wurde beim Zahlungsdienst begonnen, oder die Zahlung ist zu alt.',
      ],
    },
  },
});

/** @type {Record<string, keyof typeof f.reasons | undefined>} */
const REASONS = {
  insufficient_funds: 'lowBalance',
  balance_insufficient: 'lowBalance',
  expired_or_canceled_card: 'card',
  lost_or_stolen_card: 'card',
  declined: 'declined',
  charge_for_pending_refund_disputed: 'disputed',
  charge_not_refundable: 'tooLate',
  too_late: 'tooLate',
  unknown: 'unknown',
};

/** @param {string} code the provider's */
export function failureText(code) {
  const known = REASONS[code];
  return known ? f.reasons[known] : f.other(code);
}

/**
 * @param {object} props
 * @param {Pick<BookingJson, 'name' | 'refunds'>} props.payer a booking or an order
 * @param {HistoryEntryJson[]} [props.entries]
 * @param {(() => void) | false} props.onWriteOff false for a part, whose order has the refund
 * @param {(notice: string) => void} props.onDone
 */
export function FailedRefund({ payer: { name, refunds = [] }, entries = [], onWriteOff, onDone }) {
  const failed = refunds.filter(({ state }) => state === 'STATE_FAILED');
  const reason = entries.findLast(({ record }) => record?.type === 'refund_failed')?.record?.reason;
  const amounts = [sum(failed.map(({ amount }) => amount ?? {}))];
  return html`
    <${Note} title=${f.failed}>
      <p>${reason && failureText(reason)} ${f.failedText}</p>
      ${
        hasRole('FINANCE') &&
        onWriteOff &&
        html`
        <div class="cluster">
          ${failed.length > 0 && html`<${ResendButton} label=${f.resend} request=${{ booking: name }} amounts=${amounts} onDone=${onDone} />`}
          <button class="quiet" onClick=${onWriteOff}>${b.writeOff}</button>
        </div>`
      }
    <//>`;
}

/** @param {{ label: string, request: { booking?: string, all?: boolean }, amounts: Money[], onDone: (notice: string) => void }} props */
export function ResendButton({ label, request, amounts, onDone }) {
  const [isOpen, setOpen] = useState(false);
  const action = () => api('payment.PaymentService', 'ResendRefunds', request).then(() => onDone(f.resent));
  return html`
    <button class="quiet" onClick=${() => setOpen(true)}>${label}</button>
    ${
      isOpen &&
      html`<${Confirm} title=${label} label=${f.resend} text=${f.resendText} texts=${f.problems} action=${action}
        sums=${amounts.map((amount) => [f.amount, exactMoney(amount)])} onClose=${() => setOpen(false)} />`
    }`;
}
