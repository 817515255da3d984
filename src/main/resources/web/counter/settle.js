/** Settle: takes any amount for a purchase, or pays out what it owes. `settle-dialog.js` has its form for seats that are not sold yet. */

import { exactMoney } from '../office/amounts.js';
import { isOrder, nameOf } from '../office/booking-parts.js';
import { allPages } from '../office/catalog.js';
import { o } from '../office/order-words.js';
import { isOwnMethod, methodName } from '../office/report-words.js';
import { linesOf } from '../shared/balance.js';
import { html, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { difference, isFree, nanos } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog, useDialogs } from '../staff/dialog.js';
import { CheckField, useValues } from '../staff/fields.js';
import { Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { mostTakenBy, OwedElsewhere, useEntry, useMoney, useWayFocus, waysOfRoles, withChange } from './money-form.js';
import { ReasonField } from './parts.js';
import { usePayer } from './payer.js';
import { Settle } from './settle-dialog.js';
import { SettleLapsed } from './settle-lapsed.js';
import { COUNTER, COUNTER_ORDERS, send } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SettleResponseJson } from '@api/order/v1/counter_order_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/**
 * @typedef {object} Props
 * @property {BookingJson} booking any member of the purchase
 * @property {OrderJson} [order] that member, if it is an order
 * @property {boolean} [isSubscription] settles all purchases of the booking's subscription
 * @property {boolean} [isFurther] records a transfer, although nothing is to pay
 * @property {'transfer'} [way] how money is taken at first
 * @property {() => void} reload
 * @property {(notice: string) => void} onDone
 * @property {() => void} onClose
 */

const MAX_PURCHASES = 32;
/** The purchase's page has the rest of its balance. */
const OPEN_LINES = ['writtenOff', 'toPay', 'owed'];

/** @param {Props} props */
export function SettleDialog(props) {
  const { name, state, status } = props.booking;
  if (status === 'STATUS_LAPSED' && !props.isSubscription) return html`<${SettleLapsed} ...${props} />`;
  return state === 'STATE_RESERVED' && !isOrder(name)
    ? html`<${Settle} ...${props} bill="${name}/bill" about=${name} />`
    : html`<${SettleBalance} ...${props} />`;
}

/** Returns the names of a buyer's purchases that have an open invoice in one currency. @param {BookingJson} booking */
async function unpaidPurchases({ user, total }) {
  const pages = await allPages((pageToken) =>
    api(COUNTER, 'ListOpenInvoices', { parent: 'events/-', pageSize: 1000, pageToken }),
  );
  const theirs = pages
    .flatMap(({ bookings = [] }) => bookings)
    .filter(({ booking }) => user && booking?.user === user && booking.total?.currencyCode === total?.currencyCode);
  return [...new Set(theirs.flatMap(({ booking }) => booking?.balance?.purchase ?? []))];
}

/**
 * @param {Props} props
 * @param {string[]} joined further purchases that the same money settles
 */
async function loadBalance({ booking: { name, balance }, isSubscription }, joined) {
  const own = (isSubscription && (await api(SERIES, 'GetSubscription', { name })).purchases) || [
    balance?.purchase ?? name ?? '',
  ];
  const names = { name: own[0], otherNames: [...new Set([...own.slice(1), ...joined])] };
  const [preview, { booking: first = {}, buyer }] = await Promise.all([
    api(COUNTER_ORDERS, 'Settle', { ...names, validateOnly: true }),
    api('report.ReportService', 'GetBookingHistory', { name: own[0] }),
  ]);
  // One transfer often pays several invoices.
  const unpaid =
    hasRole('FINANCE') && preview.balance?.standing === 'STANDING_TO_PAY' ? await unpaidPurchases(first) : [];
  const joinable = unpaid.filter((each) => !own.includes(each)).slice(0, MAX_PURCHASES - own.length);
  return { ...preview, names, buyer, joinable, first };
}

