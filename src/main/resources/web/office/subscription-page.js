/** One customer's subscription, in the office and at the counter. Its address names any of its bookings. */

import { UnlessUnanswered } from '../counter/frame.js';
import { PrintButton } from '../counter/print.js';
import { send } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { offers } from '../shared/booking-status.js';
import { bookingName, newRequestId } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { inArea, isAtCounter } from '../staff/area.js';
import { Confirm, useDialogs } from '../staff/dialog.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { when } from '../staff/words.js';
import { AgreedDates } from './agreed-dates.js';
import { exactMoney } from './amounts.js';
import { BalanceBar, StandingBadge } from './balance-parts.js';
import { isOrder, nameOf } from './booking-parts.js';
import { customerPath } from './customer-field.js';
import { c } from './customer-words.js';
import { newsOfSubscription } from './news.js';
import { o } from './order-words.js';
import { PurchaseMembers } from './purchase-members.js';
import { REPORTS } from './report-parts.js';
import { eventOf, subscriptionPath } from './subscription-rows.js';
import { t } from './subscription-words.js';
import { Verbs, WhichDialog } from './verbs.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Subscription_TicketJson, SubscriptionJson } from '@api/order/v1/series_service_pb.js' */
/** @import { PersonJson } from '@api/report/v1/report_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/**
 * `name` is that of a booking. `events` are the dates to come, or those that a change would give back.
 * `allEvents` also has the dates that are over, cancelled or changed.
 *
 * @typedef {{ name: string, subscription: SubscriptionJson, events: EventJson[], allEvents: EventJson[], buyer: PersonJson, buyerTelephone?: string }} Held
 */

/** Successors can form a ring if a move was taken back. */
const MAX_SUCCESSORS = 5;

/** A reservation that was paid online or settled late leads to the subscription that it has become. @type {(name: string, hops?: number) => Promise<Held>} */
export async function loadSubscription(name, hops = 0) {
  const [subscription, { booking, buyer = {}, buyerTelephone }] = await Promise.all([
    api(SERIES, 'GetSubscription', { name, allowEnded: true }),
    api(REPORTS, 'GetBookingHistory', { name }),
  ]);
  const isReplaced = subscription.state === 'STATE_ENDED' && booking?.status === 'STATUS_LAPSED';
  const successor = isReplaced
    ? (await api('booking.BookingService', 'GetBooking', { name })).counter?.takenAgainBy
    : booking?.counter?.successor;
  if (!subscription.bookings && successor && hops < MAX_SUCCESSORS) return loadSubscription(successor, hops + 1);
  const names = new Set(subscription.bookings?.map(eventOf) ?? subscription.reinstatedEvents);
  const others = subscription.dates?.flatMap(({ event, bookings = [] }) => [event, ...bookings.map(eventOf)]) ?? [];
  const allEvents = await Promise.all([...new Set([...names, ...others])].map(loadEvent));
  return { name, subscription, events: allEvents.slice(0, names.size), allEvents, buyer, buyerTelephone };
}

/** @type {(name?: string) => Promise<EventJson>} */
export const loadEvent = (name) => api('catalog.CatalogService', 'GetEvent', { name });

/** Counts the agreed dates to come, over however many nights a party has split. @param {SubscriptionJson} subscription */
const countToCome = ({ dates = [], bookings = [] }) =>
  dates.filter((date) => date.bookings?.some(({ name }) => bookings.some((each) => each.name === name))).length;

/** Says where a seat is agreed, if that is why it was refused. @param {{ error?: Partial<CallError> }} props */
export const AgreedElsewhere = ({ error }) =>
  error?.metadata?.subscription &&
  html`<${Note} title=${t.agreedElsewhere}><p>${t.agreedElsewhereText} <a href=${subscriptionPath(error.metadata.subscription)}>${t.showOther}</a></p><//>`;

export const problems = () => ({ ...counterWords.problems, ...t.problems });

/** Puts the date that a refusal is about before its title. @type {(events: EventJson[]) => (error: CallError) => never} */
export const namingDate = (events) => (error) => {
  const date = events.find(({ name }) => name === error.metadata?.part);
  throw date ? Object.assign(error, { subject: `${date.displayName}, ${when(date.startTime, date.timeZone)}` }) : error;
};

/** @param {{ tickets?: Subscription_TicketJson[] }} props */
export const Tickets = ({ tickets = [] }) =>
  tickets.map(
    ({ seat, category, kindDisplayName = w.fullPrice }) =>
      html`<p>${seat ? describeSeats([seat])[0] : category} · ${kindDisplayName}</p>`,
  );

