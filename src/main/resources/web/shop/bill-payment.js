/** The one page for all that a customer has reserved: its payment as one order, and what has become of the rest. */
import { Field } from '../shared/field.js';
import { bookingName } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Lazy } from '../shared/page-loader.js';
import { Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { callPublic, sendsMail } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { useLoaded } from '../shared/store.js';
import {
  dateAndTime,
  describeSeats,
  isFree,
  money,
  price,
  shortDate,
  translated,
  w,
  zonedClock,
} from '../shared/words.js';
import { useLinkToken } from './link-token.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Bill_ClosedJson, Bill_ReservationJson } from '@api/order/v1/order_service_pb.js' */

/** @typedef {Bill_ReservationJson & { name: string, event: EventJson }} Line */
/** @typedef {Omit<Bill_ClosedJson, 'event'> & { event: EventJson }} Closed */

const MAX_PARTS = 32;

const t = ownWords({
  en: {
    title: 'Your reservations',
    renew: 'Renew your subscription',
    renewText: 'We have kept your seats for the new season. To renew, pay for them here.',
    nothing: 'Nothing is left to pay here.',
    goTo: (email = '') => `Your tickets go to ${email}, and are shown here once you have paid.`,
    shownHere: 'Once you have paid, your tickets are shown here, and this link opens them again.',
    email: 'Email address (optional)',
    emailHint: 'We use it only for mails about these tickets.',
    mailedTo: (email = '') => `Your tickets were sent to ${email}.`,
    typed: (email = '') => `You gave the address ${email}. If it is wrong, please tell the box office.`,
    atCounter: 'The box office has your tickets.',
    outcomes: {
      OUTCOME_PAID: 'Paid.',
      OUTCOME_INVOICED: 'Please pay the invoice by bank transfer.',
      OUTCOME_LAPSED:
        'The reservation was not paid in time, and has lapsed. The box office can help you. If it reserves the seats again, only its new letter or email opens them.',
      OUTCOME_CANCELLED: 'Cancelled.',
      OUTCOME_MOVED: 'Moved to another date.',
    },
    payBy: (time = '') => `To pay by ${time}`,
    gift: 'Gift voucher',
    giftTerms: 'You can withdraw from a gift voucher within 14 days. The instructions and a form come with it.',
    donation: 'Donation',
    underWay: 'A payment for these seats is under way',
    rest: 'What you leave out stays reserved until its deadline.',
  },
  de: {
    title: 'Ihre Reservierungen',
    renew: 'Verlängern Sie Ihr Abonnement',
    renewText: 'Wir haben Ihre Plätze für die neue Spielzeit reserviert. Um zu verlängern, bezahlen Sie sie hier.',
    nothing: 'Hier ist nichts mehr zu zahlen.',
    goTo: (email = '') => `Ihre Karten gehen an ${email} und erscheinen nach der Zahlung auch hier.`,
    shownHere: 'Nach der Zahlung erscheinen Ihre Karten hier, und dieser Link öffnet sie wieder.',
    email: 'E-Mail-Adresse (freiwillig)',
    emailHint: 'Wir nutzen sie nur für E-Mails zu diesen Karten.',
    mailedTo: (email = '') => `Ihre Karten gingen an ${email}.`,
    typed: (email = '') =>
      `Sie haben die Adresse ${email} angegeben. Ist sie falsch, sagen Sie es bitte der Theaterkasse.`,
    atCounter: 'Ihre Karten erhalten Sie von der Theaterkasse.',
    outcomes: {
      OUTCOME_PAID: 'Bezahlt.',
      OUTCOME_INVOICED: 'Bitte überweisen Sie den Betrag der Rechnung.',
      OUTCOME_LAPSED:
        'Die Reservierung wurde nicht rechtzeitig bezahlt und ist verfallen. Die Theaterkasse hilft Ihnen weiter. Reserviert sie die Plätze erneut, öffnet sie nur der neue Brief oder die neue E-Mail.',
      OUTCOME_CANCELLED: 'Storniert.',
      OUTCOME_MOVED: 'Auf einen anderen Termin verlegt.',
    },
    payBy: (time = '') => `Zu zahlen bis ${time}`,
    gift: 'Geschenkgutschein',
    giftTerms:
      'Den Kauf eines Gutscheins können Sie binnen 14 Tagen widerrufen. Belehrung und Formular kommen mit ihm.',
    donation: 'Spende',
    underWay: 'Für diese Plätze läuft eine Zahlung',
    rest: 'Was Sie weglassen, bleibt bis zu seiner Frist reserviert.',
  },
});

/** The page of a mailed or printed link. @param {{ id: string, booking: string }} props */
export function BillPage({ id, booking }) {
  const link = useLinkToken();
  return html`<div class="narrow"><${Bill} key=${link} name="${bookingName(id, booking)}/bill" link=${link} /></div>`;
}

/**
 * Shows a payer the address that was typed in this tab. The payer has only a link, as has the owner of a mistyped
 * address, so the box office corrects it.
 *
 * @param {{ email: string }} props
 */
export const PayersAddress = ({ email }) => html`<p class="hint mail-facts">${t.typed(email)}</p>`;

/** @type {<Item>(items: Item[], keyOf: (item: Item) => unknown) => Item[][]} */
const grouped = (items, keyOf) =>
  [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key));

