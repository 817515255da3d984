/** Adds a subscription to the order: a new one, or the renewal of a subscriber. */
import { exactMoney } from '../office/amounts.js';
import { loadSeries } from '../office/series-pages.js';
import { t } from '../office/series-words.js';
import { matching, nameOf, useSeatNames, useSubscribers } from '../office/subscribers.js';
import { AgreedElsewhere } from '../office/subscription-page.js';
import { HallView, Legend } from '../shared/hall-view.js';
import { t as mapWords } from '../shared/map-words.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { CallError, serverNow } from '../shared/rpc.js';
import { SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { SeriesChoice } from '../shop/series-choice.js';
import { api } from '../staff/api.js';
import { SelectField, TextField, useValues } from '../staff/fields.js';
import { useEscape } from '../staff/keyboard.js';
import { Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { s } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { useIsShown } from './parts.js';
import { basket, caller, clearSale, counterPath, eventsOf, release, toRequest, useSaleKey } from './till.js';

/** @import { HoldSeriesRequestJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Shown } from '../office/series-pages.js' */

/** @param {{ id: string }} props */
export function SellSeriesPage({ id }) {
  const state = useLoaded(() => loadSeries(id), [id]);
  const key = useSaleKey();
  useEscape(clearSale);
  return html`<${CounterFrame} title=${w.subscription}>${() => html`<${Loaded} state=${state}>${(/** @type {Shown} */ shown) => html`<${Selling} key=${key} ...${shown} />`}<//>`}<//>`;
}

/** @param {{ sale: object }} props */
export const Hall = (props) => html`
  <section class="hall" aria-label=${mapWords.hall}><${Legend} sale=${props.sale} format=${exactMoney} /><${HallView} ...${props} format=${exactMoney} /></section>`;

/** @param {Shown} props */
function Selling({ all, series, dates: allDates }) {
  const dates = allDates.filter(
    ({ state, startTime = '' }) => state !== 'STATE_CANCELLED' && !(Date.parse(startTime) <= serverNow()),
  );
  const isLate = !series.choiceCount && dates.length > 0 && dates.length < allDates.length;
  const offered = isLate ? { ...series, events: dates.map(({ name = '' }) => name) } : series;
  const [refusal, setRefusal] = useState(/** @type {CallError | undefined} */ (undefined));
  const old = all.find(({ name }) => name === series.renewedSeries);
  const list = useSubscribers(old?.name, series.name);
  const { error, reload } = list;
  const seatNames = useSeatNames(series);
  const { values, field } = useValues({ query: '', user: '' });
  const subscribers = list.rows ?? [];
  const subscriber = subscribers.find(({ user }) => user === values.user);
  const options = subscribers
    .filter((each) => each === subscriber || ((list.value || !values.query) && matching(values.query)(each)))
    .map((each) => [each.user, `${nameOf(each)} · ${seatNames(each.seatIds)}`]);
  const isShown = useIsShown();
  /** @type {(request: HoldSeriesRequestJson, seats: string[]) => Promise<void>} */
  const onHold = async (request, seats) => {
    const items = basket.value ?? [];
    const isWanted = ({ name = '' }) => request.events?.includes(name);
    if (eventsOf(items).some(isWanted)) throw new CallError({ code: 'already_exists', message: t.twice });
    setRefusal(undefined);
    const quote = await api(SERIES, 'HoldSeries', { ...request, datesLeft: isLate }).catch((error) => {
      setRefusal(error);
      throw error;
    });
    const item = { subscription: { quote, dates: dates.filter(isWanted), seats } };
    if (!isShown.current) return release(toRequest([item]).holds ?? []);
    basket.set([...items, item]);
    const { user: name, displayName, email } = subscriber ?? {};
    if (displayName || email) caller.set({ name, displayName, email, hasProfile: true });
    navigate('/counter/order');
  };
  const renewal = html`
    <div class="field-row">
      <${TextField} label=${t.find} type="search" ...${field('query')} />
      <${SelectField} label=${t.renewal} options=${[['', t.newSubscriber], ...options]} ...${field('user')} />
    </div>
    ${list.isPartial && !error && html`<p class="hint" role="status">${s.loadingRest}</p>`}
    <${Problem} error=${error} retry=${reload} />`;
  return html`
    ${old && renewal}
    ${subscriber?.renewal === 'RENEWAL_OPEN' && html`<p>${t.isReserved} <a href=${counterPath({ name: subscriber.renewalBooking })}>${t.showRenewal}</a></p>`}
    <${SeriesChoice} key=${values.user} ...${{ series: offered, dates, onHold, Hall }} atCounter lateLabel=${isLate ? t.joinLate : undefined} theirs=${subscriber?.seatIds ?? []} follows=${subscriber && { subscription: subscriber.booking }}>${() => html`<h2><bdi>${series.displayName}</bdi></h2>${isLate && html`<p class="hint">${t.datesLeft(dates.length, allDates.length)}</p>`}<${AgreedElsewhere} error=${refusal} />`}<//>`;
}
