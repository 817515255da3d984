/** What the page of a booking or order says about its mail, and "Wrong address?" for the guest who has bought it. */

import { useAction } from '../shared/action.js';
import { isValid } from '../shared/booking-status.js';
import { newRequestId } from '../shared/ids.js';
import { Lazy } from '../shared/page-loader.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { CallError, call, serverNow } from '../shared/rpc.js';
import { loadUser, user } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { useLoaded, useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { useHasMail } from './booking-parts.js';
import { EmailTypo } from './email-typo.js';
import { t } from './ticket-words.js';

/** @import { UserJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { BookingSource } from './booking-source.js' */

const BOOKINGS = 'booking.BookingService';

/** The page of an older booking does not say that it is mailed: mail may have been off then. */
const MAIL_NEWS_MS = 3_600_000;

const focus = (/** @type {HTMLElement | null} */ element) => element?.focus();

/** Only its site gives a site's buyer another address. @param {UserJson | null} reader */
const mayCorrect = (reader) => Boolean(reader?.guest && !reader.site);

/** @param {string} [order] */
const payersAddress = (order) => {
  const email = tabStorage.getItem(`usher.payer.${order}`);
  return email && html`<${Lazy} module="bill-payment.js" component="PayersAddress" props=${{ email }} />`;
};

/** @param {{ booking: BookingJson, source: BookingSource, isLive: boolean }} props */
export function MailFacts({ booking, source, isLive }) {
  const { name, mailProblem, createTime = '', user: buyer } = booking;
  const reader = /** @type {UserJson | null} */ (useStore(user));
  const hasMail = useHasMail();
  const isBuyer = hasMail && isLive && Boolean(reader) && reader?.name === buyer;
  // Only the session learns the address, and the page may be reading by the link.
  const { value: stored } = useLoaded(
    async () => (isBuyer ? (await call(BOOKINGS, 'GetBooking', { name, includeEmail: true })).email : ''),
    [isBuyer],
  );
  const [corrected, setCorrected] = useState('');
  const email = isBuyer ? corrected || stored : '';
  const isConfirmed = isValid(booking);
  // Mails about the money of an order go to the order's address, which takes the booking along.
  const withOrder = {
    name: booking.order ?? '',
    replaceLink: async () => source.replaceLink((await call(BOOKINGS, 'GetBooking', { name })).link ?? ''),
  };
  const correction =
    email &&
    isConfirmed &&
    mayCorrect(reader) &&
    html`<${WrongAddress} email=${email} source=${booking.soleOrder ? withOrder : source} onDone=${setCorrected} />`;
  if (mailProblem?.failed) {
    const advice = correction ? t.mailFailedOwn : t.mailFailedText;
    return html`<${Note} title=${t.mailFailed}>${email && html`<p>${email}</p>`}<p>${advice}</p><//>${correction}`;
  }
  const isNews = isConfirmed && (corrected || serverNow() - Date.parse(createTime) < MAIL_NEWS_MS);
  const where = isNews ? t.mailedTo : t.mailGoesTo;
  return html`
    <p class="hint mail-facts">${email && (isNews || correction) && where(email)} ${mailProblem && t.mailLate}</p>
    ${correction || payersAddress(booking.order)}`;
}

/** @typedef {Pick<BookingSource, 'name' | 'replaceLink'>} Mailed */

/** @param {{ order: OrderJson, source: Mailed }} props */
export function OrderMailFacts({ order: { name, user: buyer }, source }) {
  const reader = /** @type {UserJson | null} */ (useStore(user));
  const isBuyer = useHasMail() && Boolean(reader) && reader?.name === buyer;
  const { value: stored } = useLoaded(
    async () => (isBuyer ? (await call('order.OrderService', 'GetOrder', { name })).email : ''),
    [isBuyer],
  );
  const [corrected, setCorrected] = useState('');
  const email = isBuyer && (corrected || stored);
  if (!email) return payersAddress(name);
  const words = t.orderMail;
  return html`
    <p class="hint mail-facts">${words.mailedTo(email)}</p>
    ${mayCorrect(reader) && html`<${WrongAddress} email=${email} source=${source} words=${words} onDone=${setCorrected} />`}`;
}

/**
 * @param {object} props
 * @param {string} props.email
 * @param {Mailed} props.source
 * @param {typeof t.orderMail} [props.words]
 * @param {(email: string) => void} props.onDone
 */
function WrongAddress({ email, source, words = t, onDone }) {
  const [order, setOrder] = useState(/** @type {{ email: string, requestId: string } | undefined} */ (undefined));
  const [wasOpen, setWasOpen] = useState(false);
  const type = (/** @type {string} */ text) => setOrder({ email: text, requestId: newRequestId() });
  const close = () => {
    setOrder(undefined);
    setWasOpen(true);
  };
  const send = useAction(async () => {
    const booking = await call(BOOKINGS, 'RedirectBooking', {
      name: source.name,
      ...order,
    });
    const right = booking.email ?? '';
    await source.replaceLink(booking.link ?? '');
    onDone(right);
    close();
    announce(words.mailedTo(right));
    // The next checkout begins with the guest's last address.
    await loadUser();
  });
  if (!order) {
    return html`<p><button class="link" ref=${wasOpen ? focus : undefined} onClick=${() => type(email)}>${t.wrongAddress}</button></p>`;
  }
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    send.run();
  };
  const isTooOften = send.error instanceof CallError && send.error.reason === 'TRANSFER_LIMIT';
  return html`
    <form class="note wrong-address" data-tone="question" onSubmit=${submit}>
      <label class="field">
        ${w.email}
        <input name="email" required inputmode="email" autocomplete="email" autocapitalize="none" spellcheck=${false}
          value=${order.email} ref=${focus}
          onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => type(target.value)} />
      </label>
      <${EmailTypo} email=${order.email} onChange=${type} />
      <p>${words.wrongAddressText}</p>
      ${isTooOften ? html`<${Note} title=${t.correctedTooOften} />` : send.error && html`<${Refusal} error=${send.error} />`}
      <p class="actions">
        <button class="quiet" disabled=${send.isBusy}>${words.mailAgain}</button>
        <button type="button" class="link" onClick=${close}>${t.keepAddress}</button>
      </p>
    </form>`;
}
