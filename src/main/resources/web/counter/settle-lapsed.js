/** Settle's form for money that arrives after a reservation has lapsed. It sells the same seats, with the rest of their basket. */

import { exactMoney } from '../office/amounts.js';
import { lapsedSeats, TicketChoice } from '../office/booking-dialogs.js';
import { nameOf, seatsText } from '../office/booking-parts.js';
import { loadHall } from '../office/hall-places.js';
import { o } from '../office/order-words.js';
import { t as reservationWords } from '../office/reservation-words.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog, Sums } from '../staff/dialog.js';
import { Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { OwedElsewhere, useEntry, useMoney, useWayFocus, waysOfRoles } from './money-form.js';
import { usePayer } from './payer.js';
import { COUNTER_ORDERS, lastOrder, send } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */

/** @typedef {{ booking: BookingJson, reload: () => void, onClose: () => void }} Props */

async function loadReservation(name = '') {
  const { booking = {}, event = {}, buyer } = await api('report.ReportService', 'GetBookingHistory', { name });
  const { places, ...durations } = await loadHall(event.name ?? '');
  return {
    booking: { ...booking, places },
    event: { ...event, ...durations },
    buyer,
    seats: lapsedSeats(booking),
  };
}

/** @param {Props} props */
export function SettleLapsed(props) {
  const { name, counter: { lapsedWith = [] } = {} } = props.booking;
  const state = useLoaded(() => Promise.all([name, ...lapsedWith].map((each) => loadReservation(each))), []);
  if (state.value) return html`<${LateSale} ...${props} all=${state.value} />`;
  if (!state.error) return html`<span hidden aria-busy="true"></span>`;
  return html`<${Dialog} title=${t.settle} onClose=${props.onClose}><${Loaded} state=${state} /><//>`;
}

/** @param {Props & { all: Awaited<ReturnType<typeof loadReservation>>[] }} props */
function LateSale({ all, reload, onClose: close }) {
  // The page is read again only afterwards, since that would close the dialog with its refusal.
  const [isOutdated, setOutdated] = useState(false);
  const onClose = () => {
    close();
    if (isOutdated) reload();
  };
  const [picked, setPicked] = useState(all.map(({ seats }) => seats));
  const [name, ...otherNames] = all.flatMap(({ booking }, i) => (picked[i].length > 0 ? (booking.name ?? []) : []));
  const chosen = { name, otherNames, seats: picked.flat() };
  /** Names the seats that are gone. @type {(error: Error & { reason?: string, metadata?: Record<string, string> }) => never} */
  const explain = (error) => {
    if (error.reason === 'NOT_RESERVED') setOutdated(true);
    const { booking, event } = all.find((each) => each.event.name === error.metadata?.part) ?? {};
    const seats = booking ? seatsText(booking, error.metadata?.seats?.split(',') ?? []) : [];
    throw Object.assign(error, {
      subject: [all.length > 1 && event?.displayName, ...seats].filter(Boolean).join(' · '),
    });
  };
  const preview = useLoaded(
    async () => (name ? api(COUNTER_ORDERS, 'Settle', { ...chosen, validateOnly: true }).catch(explain) : undefined),
    [picked],
  );
  const due = preview.value?.balance?.toSettle;
  const entry = useEntry(waysOfRoles());
  const money = useMoney(entry, due, { takesAny: true });
  const payer = usePayer(
    all.map(({ booking }) => booking),
    money.isShort,
  );
  // Only the first price moves the keyboard, so that it stays in the list while seats are ticked.
  const box = useWayFocus(entry, Boolean(due) || all.some(({ seats }, i) => seats !== picked[i]));
  if (!entry.isReady) return html`<span hidden aria-busy="true"></span>`;

  const action = async () => {
    await payer.save();
    const order = await send('Settle', { ...chosen, ...money.request, expectedBalance: due }).catch(explain);
    lastOrder.set({ change: money.change });
    navigate(inArea(order.name));
  };
  /** A subscription is sold whole, so its seats are ticked together. @type {(i: number, next: string[]) => void} */
  const pick = (i, next) => {
    const { series } = all[i].booking;
    const isOn = next.length > picked[i].length;
    const together = (at = 0) => (all[at].booking.series !== series ? picked[at] : isOn ? all[at].seats : []);
    setPicked(picked.map((each, at) => (series ? together(at) : at === i ? next : each)));
  };
  const { settledAlready } = reservationWords;
  const tooLate = all.every(({ booking }) => booking.series)
    ? reservationWords.subscriptionTooLate
    : reservationWords.tooLate;
  const texts = {
    ...t.problems,
    SEAT_UNAVAILABLE: tooLate,
    SOLD_OUT: tooLate,
    KIND_NOT_SOLD: tooLate,
    NOT_RESERVED: settledAlready,
    HOLD_PAYING: settledAlready,
  };
  return html`
    <${Confirm} title=${t.settle} label=${t.takePayment} text=${reservationWords.lateText} ...${{ action, onClose, texts }}
      head=${html`<p><b><bdi>${nameOf(all[0].buyer)}</bdi></b></p>`} disabled=${!due || money.isWrong}>
      ${all.map(
        ({ booking, event, seats }, i) => html`
          <${Performance} event=${event} isSale=${picked[i].length > 0} />
          <${TicketChoice} ...${{ booking, seats }} mayBeEmpty=${Boolean(name)} value=${picked[i]} onChange=${(/** @type {string[]} */ next) => pick(i, next)} />`,
      )}
      <${Problem} error=${preview.error} texts=${texts} />
      <${Sums} rows=${due && [[o.toPay, exactMoney(due)]]} />
      ${due && money.choice}
      <div class="stack" ref=${box}>${due && money.fields}</div>
      ${payer.field}
      ${money.isShort && html`<p><b>${t.issues}</b></p>`}
      <${OwedElsewhere} ...${preview.value} />
    <//>
    ${money.opening}`;
}
