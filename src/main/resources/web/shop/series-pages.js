/** The subscriptions that the house offers, and the page of one. */
import { lastPart } from '../shared/ids.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { WHEELCHAIR } from '../shared/plan.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call, serverNow } from '../shared/rpc.js';
import { dateCount, listSeries, loadDates, SERIES } from '../shared/series.js';
import { askForLogin, callPublic, isAccount, loadUser, user, withSession } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateAndTime, describeSeats, isFree, nanos, price, translated, w } from '../shared/words.js';
import { refreshReservations, reservations } from './holds.js';
import { NotFound } from './pages.js';
import { byStart, useProgramme } from './programme.js';
import { Poster } from './programme-parts.js';
import { SeriesChoice } from './series-choice.js';
import { t } from './series-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { HoldSeriesRequestJson, SeriesJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

const MAX_PICTURES = 4;

const isAhead = (time = '') => Date.parse(time) > serverNow();

/** @param {SeriesJson} series */
const hasEnded = ({ saleEndTime }) => Boolean(saleEndTime) && !isAhead(saleEndTime);

/** The user comes first, because a session that has ended would fail the call. */
async function listPublished() {
  await loadUser();
  return (await listSeries()).filter(({ published }) => published);
}

/** @param {{ series: SeriesJson }} props */
function About({ series }) {
  const [lowest] = (series.prices ?? [])
    .flatMap((each) => (each.kindId === 'full' && !isFree(each.price) ? [each.price] : []))
    .sort((a, b) => nanos(a) - nanos(b));
  const savings = (series.prices ?? [])
    .flatMap((each) => (each.kindId === 'full' && !isFree(each.price) ? [each.saving ?? {}] : []))
    .sort((a, b) => nanos(b) - nanos(a));
  const isSame = savings.every((each) => nanos(each) === nanos(savings[0]));
  return html`
    <p class="facts">${t.dates(dateCount(series), series.events?.length)} · ${series.sameSeat ? t.sameSeat : t.bestSeats}${lowest && ` · ${w.from(price(lowest))}`}</p>
    ${!isFree(savings[0]) && html`<p class="saving">${(isSame ? t.saves : t.savesUpTo)(price(savings[0]))}</p>`}
    ${series.description && html`<p class="lines">${translated(series.description)}</p>`}
    ${isAhead(series.saleStartTime) && html`<p><b>${t.startsAt(dateAndTime(series.saleStartTime ?? ''))}</b></p>`}
    ${hasEnded(series) && html`<p><b>${t.ended}</b></p>`}`;
}

/** A series has the pictures of its shows. @param {{ series: SeriesJson, dates: EventJson[] }} props */
function Pictures({ series, dates }) {
  const uris = [...new Set(dates.flatMap(({ pictureUri }) => pictureUri || []))].slice(0, MAX_PICTURES);
  return html`
    <div class="series-pictures">
      ${uris.length === 0 ? html`<${Poster} name=${translated(series.displayName)} />` : uris.map((uri) => html`<${Poster} uri=${uri} isLarge=${uris.length === 1} />`)}
    </div>`;
}

export function SubscriptionsPage() {
  const { value, error, reload } = useLoaded(listPublished, []);
  const coming = (useProgramme().productions ?? []).flatMap(({ dates }) => dates).sort(byStart);
  const offers = value
    ?.filter((series) => !hasEnded(series) || isAhead(series.renewBlockEndTime))
    .map((series) => ({
      series,
      dates: coming.filter((date) => series.events?.includes(date.name ?? '') && date.state !== 'STATE_CANCELLED'),
    }))
    .map(
      ({ series, dates }) => html`
    <section class="order">
      <${Pictures} series=${series} dates=${dates} />
      <h2><bdi>${translated(series.displayName)}</bdi></h2>
      <p>${[...new Set(dates.map(({ displayName }) => translated(displayName)))].map((show, i) => html`${i > 0 && ' · '}<b><bdi>${show}</bdi></b>`)}</p>
      <${About} series=${series} />
      <p><a class="button primary" href="/subscriptions/${lastPart(series.name)}">${t.open}</a></p>
    </section>`,
    );
  return html`
    <div class="narrow">
      <${Title}>${t.subscriptions}<//>
      ${offers ?? html`<${error ? Refusal : Waiting} error=${error} retry=${reload} />`}
      ${offers?.length === 0 && html`<p>${t.none}</p>`}
    </div>`;
}

