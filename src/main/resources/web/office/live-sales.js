/** Sales as they happen: of the house, and of one event. */
import { useLive } from '../shared/live.js';
import { html } from '../shared/preact.js';
import { clock, nanos, number } from '../shared/words.js';
import { Card, Empty, Figures, Loaded, PageHeader } from '../staff/layout.js';
import { houseZone, s } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { Chart } from './chart.js';
import { Downloads } from './downloads.js';
import { addDays, periods, pointsOf, today } from './report-days.js';
import { getSales, SalesTable, Share } from './report-parts.js';
import { t } from './report-words.js';
import { getSeats, SeatFigures } from './seat-figures.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { LedgerTotalsJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { SalesReportJson, SalesRowJson } from '@api/report/v1/report_service_pb.js' */

const DAYS = 30;
const BEST_EVENTS = 8;
const RENEWAL = { pauseMs: () => 10_000 };

/** @type {(report: SalesReportJson, currencyCode?: string) => NonNullable<SalesReportJson['currencies']>[number]} */
const inCurrency = ({ currencies = [] }, currencyCode) =>
  currencies.find((each) => each.currencyCode === currencyCode) ?? { currencyCode };

/** @param {SalesRowJson[]} [rows] by event; the row of orders and vouchers has none */
const best = (rows = []) =>
  rows
    .filter(({ event }) => event?.name)
    .sort((a, b) => nanos(b.totals?.sales) - nanos(a.totals?.sales))
    .slice(0, BEST_EVENTS);

/** All reports end with the same records, so that they agree. */
async function loadHouse() {
  const days = { firstDay: addDays(today(), 1 - DAYS), lastDay: today() };
  const byDay = await getSales({ grouping: 'GROUPING_DAY', saleDays: days });
  const { ends } = byDay;
  const byHour = await getSales({ grouping: 'GROUPING_HOUR', saleDays: periods().today, ends });
  const byEvent = await getSales({ grouping: 'GROUPING_EVENT', saleDays: days, ends });
  const names = (byEvent.currencies ?? []).flatMap(({ rows }) => best(rows)).map(({ event }) => event?.name);
  const seats = await Promise.all(names.map(getSeats));
  return { days, byDay, byHour, byEvent, seats: new Map(names.map((name, i) => [name, seats[i]])) };
}

export function LiveSalesPage() {
  const state = useLive(loadHouse, [], RENEWAL);
  /** @param {Awaited<ReturnType<typeof loadHouse>>} house */
  const show = (house) =>
    house.byDay.currencies?.map(({ currencyCode }) => html`<${HouseSales} ...${house} currency=${currencyCode} />`) ??
    html`<${Empty} title=${t.last30} text=${t.noSalesText} />`;
  return html`
    <${PageHeader} title=${t.live} text=${state.readMs && !state.isBehind && t.liveText(clock(state.readMs, houseZone()))} />
    <${Loaded} state=${state}>${show}<//>`;
}

/** @param {Awaited<ReturnType<typeof loadHouse>> & { currency: string }} props */
function HouseSales({ days, byDay, byHour, byEvent, seats, currency }) {
  const [daily, hourly, ofEvents] = [byDay, byHour, byEvent].map((report) => inCurrency(report, currency));
  /** @type {(label: string, totals?: LedgerTotalsJson) => object} */
  const figure = (label, { sales = { currencyCode: currency }, ticketCount = '0' } = {}) => ({
    label,
    value: exactMoney(sales),
    hint: t.ticketCount(number(ticketCount)),
  });
  const yesterday = daily.rows?.find(({ period }) => period === periods().yesterday.firstDay);
  /** @param {SalesRowJson} row */
  const sold = (row) => {
    const { soldCount = 0, seatCount = 0, cancelled } = seats.get(row.event?.name) ?? {};
    if (cancelled) return s.states.cancelled;
    return html`<${Share} value=${soldCount} max=${seatCount} /><span class="share-figure">${number(soldCount)} / ${number(seatCount)}</span>`;
  };
  return html`
    <${Figures} figures=${[
      figure(t.periods.today, hourly.totals),
      figure(t.periods.yesterday, yesterday?.totals),
      figure(t.last30, daily.totals),
    ]} />
    <div class="halves">
      <${Card} title=${t.todayByHour}>
        <${Chart} label=${t.todayByHour} currency=${currency} points=${pointsOf(hourly, { step: 'GROUPING_HOUR' })} />
      <//>
      <${Card} title=${t.last30}>
        <${Chart} label=${t.last30} currency=${currency} points=${pointsOf(daily, { step: 'GROUPING_DAY', days })} />
      <//>
    </div>
    <${Card} title=${t.bestSelling}>
      <${SalesTable} title=${t.groupings.event} report=${ofEvents} rows=${best(ofEvents.rows)}
        extra=${{ title: t.seatsSold, kind: 'number', isMinor: true, cell: sold }} />
    <//>`;
}

/** @param {string} [event] */
async function loadEvent(event) {
  const byDay = await getSales({ grouping: 'GROUPING_DAY', event });
  /** @type {Parameters<typeof getSales>[0]} */
  const request = { grouping: 'GROUPING_CATEGORY', event, ends: byDay.ends };
  const byChannel = await getSales({ ...request, grouping: 'GROUPING_CHANNEL' });
  return { byDay, request, byCategory: await getSales(request), byChannel, seats: await getSeats(event) };
}

/** @param {{ event: EventJson }} props */
export function EventSales({ event }) {
  const state = useLive(() => loadEvent(event.name), [event.name], RENEWAL);
  /** @param {Awaited<ReturnType<typeof loadEvent>>} sales */
  const show = ({ byDay, byCategory, byChannel, request, seats }) => {
    const [daily] = byDay.currencies ?? [];
    if (!daily?.rows) return html`<${Empty} title=${t.noSales} text=${t.noSalesYet} />`;
    const days = { firstDay: addDays(daily.rows[0].period ?? '', -1) };
    const { sales, fees, unpaid, ticketCount = '0', paidCount = '0', freeCount = '0' } = daily.totals ?? {};
    const figures = [
      { label: t.sales, value: exactMoney(sales), hint: nanos(fees) !== 0 && t.withFees(exactMoney(fees)) },
      { label: t.tickets, value: number(ticketCount), hint: t.paidAndFree(number(paidCount), number(freeCount)) },
      ...(unpaid ? [{ label: t.unpaid, value: exactMoney(unpaid) }] : []),
    ];
    return html`
      <${Figures} figures=${figures} />
      ${!seats.cancelled && html`<${SeatFigures} seats=${seats} />`}
      <${Card} title=${t.salesSoFar}>
        <${Chart} isLine label=${t.salesSoFar} currency=${daily.currencyCode}
          points=${pointsOf(daily, { step: 'GROUPING_DAY', days, isSummed: true })} />
      <//>
      <${Card} title=${t.byChannel}>
        <${SalesTable} title=${t.groupings.channel} report=${inCurrency(byChannel, daily.currencyCode)} />
      <//>
      <${Card} title=${t.byCategory} actions=${html`<${Downloads} what=${t.sales} request=${{ sales: request }} />`}>
        <${SalesTable} title=${t.groupings.category} report=${inCurrency(byCategory, daily.currencyCode)} />
      <//>`;
  };
  return html`<${Loaded} state=${state}>${show}<//>`;
}
