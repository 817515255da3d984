/** Changes a subscription's seats, their number or their kinds, at all its dates to come and for its renewal. */

import { exactMoney } from '../office/amounts.js';
import { nameOf } from '../office/booking-parts.js';
import {
  AgreedElsewhere,
  loadEvent,
  loadSubscription,
  namingDate,
  problems,
  Tickets,
} from '../office/subscription-page.js';
import { eventOf, subscriptionPath } from '../office/subscription-rows.js';
import { t } from '../office/subscription-words.js';
import { bookingName, lastPart } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { listSeries, SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { isFree, sum } from '../shared/words.js';
import { SeriesChoice } from '../shop/series-choice.js';
import { api } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { Empty, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { when } from '../staff/words.js';
import { UnlessUnanswered, useChangeKey } from './frame.js';
import { refundRows, useSurcharge, useWayFocus, withChange } from './money-form.js';
import { Hall } from './series-page.js';
import { send } from './till.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { HoldSeriesRequestJson, SeriesJson, SubscriptionChangeJson, SubscriptionJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Held } from '../office/subscription-page.js' */
/** @import { CallError } from '../shared/rpc.js' */

/** @typedef {{ choice: SeatChoiceJson, seats: string[] }} Wanted `seats` are their names; best seats have none */
/** @typedef {Held & Wanted & { dates: EventJson[], reload: () => void, onClose: () => void }} Asked */

/** After these refusals the page shows an outdated subscription or map. */
const OUTDATED = ['ETAG_MISMATCH', 'NOT_RESERVED', 'PRICE_CHANGED', 'SEAT_UNAVAILABLE'];

/** @param {{ event: string, booking: string }} props */
export const ChangeSubscriptionPage = ({ event, booking }) =>
  html`<${UnlessUnanswered}><${LiveChange} key=${booking} name=${bookingName(event, booking)} /><//>`;

/** @param {{ name: string }} props */
function LiveChange({ name }) {
  const state = useLoaded(async () => {
    const [held, all] = await Promise.all([loadSubscription(name), listSeries(api)]);
    const { series, event } = held.subscription;
    // After the last date, its hall stands for the series.
    const toCome = held.events.length === 0 && event ? [await loadEvent(event)] : held.events;
    // A changed night keeps its seats if it must, so only the series' own dates decide.
    const own = toCome.filter((each) => held.subscription.dates?.some((date) => date.event === each.name));
    const dates = own.length > 0 ? own : toCome;
    return { ...held, dates, series: all.find((each) => each.name === series) };
  }, []);
  const key = useChangeKey();
  return html`<${Loaded} state=${state}>${(/** @type {Held} */ held) => html`<${Change} key=${key} ...${held} reload=${state.reload} />`}<//>`;
}

/** Says what a change does to the tickets. @param {Pick<Held, 'subscription' | 'events'>} held */
function effectOf({ subscription: { bookings, reserved }, events }) {
  if (bookings) return reserved ? t.staysReserved : t.replaces;
  if (events.length === 0) return t.onlyRenewal;
  return reserved ? t.reservesAgain : t.sellsAgain;
}

/** A ticket keeps its price, also if the series has none for its category and kind. @type {(series: SeriesJson | undefined, subscription: SubscriptionJson) => SeriesJson['prices']} */
function pricesOf(series, { tickets = [], bookings = [] }) {
  const prices = [...(series?.prices ?? [])];
  const sold = bookings.flatMap(({ lines = [] }) => lines).flatMap((line) => (line.returned ? [] : (line.sold ?? [])));
  for (const { category, kindId, seat } of tickets) {
    if (prices.some((each) => each.category === category && each.kindId === kindId)) continue;
    const shares = sold.filter((each) => lastPart(each.seat) === seat?.seatId).map(({ price = {} }) => price);
    prices.push({ category, kindId, price: sum(shares) });
  }
  return prices;
}

/** @param {Held & { series?: SeriesJson, dates: EventJson[], reload: () => void }} props */
function Change({ series, dates, reload, ...held }) {
  const { name, subscription, buyer } = held;
  const { tickets = [], map, total } = subscription;
  const isOver = held.events.length === 0;
  const [wanted, setWanted] = useState(/** @type {Wanted | undefined} */ (undefined));
  const sameSeat = !series || series.sameSeat || isOver;
  const seatIds = tickets.map(({ seat }) => seat?.seatId);
  const events = dates.map((date) => date.name ?? '');
  const changing = {
    wish: {
      category: tickets[0]?.category,
      count: tickets.length,
      kinds: Object.fromEntries(tickets.map(({ kindId }, i) => [sameSeat ? seatIds[i] : `#${i}`, kindId])),
    },
    map,
    seriesEvents: events.filter((event) => series?.events?.includes(event)),
    label: t.check,
    isOver,
  };
  /** @type {(request: HoldSeriesRequestJson, seats: string[]) => Promise<void>} */
  const onHold = async ({ choices = [] }, seats) => setWanted({ choice: choices[0], seats });
  const choice = html`
    <${SeriesChoice} series=${{ name: subscription.series, sameSeat, events, prices: pricesOf(series, subscription) }}
      ...${{ dates, changing, onHold, Hall }} atCounter follows=${series && { subscription: name }} theirs=${seatIds} areTheirsFree=${Boolean(total)}>
      ${() => html`<div><h2>${t.before}${total && `: ${exactMoney(total)}`}</h2><${Tickets} tickets=${tickets} />${!total && html`<p class="hint">${effectOf(held)}</p>`}</div>`}
    <//>`;
  return html`
    <${PageHeader} title=${t.changeTitle} text=${nameOf(buyer)} back=${{ href: subscriptionPath(name), text: t.title(subscription.displayName) }} />
    ${dates.length > 0 ? choice : html`<${Empty} text=${t.noDates.STATE_ENDED} />`}
    ${wanted && html`<${ChangeDialog} ...${held} ...${wanted} dates=${dates} reload=${reload} onClose=${() => setWanted(undefined)} />`}`;
}

/** Asks the server for the sums. @param {Asked} props */
function ChangeDialog(props) {
  const { name, subscription, choice, events, reload } = props;
  const [isOutdated, setOutdated] = useState(false);
  /** @param {CallError} error */
  const refused = (error) => {
    setOutdated(OUTDATED.includes(error.reason));
    return namingDate(events)(error);
  };
  const request = { name, choice, etag: subscription.etag, payLater: true, allowEnded: true };
  const preview = useLoaded(
    () => api(SERIES, 'ChangeSubscription', { ...request, validateOnly: true }).catch(refused),
    [],
  );
  const sums = preview.value;
  const frame = { title: t.changeTitle, onClose: isOutdated ? reload : props.onClose };
  if (Object(preview.error).metadata?.subscription)
    return html`<${Dialog} ...${frame}><${AgreedElsewhere} error=${preview.error} /><//>`;
  if (preview.error) return html`<${Dialog} ...${frame}><${Problem} error=${preview.error} texts=${problems()} /><//>`;
  if (!sums) return html`<span hidden aria-busy="true"></span>`;
  /** Naming the payer changes the subscription's etag. @type {(tender: object | undefined, isNamed: boolean) => Promise<unknown>} */
  const change = async (tender, isNamed) => {
    const { etag } = isNamed ? (await loadSubscription(name)).subscription : subscription;
    return send('ChangeSubscription', { ...request, etag, tender, expectedTotal: sums.newTotal }).catch(refused);
  };
  return html`<${Confirmation} ...${props} ...${frame} ...${{ sums, change }} />`;
}

/** @param {Asked & { sums: SubscriptionChangeJson, change: (tender: object | undefined, isNamed: boolean) => Promise<unknown> }} props */
function Confirmation({ name, subscription, events, dates, choice, seats, sums, change, onClose }) {
  const { newTotal, payment, refund } = sums;
  const paying = useSurcharge(payment, {
    members: subscription.bookings ?? [],
    usual: Boolean(subscription.balance?.toSettle) && 'later',
    covered: sums,
  });
  const isConfirmed = sums.keepsTickets && events.length > 0;
  const covered = refundRows(sums);
  const box = useWayFocus(paying.entry);
  const action = async () => {
    await change(paying.request.tender, await paying.savePayer());
    notify(withChange(isConfirmed ? t.confirmed : t.changed, paying.change));
    navigate(`${subscriptionPath(name)}${isConfirmed ? '' : '#changed'}`, { replace: true });
  };
  const kinds = dates.flatMap(({ ticketKinds = [] }) => ticketKinds);
  const next = choice.kindIds?.map((id, i) => ({
    category: seats[i] ?? choice.bestAvailable?.category,
    kindDisplayName: kinds.find(({ kindId }) => kindId === id)?.displayName,
  }));
  /** @type {(names: string[] | undefined, title: string, text: string) => unknown} */
  const nights = (names, title, text) =>
    names &&
    html`<${Note} title=${title}>${events.filter((each) => names.includes(each.name ?? '')).map((each) => html`<p><b><bdi>${each.displayName}</bdi></b>, ${when(each.startTime, each.timeZone)}</p>`)}<p>${text}</p><//>`;
  const kept = sums.keptNights?.filter((each) => !sums.shortNights?.includes(each)) ?? [];
  const grows = (next?.length ?? 0) > (subscription.tickets?.length ?? 0);
  const visited = (subscription.dates ?? [])
    .flatMap(({ event, bookings = [] }) => bookings.map(eventOf).filter((each) => each !== event))
    .filter((each) => grows && events.some((night) => night.name === each) && !sums.keptNights?.includes(each));
  const head = html`<${Facts} rows=${[
    [t.before, html`<${Tickets} tickets=${subscription.tickets} />`],
    [t.after, html`<${Tickets} tickets=${next} />`],
  ]} />
    ${nights(kept[0] ? kept : undefined, t.keptNights, t.keptNightsText)}
    ${nights(visited[0] ? visited : undefined, t.visitedNights, t.visitedNightsText)}
    ${nights(sums.shortNights, t.shortNights, t.shortNightsText)}
    ${nights(sums.endedNights, t.endedNights, t.endedNightsText)}`;
  const rows = [
    subscription.total && [t.oldSum, exactMoney(subscription.total)],
    events.length > 0 && [t.newSum, exactMoney(newTotal)],
    !isFree(refund) && [t.refund, exactMoney(refund)],
    ...(covered ?? []),
    !covered && !isFree(payment) && [t.surcharge, exactMoney(payment)],
  ];
  const text = `${isConfirmed ? t.keepsTickets : effectOf({ subscription, events })} ${isFree(refund) ? '' : t.refundWay}`;
  return html`
    <${Confirm} title=${t.changeTitle} label=${isConfirmed ? t.confirm : t.change} sums=${rows} ...${{ head, text, action, onClose }} texts=${problems()} disabled=${paying.isWrong}>
      <div class="stack way-fields" ref=${box}>${paying.fields}</div>
    <//>
    ${paying.opening}`;
}
