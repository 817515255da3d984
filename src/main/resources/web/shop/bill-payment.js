/** What the box office has reserved for a customer, and its payment as one order. */
import { bookingName } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Lazy } from '../shared/page-loader.js';
import { Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { tabStorage } from '../shared/storage.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, describeSeats, isFree, money, price, shortDate, sum, translated, w } from '../shared/words.js';
import { useLinkToken } from './link-token.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Bill_ReservationJson } from '@api/order/v1/order_service_pb.js' */

/** @typedef {Bill_ReservationJson & { name: string, event: EventJson }} Line */

const MAX_PARTS = 32;

const t = ownWords({
  en: {
    title: 'Your reservations',
    nothing:
      'Nothing is left to pay here. If you have paid, your tickets have come by email. Otherwise please ask the box office.',
    payBy: (time = '') => `To pay by ${time}`,
    gift: 'Gift voucher',
    giftTerms: 'You can withdraw from a gift voucher within 14 days. The instructions and a form come with it.',
    donation: 'Donation',
    underWay: 'A payment for these seats is under way',
    rest: 'What you leave out stays reserved until its deadline.',
  },
  de: {
    title: 'Ihre Reservierungen',
    nothing:
      'Hier ist nichts mehr zu zahlen. Wenn Sie bezahlt haben, sind Ihre Karten per E-Mail gekommen. Fragen Sie sonst bitte an der Theaterkasse.',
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
  return html`<div class="narrow"><${Title}>${t.title}<//><${BillPayment} key=${link} booking=${bookingName(id, booking)} link=${link} /></div>`;
}

/** @type {(name: string, link: string) => Promise<{ groups: Line[][], extras: import('@api/order/v1/order_service_pb.js').Bill_ExtrasJson[] }>} a subscription is one group */
async function load(name, link) {
  const { reservations = [], extras = [] } = await call('order.OrderService', 'GetBill', { name }, { link });
  const lines = await Promise.all(
    reservations.map(async (each) => {
      const name = each.booking?.name ?? '';
      return {
        ...each,
        name,
        event: await call('catalog.CatalogService', 'GetEvent', { name: name.split('/bookings/')[0] }),
      };
    }),
  );
  const keyOf = (/** @type {Line} */ line) =>
    line.booking?.series ? `${line.booking.series} ${line.keeping}` : line.name;
  return { groups: [...new Set(lines.map(keyOf))].map((key) => lines.filter((line) => keyOf(line) === key)), extras };
}

/** @param {Line[]} lines */
const totalOf = (lines) => sum(lines.map(({ booking }) => booking?.counter?.paymentDue ?? {}));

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

/** @param {{ booking: string, link: string, onChange?: () => unknown }} props the bill of that reservation, with the token of its link */
export function BillPayment({ booking, link, onChange }) {
  const name = `${booking}/bill`;
  const loaded = useLoaded(() => load(name, link), []);
  const refresh = async () => [loaded.reload(), onChange?.()];
  const [leftOut, setLeftOut] = useState(/** @type {string[]} */ ([]));
  // A typed card stays while the bill is read again.
  const last = useRef(loaded.value);
  last.current = loaded.value ?? last.current;
  const hasEnded = Object(loaded.error).reason === 'LINK_INVALID';
  if (loaded.error)
    return html`<${Refusal} error=${loaded.error} retry=${!hasEnded && loaded.reload} />${hasEnded && html`<${Lazy} module="booking-parts.js" component="FindTickets" />`}`;
  if (!last.current) return html`<${Waiting} lines=${4} />`;
  const { groups, extras } = last.current;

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
  const holds = lines.map(({ booking: { counter, lines = [] } = {} }) => ({
    total: counter?.paymentDue,
    ticketPrices: lines.flatMap(({ returned, sold = {} }) => (returned ? [] : sold)),
  }));
  const events = [...new Map(lines.map(({ event }) => [event.name, event])).values()];
  const more = { holds: [], reservations: lines.map((line) => line.name), keptExtras };
  const list = (isSent = false) =>
    groups.length === 0
      ? html`<div><p>${t.nothing}</p><p class="actions"><a class="button quiet" href="/find-tickets">${w.myTickets}</a></p></div>`
      : html`
      <section class="order">
        ${groups.map((group) => html`<${Group} key=${group[0].name} group=${group} box=${groups.length > 1 && box(group[0].name, chosen.includes(group), isSent || isLocked(group))} />`)}
        ${offered.length > 0 && html`<label class="check">${box('extras', keptExtras, isSent)} ${offered.map(({ label, amount }) => `${label} ${money(amount)}`).join(', ')}</label>`}
        ${chosen.length < groups.length && html`<p class="hint">${t.rest}</p>`}
      </section>`;
  const giftTerms = keptExtras && offered.some(({ label }) => label === t.gift) ? `\n${t.giftTerms}` : '';
  const form = lines.length > 0 ? { holds, events, more, giftTerms } : undefined;
  return html`<${Lazy} module="bill-checkout.js" component="BillCheckout" props=${{ bill: { name, link }, refresh, form, list }} />`;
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
  const dateOf = (/** @type {Line} */ { event }) =>
    seriesDisplayName
      ? `${translated(event.displayName)}, ${shortDate(event.startTime ?? '', event.timeZone)}`
      : dateAndTime(event.startTime ?? '', event.timeZone);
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