/** A subscription is one group. @param {string} name @param {string} link */
async function load(name, link) {
  const bill = await call('order.OrderService', 'GetBill', { name }, { link });
  const { reservations = [], closed = [], extras = [], maskedEmail } = bill;
  const eventOf = (name = '') =>
    callPublic('catalog.CatalogService', 'GetEvent', { name: name.split('/bookings/')[0] });
  const [lines, over, hasMail] = await Promise.all([
    Promise.all(
      reservations.map(async (each) => ({
        ...each,
        name: each.booking?.name ?? '',
        event: await eventOf(each.booking?.name),
      })),
    ),
    // An event may have been hidden since its reservation has ended.
    Promise.all(
      closed.map((each) =>
        eventOf(each.event).then(
          (event) => [{ ...each, event }],
          () => [],
        ),
      ),
    ),
    sendsMail(),
  ]);
  return {
    groups: grouped(lines, (line) => line.booking?.subscription ?? line),
    closed: grouped(over.flat(), (each) =>
      each.seriesDisplayName ? [each.seriesDisplayName, each.keeping, each.outcome, each.orderLink].join() : each,
    ),
    extras,
    mailedTo: hasMail ? maskedEmail : undefined,
    asksForEmail: hasMail && !maskedEmail,
  };
}

/** @param {Line[]} lines one reservation, or the dates of one subscription */
const totalOf = ([{ booking }]) =>
  (booking?.subscriptionBalance ?? booking?.balance)?.value ?? booking?.counter?.paymentDue ?? {};

/** @param {Line[]} lines */
const isLocked = (lines) => lines.some(({ booking }) => booking?.counter?.payingOrder);

/** One order has one currency, and only so many parts. @param {Line[][]} groups */
function together(groups) {
  /** @type {Line[][]} */
  const taken = [];
  for (const group of groups) {
    const fits = totalOf(group).currencyCode === totalOf(groups[0]).currencyCode;
    if (fits && taken.flat().length + group.length <= MAX_PARTS) taken.push(group);
  }
  return taken;
}

/** @param {{ name: string, link: string }} props the bill, and the token of its link */
function Bill({ name, link }) {
  const loaded = useLoaded(() => load(name, link), []);
  const refresh = async () => loaded.reload();
  const [email, setEmail] = useState('');
  const [leftOut, setLeftOut] = useState(/** @type {string[]} */ ([]));
  // A typed card stays while the bill is read again.
  const last = useRef(loaded.value);
  last.current = loaded.value ?? last.current;
  const hasEnded = Object(loaded.error).reason === 'LINK_INVALID';
  if (loaded.error)
    return html`<${Title}>${t.title}<//><${Refusal} error=${loaded.error} retry=${!hasEnded && loaded.reload} />${hasEnded && html`<${Lazy} module="booking-parts.js" component="FindTickets" />`}`;
  if (!last.current) return html`<${Waiting} lines=${4} />`;
  const { groups, closed, extras, mailedTo, asksForEmail } = last.current;
  const isRenewal = groups.some(([first]) => first.renewal);

  const chosen = together(groups.filter((group) => !isLocked(group) && !leftOut.includes(group[0].name)));
  const lines = chosen.flat();
  const offered = extras
    .filter(({ keeping }) => lines.some((line) => line.keeping === keeping))
    .flatMap(({ gifts = [], donation }) => [
      ...gifts.map((amount) => ({ label: t.gift, amount })),
      { label: t.donation, amount: donation ?? {} },
    ])
    .filter(({ amount }) => !isFree(amount));
  const keptExtras = offered.length > 0 && !leftOut.includes('extras');
  /** @type {(key: string, isOn: boolean, isOff?: boolean) => unknown} */
  const box = (key, isOn, isOff) => html`
    <input type="checkbox" checked=${isOn} disabled=${isOff}
      onChange=${() => setLeftOut(isOn ? [...leftOut, key] : leftOut.filter((each) => each !== key))} />`;
  const holds = lines.map(({ booking }) => ({ total: booking?.counter?.paymentDue }));
  const events = [...new Map(lines.map(({ event }) => [event.name, event])).values()];
  const more = { holds: [], reservations: lines.map((line) => line.name), keptExtras };
  const list = (isSent = false) =>
    groups.length === 0
      ? html`<p>${t.nothing}</p>`
      : html`
      ${isRenewal && html`<p>${t.renewText}</p>`}
      <section class="order">
        ${groups.map((group) => html`<${Group} key=${group[0].name} group=${group} box=${groups.length > 1 && box(group[0].name, chosen.includes(group), isSent || isLocked(group))} />`)}
        ${offered.length > 0 && html`<label class="check">${box('extras', keptExtras, isSent)} ${offered.map(({ label, amount }) => `${label} ${money(amount)}`).join(', ')}</label>`}
        ${chosen.length < groups.length && html`<p class="hint">${t.rest}</p>`}
        <p class="hint">${mailedTo ? t.goTo(mailedTo) : t.shownHere}</p>
      ${
        asksForEmail &&
        html`<${Field} name="email" type="email" label=${t.email} hint=${t.emailHint} required=${false} autocomplete="email"
          disabled=${isSent} value=${email} onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => setEmail(target.value)} />`
      }
      </section>`;
  const giftTerms = keptExtras && offered.some(({ label }) => label === t.gift) ? `\n${t.giftTerms}` : '';
  const form = lines.length > 0 ? { holds, events, more, giftTerms } : undefined;
  const bill = { name, link, email: (asksForEmail && email.trim()) || undefined };
  return html`
    <${Title}>${isRenewal ? t.renew : t.title}<//>
    <${Lazy} module="bill-checkout.js" component="BillCheckout" props=${{ bill, refresh, form, list }} />
    ${closed.length > 0 && html`<section class="order">${closed.map((group) => html`<${Outcome} group=${group} mailedTo=${mailedTo} />`)}</section>`}`;
}