/** @param {{ id: string }} props */
export function SeriesPage({ id }) {
  const name = `series/${id}`;
  const buyer = useStore(user);
  const [isHolding, setHolding] = useState(false);
  const isHeld = useStore(reservations).some((hold) => hold.series === name);
  const { value, error, reload } = useLoaded(async () => {
    const series = (await listPublished()).find((each) => each.name === name);
    const renews = series && isAhead(series.renewBlockEndTime) && isAccount(user.value);
    const own = renews ? await call(SERIES, 'GetSeriesSeats', { name }).catch(() => undefined) : undefined;
    return { series, dates: await loadDates(series ?? {}, callPublic), reservation: own?.reservation };
  }, [buyer?.name]);
  if (!value) return html`<div class="narrow"><${error ? Refusal : Waiting} error=${error} retry=${reload} /></div>`;
  const { series, dates } = value;
  if (!series) return html`<${NotFound} />`;
  const title = html`<${Title}>${translated(series.displayName)}<//>`;
  if (isHeld && !isHolding)
    return html`<div class="narrow">${title}<p>${t.inBasket}</p><p class="actions"><a class="button primary" href="/basket">${t.toBasket}</a></p></div>`;

  /** @param {HoldSeriesRequestJson} request */
  const onHold = async (request) => {
    if (!isAccount(user.value) && !(await askForLogin({ why: 'shop' }))) return;
    setHolding(true);
    try {
      await withSession(() => call(SERIES, 'HoldSeries', request));
      navigate('/basket');
    } finally {
      // The holds may exist although the answer was lost.
      await refreshReservations();
      setHolding(false);
    }
  };
  const end = [series.renewEndTime, series.renewBlockEndTime].find(isAhead);
  const until = end && dateAndTime(end);
  const logIn = !isAccount(buyer) && html`<button class="link" onClick=${() => askForLogin()}>${w.logIn}</button>`;
  const head = (hasKept = false) => html`
    ${title}
    <${Pictures} series=${series} dates=${dates} />
    <${About} series=${series} />
    ${value.reservation && html`<p class="note" data-tone="offer">${t.isReserved} <a class="button primary" href="/${value.reservation}">${t.payRenewal}</a></p>`}
    ${until && !value.reservation && (hasKept ? html`<p class="note" data-tone="offer">${t.keptUntil(until)}</p>` : html`<p class="hint">${t.toRenew(until)} ${logIn}</p>`)}`;
  return html`<${SeriesChoice} ...${{ series, dates, onHold, Hall }} isClosed=${isAhead(series.saleStartTime) || hasEnded(series)}>${head}<//>`;
}

/** @param {{ sale: Sale, chosen: number[], onToggle: (...seats: number[]) => void }} props */
function Hall(props) {
  const { sale, chosen } = props;
  const [asked, setAsked] = useState(/** @type {number[]} */ ([]));
  /** @param {number} seat */
  const onToggle = (seat) => {
    const space = sale.plan.spaceOf(seat);
    const seats = space < 0 || chosen.includes(space) ? [seat] : [space, seat];
    if (!chosen.includes(seat) && sale.plan.access[seats[0]] === WHEELCHAIR && sale.isFree(seats[0])) setAsked(seats);
    else props.onToggle(seat);
  };
  const question = asked.length > 0 && {
    space: describeSeats([sale.plan.seats[asked[0]]])[0],
    withCompanion: asked.length > 1,
    onAnswer: (isWanted = false) => {
      setAsked([]);
      if (isWanted) props.onToggle(...asked);
    },
  };
  return html`
    <${Lazy} module="event-page.js" component="Hall" props=${{ ...props, onToggle }} />
    ${question && html`<${Lazy} module="wheelchair-question.js" component="WheelchairQuestion" props=${question} />`}`;
}
