/** Refunds that have failed at the payment provider: why, and sending them again. */

import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api, hasRole } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Problem } from '../staff/notice.js';
import { exactMoney } from './amounts.js';
import { b } from './booking-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

export const f = ownWords({
  en: {
    failed: 'A refund has failed',
    failedSum: (amount = '') => `Refunds of ${amount} have failed`,
    payOut: 'The box office or finance pays the buyer another way.',
    refusing: 'The payment provider refuses what Usher sends',
    refusingText: 'Usher keeps trying. Ask an operator to deal with the provider’s message:',
    canResend: 'Finance can send the refund again once the balance is topped up.',
    cannotResend: 'This refund cannot be sent again.',
    otherWay: 'Settle pays the buyer another way.',
    resend: 'Send again',
    resendAll: 'Send failed refunds again',
    resendText:
      'Top up your balance first. The money goes back the way it came. If a buyer has been paid outside Usher and the provider, record that first.',
    amount: 'To be refunded',
    resent: 'Sent to the payment provider again.',
    reasons: {
      lowBalance: 'Your balance at the payment provider was too low.',
      card: 'The card has expired, or is cancelled or blocked.',
      declined: 'The buyer’s bank has declined it.',
      disputed: 'The payment was disputed meanwhile.',
      tooLate: 'The payment is too old for a refund through the provider.',
      refused: 'The provider has refused it.',
      unknown: 'The provider gives no reason.',
    },
    other: (/** @type {string} */ code) => `The provider says: ${code}`,
    problems: {
      SETTLEMENT_NOT_PENDING: [
        'Nothing can be sent again',
        'It is under way already, or the provider cannot make it. Reload the page.',
      ],
    },
  },
  de: {
    failed: 'Eine Erstattung ist gescheitert',
    failedSum: (amount = '') => `Erstattungen über ${amount} sind gescheitert`,
    payOut: 'Kasse oder Buchhaltung zahlen auf anderem Weg aus.',
    refusing: 'Der Zahlungsdienst lehnt ab, was Usher sendet',
    refusingText:
      'Usher versucht es weiter. Bitten Sie die Administration, der Meldung des Zahlungsdienstes nachzugehen:',
    canResend: 'Die Buchhaltung kann erneut senden, sobald das Guthaben aufgefüllt ist.',
    cannotResend: 'Diese Erstattung lässt sich nicht erneut senden.',
    otherWay: 'Mit Abrechnen zahlen Sie auf anderem Weg aus.',
    resend: 'Erneut senden',
    resendAll: 'Gescheiterte Erstattungen erneut senden',
    resendText:
      'Füllen Sie zuerst Ihr Guthaben auf. Das Geld geht auf dem Weg der Zahlung zurück. Wurde jemand an Usher und dem Zahlungsdienst vorbei ausgezahlt, vermerken Sie das zuerst.',
    amount: 'Zu erstatten',
    resent: 'Erneut an den Zahlungsdienst gesendet.',
    reasons: {
      lowBalance: 'Ihr Guthaben beim Zahlungsdienst hat nicht gereicht.',
      card: 'Die Zahlungskarte ist abgelaufen, gekündigt oder gesperrt.',
      declined: 'Die Bank des Empfängers hat abgelehnt.',
      disputed: 'Die Zahlung wurde inzwischen angefochten.',
      tooLate: 'Die Zahlung ist zu alt für eine Erstattung über den Zahlungsdienst.',
      refused: 'Der Zahlungsdienst hat sie abgelehnt.',
      unknown: 'Der Zahlungsdienst nennt keinen Grund.',
    },
    other: (code = '') => `Der Zahlungsdienst meldet: ${code}`,
    problems: {
      SETTLEMENT_NOT_PENDING: [
        'Nichts lässt sich erneut senden',
        'Die Erstattung läuft schon, oder der Zahlungsdienst kann sie nicht ausführen. Laden Sie die Seite neu.',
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
  invalid_request_error: 'refused',
  unknown: 'unknown',
};

/** @param {string} code the provider's */
export function failureText(code) {
  const known = REASONS[code];
  return known ? f.reasons[known] : f.other(code);
}

/** Says why refunds have failed, and what comes next. @param {{ failureReasons?: string[], resendable?: boolean }} failure */
export const explainFailure = ({ failureReasons = [], resendable }) =>
  [...new Set(failureReasons.map(failureText)), resendable ? f.canResend : f.payOut].join(' ');

/**
 * @param {object} props
 * @param {Pick<BookingJson, 'name' | 'refunds'>} props.payer a booking or an order
 * @param {(() => void) | false} props.onWriteOff false for a part, whose order has the refund
 * @param {(notice: string) => void} props.onDone
 */
export function FailedRefund({ payer: { name, refunds }, onWriteOff, onDone }) {
  const {
    value: history,
    error,
    reload,
  } = useLoaded(() => api('report.ReportService', 'GetBookingHistory', { name }), [name, JSON.stringify(refunds)]);
  const { failureReasons = [], resendable } = history ?? {};
  const prospect = history && onWriteOff && (resendable ? f.canResend : f.cannotResend);
  return html`
    <${Note} title=${f.failed}>
      <p>${failureReasons.map(failureText).join(' ')} ${prospect} ${history && f.otherWay}</p>
      <${Problem} error=${error} retry=${reload} />
      ${
        hasRole('FINANCE') &&
        onWriteOff &&
        html`
        <div class="cluster">
          ${resendable && html`<${ResendButton} label=${f.resend} request=${{ booking: name }} amounts=${[resendable]} onDone=${onDone} />`}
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