/** @param {{ event: string, booking: string }} props */
export const SubscriptionPage = ({ event, booking }) =>
  html`<${UnlessUnanswered}><${LiveSubscription} key=${booking} name=${bookingName(event, booking)} /><//>`;

/** @param {{ name: string }} props */
function LiveSubscription({ name }) {
  const state = useLoaded(() => loadSubscription(name), []);
  return html`<${Loaded} state=${state}>${(/** @type {Held} */ shown) => html`<${Subscription} ...${shown} reload=${state.reload} />`}<//>`;
}

/** @param {Held & { reload: () => void }} props */
function Subscription({ reload, ...shown }) {
  const { name, subscription, allEvents, buyer } = shown;
  const { bookings = [], reserved, total, balance, purchases = [], state = '', unsure, tickets } = subscription;
  const { renewalBooking, notice, canGiveNotice } = subscription;
  const [first] = bookings;
  const mayChange = offers(subscription, 'ACTION_EXCHANGE');
  const mayDecline = offers(subscription, 'ACTION_TAKE_BACK');
  const [lapsed, ...lapsedWith] = subscription.lapsedBookings ?? [];
  const late = lapsed && { name: lapsed, status: 'STATUS_LAPSED', counter: { lapsedWith } };
  const booking = late ||
    first || { name, state: balance?.standing === 'STANDING_RESERVED' ? 'STATE_RESERVED' : undefined };
  const { arrival, open, dialog } = useDialogs({ ...shown, booking, purchases, isSubscription: !late }, reload, {
    news: newsOfSubscription(name, subscription),
    linked: { '#change': mayChange && ChangeDialog, '#decline': mayDecline && DeclineDialog },
  });
  const print = reserved ? { booking: first } : { all: subscription.bookingsToPrint };
  const isReplaced = arrival === '#changed' && first && mayChange && !reserved;
  const payingOrder = bookings.find(({ counter }) => counter?.payingOrder)?.counter?.payingOrder;
  // The balance of a subscription may cover several purchases, and does not say whether they have an invoice.
  const isInvoiced = balance?.standing === 'STANDING_TO_PAY' || bookings.some((each) => each.balance?.invoiced);
  const customer = html`<bdi>${nameOf(buyer)}</bdi>`;
  const dated = (subscription.dates ?? []).flatMap((date) => date.bookings ?? []).map((each) => each.name);
  const orders = purchases.filter(isOrder).map((order) => html`<p><a href=${inArea(order)}>${o.show}</a></p>`);
  return html`
    <${PageHeader} title=${t.title(subscription.displayName)} badge=${html`${!first && html`<${Badge}>${Reflect.get(t.states, state)}<//>`}<${StandingBadge} balance=${state === 'STATE_LAPSED' && !balance?.toSettle ? undefined : balance} />`}
      back=${isAtCounter() && { href: '/counter/bookings', text: counterWords.bookings }}>
      <${Verbs} of=${subscription} ...${{ open, isInvoiced }} change=${mayChange && (nightsOf(shown).length > 0 ? open(ChangeDialog) : seatsPath(name))} giveBack=${mayDecline && open(DeclineDialog)} giveBackLabel=${t.decline}
        more=${[canGiveNotice && [notice ? t.withdrawNotice : t.giveNotice, open(NoticeDialog)]]}
        print=${offers(subscription, 'ACTION_PRINT') && !isReplaced && html`<${PrintButton} ...${print} hasPaper=${false} />`} />
    <//>
    <div class="stack subscription-page">
      <${BalanceBar} balance=${balance} />
      ${payingOrder && html`<${Note} title=${counterWords.beingPaid}><a href=${inArea(payingOrder)}>${o.show}</a><//>`}
      ${renewalBooking && html`<${Note} title=${subscription.renewalOpen ? t.invited : t.renewed}><a href=${subscriptionPath(renewalBooking)}>${t.showRenewal}</a><//>`}
      ${notice && html`<${Note} title=${t.notice}><p>${t.noticeText}</p><//>`}
      ${unsure && html`<${Note} title=${t.unsure}><p>${t.unsureText}</p><//>`}
      ${isReplaced && html`<${Card} title=${t.printNew} text=${t.printNewText}><${PrintButton} ...${print} /><//>`}
      <${Card}>
        <${Facts} rows=${[
          [
            counterWords.customer,
            buyer.user && !buyer.erased ? html`<a href=${customerPath(buyer.user)}>${customer}</a>` : customer,
          ],
          [c.telephone, shown.buyerTelephone && html`<bdi>${shown.buyerTelephone}</bdi>`],
          [t.seats, tickets && html`<${Tickets} tickets=${tickets} />`],
          [t.sum, total && html`<b>${exactMoney(total)}</b> · ${t.dates(countToCome(subscription))}`],
          [o.order, orders.length > 0 && orders],
        ]} />
      <//>
      <${Card} title=${t.allDates} text=${!first && `${(!notice && Reflect.get(t.noDates, state)) || ''} ${late ? t.canSettle : mayChange && state !== 'STATE_SOLD' ? t.canReturn : ''}`.trim()}>
        ${subscription.dates && html`<${AgreedDates} dates=${subscription.dates} events=${allEvents} />`}
      <//>
      <${PurchaseMembers} balance=${balance} shown=${[...purchases.filter(isOrder), ...dated]} />
    </div>
    ${dialog}`;
}

/** @param {string} name of any of the subscription's bookings */
const seatsPath = (name) => `${subscriptionPath(name)}/change`;

/** Returns a link for each night to come, and for each cancelled one that can be made up for. @param {Held} held */
function nightsOf({ subscription: { bookings = [], dates = [] }, allEvents }) {
  const cancelled = dates.flatMap((date) => date.bookings ?? []).filter(({ canMakeUp }) => canMakeUp);
  return allEvents.flatMap(({ name, displayName, startTime, timeZone }) => {
    const booking = [...bookings, ...cancelled].find((each) => eventOf(each) === name);
    if (!booking) return [];
    const href = `/counter/${booking.name}/${booking.status === 'STATUS_RESERVED' ? 'change' : 'exchange'}`;
    const night = `${displayName} · ${when(startTime, timeZone)}`;
    return { href, text: 'canMakeUp' in booking ? t.makeUpFor(night) : night };
  });
}

/** @param {Held & { onClose: () => void }} props */
function ChangeDialog({ onClose, ...held }) {
  const links = [{ href: seatsPath(held.name), text: t.everyDate }, ...nightsOf(held)];
  return html`<${WhichDialog} title=${t.whatChanges} ...${{ links, onClose }} />`;
}

/** @param {Held & { onDone: (text: string) => void, onClose: () => void }} props */
function DeclineDialog({ name, subscription, events, buyer, onDone, onClose }) {
  const { displayName, etag, reserved, tickets, total, renewalOpen } = subscription;
  const action = async () => {
    await send('DeclineSubscription', { name, etag, allowEnded: true }).catch(namingDate(events));
    onDone(t.declined);
  };
  const ends = reserved ? t.endsReserved : t.endsSold;
  const head = html`<div><p><b><bdi>${nameOf(buyer)}</bdi></b> · <bdi>${displayName}</bdi>${total && ` · ${t.dates(countToCome(subscription))}`}</p><${Tickets} tickets=${tickets} /></div>`;
  return html`
    <${Confirm} isDanger title=${t.declineTitle} label=${t.decline} text="${total ? ends : t.endsOver} ${renewalOpen ? t.endsInvitation : t.undo}"
      sums=${total && [[reserved ? t.dropped : t.refund, exactMoney(total)]]} ...${{ head, action, onClose }} texts=${problems()} />`;
}

/** @param {Held & { onDone: (text: string) => void, onClose: () => void }} props */
function NoticeDialog({ name, subscription, buyer, onDone, onClose }) {
  const { displayName, etag, notice: withdraw, renewalOpen } = subscription;
  const [requestId] = useState(newRequestId);
  const action = async () => {
    await api(SERIES, 'GiveNotice', { name, etag, withdraw, requestId });
    onDone(withdraw ? t.noticeWithdrawn : t.noticeGiven);
  };
  const title = withdraw ? t.withdrawNotice : t.giveNotice;
  const text = withdraw ? t.withdrawText : `${t.noticeText} ${renewalOpen ? t.endsInvitation : ''}`;
  const head = html`<p><b><bdi>${nameOf(buyer)}</bdi></b> · <bdi>${displayName}</bdi></p>`;
  return html`<${Confirm} label=${title} ...${{ title, text, head, action, onClose }} texts=${{ ...problems(), NOT_RESERVED: t.problems.ETAG_MISMATCH }} />`;
}