/** @param {{ event: EventJson, seriesDisplayName?: string }} line */
function dateOf({ event: { displayName, startTime = '', timeZone, venueDisplayName }, seriesDisplayName }) {
  const time = seriesDisplayName
    ? `${translated(displayName)}, ${shortDate(startTime, timeZone)}, ${zonedClock(startTime, timeZone)}`
    : dateAndTime(startTime, timeZone);
  return `${time} · ${translated(venueDisplayName)}`;
}

/** @param {{ group: Closed[], mailedTo?: string }} props reservations that are no longer open */
function Outcome({ group, mailedTo }) {
  const [{ event, seriesDisplayName, outcome = '', orderLink }] = group;
  const hasTickets = outcome === 'OUTCOME_PAID' || outcome === 'OUTCOME_INVOICED';
  const where = hasTickets && !orderLink && (mailedTo ? t.mailedTo(mailedTo) : t.atCounter);
  return html`
    <div class="basket-part">
      <h2><bdi>${translated(seriesDisplayName || event.displayName)}</bdi></h2>
      <ul class="facts">${group.map((each) => html`<li>${dateOf(each)}</li>`)}</ul>
      <p>${Reflect.get(t.outcomes, outcome)} ${where}</p>
      ${orderLink && html`<a class="button primary" href=${orderLink}>${w.seeTickets}</a>`}
      ${where && mailedTo && html`<${Lazy} module="booking-parts.js" component="FindTickets" />`}
    </div>`;
}

/** @param {{ group: Line[], box: unknown }} props */
function Group({ group, box }) {
  const [{ event, seriesDisplayName, booking: { lines = [] } = {} }] = group;
  const seats = group.map((line) => describeSeats(line.seats ?? []).join('; '));
  const isSame = new Set(seats).size === 1;
  const [payBy = ''] = group.map(({ booking }) => booking?.counter?.payByTime).sort();
  const tickets = lines.flatMap(({ returned, sold = {} }) => (returned ? [] : sold));
  const kinds = [...new Set(tickets.map(({ kindDisplayName }) => kindDisplayName))].map(
    (kind) =>
      `${tickets.filter(({ kindDisplayName }) => kindDisplayName === kind).length} × ${kind ? translated(kind) : w.fullPrice}`,
  );
  const title = html`<bdi>${translated(seriesDisplayName || event.displayName)}</bdi>`;
  const orderLink = group
    .map((line) => line.orderLink ?? tabStorage.getItem(`usher.payment.${line.booking?.counter?.payingOrder}`))
    .find(Boolean);
  return html`
    <div class="basket-part">
      <h2>${box ? html`<label class="check">${box} ${title}</label>` : title}</h2>
      <ul class="facts">${group.map((line, i) => html`<li>${dateOf(line)}${!isSame && ` · ${seats[i]}`}</li>`)}</ul>
      <ul class="kinds"><li>
        <span>${kinds.join(', ')}</span><span>${price(totalOf(group))}</span>
        ${isSame && html`<small>${seats[0]}</small>`}
        ${tickets.some(({ needsProof }) => needsProof) && html`<small>${w.bringProof}</small>`}
        <small>${t.payBy(dateAndTime(payBy, event.timeZone))}</small>
      </li></ul>
      ${isLocked(group) && html`<${Note} title=${t.underWay}>${orderLink && html`<a href=${orderLink}>${w.seePayment}</a>`}<//>`}
    </div>`;
}