/** @param {Props} props */
function SettleBalance(props) {
  const { order, isFurther, reload, onDone } = props;
  const [joined, setJoined] = useState(/** @type {string[]} */ ([]));
  const [setOff, chooseSetOff] = useState(/** @type {SettleResponseJson | undefined} */ (undefined));
  const state = useLoaded(() => loadBalance(props, [...joined, ...(setOff?.owingPurchases ?? [])]), [joined, setOff]);
  const { values, field } = useValues({ forgives: false, forgiveReason: t.forgiveReason });
  // What was typed stays while a stale balance is read again.
  const last = useRef(state.value);
  last.current = state.value ?? last.current;
  const { names, balance = {}, first, buyer, joinable = [] } = last.current ?? {};
  const counter = first?.counter ?? {};
  const zero = { currencyCode: balance.value?.currencyCode };
  const { toSettle = zero } = balance;
  const isPayout = !isFurther && nanos(toSettle) < 0;
  const isReserved = balance.standing === 'STANDING_RESERVED';
  const takes = Boolean(isFurther) || nanos(toSettle) > 0;
  const needsWay = takes || isPayout || isReserved;
  const total = isPayout ? difference(zero, toSettle) : nanos(toSettle) > 0 ? toSettle : zero;
  const owes = nanos(toSettle) > 0 && !isReserved && !isFurther;
  const mayForgive = owes && hasRole('FINANCE');
  const entry = useEntry(
    isFurther
      ? ['transfer']
      : [
          ...waysOfRoles(),
          owes && setOff && 'later',
          mayForgive && !isFree(balance.paid) && 'waive',
          isPayout && 'voucher',
          isPayout && counter.imported && hasRole('BOX_OFFICE') && 'elsewhere',
        ],
    isPayout ? mostTakenBy(counter.payments ?? []) === 'terminal' && 'terminal' : props.way,
  );
  const { way } = entry;
  const money = useMoney(entry, total, {
    isPayout,
    takesAny: takes,
    mayBeLate: takes && !isReserved,
    forgives: mayForgive && values.forgives,
  });
  const forgives = mayForgive && (way === 'waive' || (money.isShort && values.forgives));
  const payer = usePayer([first], owes && money.isShort && !forgives);
  const owed = setOff ?? (owes && last.current?.owedElsewhere ? last.current : undefined);
  const box = useWayFocus(entry, Boolean(names));
  const isPageStale = useRef(false);
  const onClose = () => {
    props.onClose();
    if (isPageStale.current) reload();
  };
  if (!names || !entry.isReady)
    return state.error
      ? html`<${Dialog} title=${t.settle} onClose=${onClose}><${Loaded} state=${state} /><//>`
      : html`<span hidden aria-busy="true"></span>`;

  const action = async () => {
    const others = {
      voucher: { asVoucher: true },
      elsewhere: { tender: { method: 'METHOD_ELSEWHERE' } },
      later: { received: zero },
    };
    const request = {
      ...names,
      expectedBalance: toSettle,
      ...(needsWay && (Reflect.get(others, way) ?? money.request)),
      ...(forgives && { forgiveReason: values.forgiveReason }),
    };
    await payer.save();
    const { name } = await send('Settle', request).catch((error) => {
      isPageStale.current = true;
      if (error.reason === 'PRICE_CHANGED') state.reload();
      throw error;
    });
    isPageStale.current = false;
    onDone(withChange(isPayout ? t.paidOut : t.settled, money.change));
    if (name?.startsWith('vouchers/')) navigate(inArea(name));
  };
  const lacksGifts = isReserved && money.isShort && Boolean(order?.gifts);
  const isIdle = !balance.toSettle && !isFurther;
  const methods = new Set(counter.payments?.filter(isOwnMethod).map(({ method }) => methodName(method)));
  const open = linesOf(balance).filter(({ key, amount }) => OPEN_LINES.includes(key) && !isFree(amount));
  const isSaid = isFree(total) || (open.length === 1 && nanos(open[0].amount) === nanos(total));
  const sums = [
    isPayout && [t.firstPaid, [...methods].join(', ')],
    ...open.map(({ label, amount }) => [label, exactMoney(amount)]),
    !isSaid && [isPayout ? t.payOut : open.length > 0 ? t.takePayment : o.toPay, exactMoney(total)],
  ].filter(Boolean);
  const hint =
    isPayout && Reflect.get({ transfer: t.sentBack, voucher: o.asCreditHint, elsewhere: t.elsewhereText }, way);
  return html`
    <${Confirm} title=${t.settle} label=${isPayout ? t.payOut : takes && way !== 'waive' && way !== 'later' ? t.takePayment : t.settle} ...${{ action, onClose, sums }} texts=${{ ...t.problems, PRICE_CHANGED: t.stale, CREDIT_EXCEEDS_PRICE: t.forgiveProblem }}
      head=${html`<p><b><bdi>${nameOf(buyer)}</bdi></b></p>`} disabled=${!state.value || isIdle || lacksGifts || (needsWay && money.isWrong)}>
      <${Problem} error=${state.error} retry=${state.reload} />
      ${joinable.length + joined.length > 0 && html`<${CheckField} label=${t.withOthers(joined.length || joinable.length)} name="withOthers" value=${joined.length > 0} onChange=${(isOn = false) => setJoined(isOn ? joinable : [])} />`}
      ${owed && html`<${CheckField} label=${t.setOff(exactMoney(owed.owedElsewhere))} name="setOff" value=${Boolean(setOff)} onChange=${(isOn = false) => chooseSetOff(isOn ? owed : undefined)} />`}
      ${needsWay ? html`${money.choice}<div class="stack way-fields" ref=${box}>${money.fields}</div>` : html`<p>${isIdle ? t.nothingOpen : t.covered}</p>`}
      ${mayForgive && money.isShort && html`<${CheckField} label=${t.forgive(exactMoney(money.rest))} ...${field('forgives')} />`}
      ${forgives && html`<${ReasonField} hint=${buyer?.email && t.forgiveHint} ...${field('forgiveReason')} />`}
      ${payer.field}
      ${hint && html`<p class="hint">${hint}</p>`}
      ${isReserved && money.isShort && html`<p><b>${lacksGifts ? t.giftsNeedAll : t.issues}</b></p>`}
      ${!owed && html`<${OwedElsewhere} ...${last.current} />`}
    <//>
    ${money.opening}`;
}

/**
 * Returns a list's column with Settle, and the dialog that it has opened.
 *
 * @param {() => void} reload
 * @param {Props['way']} [way]
 * @returns {{ column: Column<{ booking?: BookingJson, dateCount?: number }>, dialog: unknown }}
 */
export function useSettleColumn(reload, way) {
  const { open, dialog } = useDialogs({ way }, reload);
  return {
    dialog,
    column: {
      title: t.settle,
      kind: 'actions',
      isMinor: true,
      cell: ({ booking, dateCount }) =>
        booking?.balance?.toSettle &&
        html`<button class="quiet" onClick=${open(SettleDialog, { booking, isSubscription: Boolean(dateCount) })}>${t.settle}</button>`,
    },
  };
}
