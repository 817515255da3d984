/** Changes the seats and kinds of a reservation, or moves it to another date. */

import { exactMoney } from '../office/amounts.js';
import { newsOfReservation } from '../office/news.js';
import { t as r } from '../office/reservation-words.js';
import { subscriptionPath } from '../office/subscription-rows.js';
import { t as subscriptionWords } from '../office/subscription-words.js';
import { bookingName } from '../shared/ids.js';
import { Note, Title } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { Form, TimeField, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Card, Loaded } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { useOvertaken } from '../staff/overtaken.js';
import { Performance } from '../staff/performance.js';
import { houseZone } from '../staff/words.js';
import { ChoiceFields, ChoiceTotal, useCountKeys } from './choice-fields.js';
import { ChoiceMap } from './choice-map.js';
import { useOffered } from './events-page.js';
import { UnlessUnanswered, useChangeKey } from './frame.js';
import { loadNight, NightList, nightWords } from './night-list.js';
import { useCounterSale, useSeatChoice } from './seat-choice.js';
import { counterPath, send } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

/** @param {{ id: string, booking: string }} props */
export function ReservationPage({ id, booking }) {
  const loaded = useLoaded(async () => {
    const [old, own] = await Promise.all([
      api('booking.BookingService', 'GetBooking', { name: bookingName(id, booking) }),
      loadNight(`events/${id}`),
    ]);
    return { old, own };
  }, [id, booking]);
  const key = useChangeKey();
  const { old } = loaded.value ?? {};
  // The reservation's own page shows what has become of it.
  const onOvertaken = () => navigate(counterPath(old ?? {}), { replace: true });
  useOvertaken(old, old && newsOfReservation(old), onOvertaken);
  return html`
    <${UnlessUnanswered}>
      <${Loaded} state=${loaded}>${(/** @type {object} */ found) => html`<${Change} key=${key} ...${found} parent="events/${id}" />`}<//>
    <//>`;
}

/** @param {{ old: BookingJson, own?: EventJson, parent: string }} props */
function Change({ old, own, parent }) {
  const [event, setEvent] = useState(parent);
  const offered = useOffered();
  const rows =
    offered.rows && own && !offered.rows.some(({ name }) => name === parent) ? [own, ...offered.rows] : offered.rows;
  return html`
    <div class="unseen"><${Title}>${r.title(old.number)}<//></div>
    <div class="selling exchanging" data-step=${event ? 'seats' : 'night'}>
      <${Card} title=${r.title(old.number)} text=${r.before(old.seats?.length, exactMoney(old.counter?.paymentDue ?? old.total))}
        actions=${html`<a href=${counterPath(old)}>${t.showBooking}</a>`} />
      ${event ? html`<${Night} key=${event} ...${{ old, event }} moves=${event !== parent} onBack=${() => setEvent('')} />` : html`<${NightList} offered=${{ ...offered, rows }} own=${own} onChoose=${setEvent} />`}
    </div>`;
}

/** @typedef {{ old: BookingJson, moves: boolean, onBack: () => void }} Props */

/** @param {Props & { event: string }} props */
function Night({ event, ...props }) {
  return html`<${Loaded} state=${useCounterSale(event)}>${(/** @type {Sale} */ sale) => html`<${Seats} ...${props} sale=${sale} />`}<//>`;
}

/** @param {Props & { sale: Sale }} props */
function Seats({ old, sale, moves, onBack }) {
  const reservation = moves && !old.subscription ? undefined : old.name;
  const choice = useSeatChoice(sale, { follows: { booking: old.name }, reservation });
  const needsAllDates = Object(choice.error).reason === 'SUBSCRIPTION_INCOMPLETE';
  const { values, field } = useValues({ payByTime: /** @type {string | undefined} */ (undefined) });
  const save = async () => {
    const request = { name: old.name, etag: old.counter?.etag, newEvent: sale.name, choice: choice.request, ...values };
    navigate(counterPath(await send('UpdateReservation', request)), { replace: true });
    notify(r.saved);
  };
  const deadline = html`<${TimeField} label=${t.payBy} hint=${old.subscription ? subscriptionWords.deadlineHint : t.payByHint} zone=${sale.event.timeZone ?? houseZone()} ...${field('payByTime')} />`;
  const end = useRef(/** @type {HTMLElement | null} */ (null));
  // The first Enter only leads to the button, so that the new sum is in sight before it is saved and mailed.
  const keys = useCountKeys(choice, choice.quote ? 'current' : 'loading', () =>
    /** @type {HTMLElement | null | undefined} */ (end.current?.querySelector('.primary'))?.focus(),
  );
  return html`
    <div class="till-panel" ...${keys}>
      <div class="stack">
        <div>
          <${Performance} event=${sale.event} />
          <div class="other-choices">
            <button class="link" onClick=${onBack}>${nightWords.other}</button>
            <button class="link" onClick=${choice.clear}>${r.chooseAnew}</button>
          </div>
        </div>
        <${ChoiceFields} sale=${sale} choice=${choice} />
        ${moves && html`<p class="hint">${old.subscription ? subscriptionWords.moveHint : r.moveHint}</p>`}
      </div>
      <div class="sale-end" ref=${end}>
        ${
          needsAllDates
            ? html`<${Note} title=${subscriptionWords.oneDate}><a href="${subscriptionPath(old.name)}/change">${subscriptionWords.changeAll}</a><//>`
            : html`<${ChoiceTotal} choice=${choice} />`
        }
        <${Form} action=${save} label=${moves ? r.move : r.save} disabled=${!choice.quote} texts=${t.problems}><${Folded} parts=${[moves && [t.folded.deadline, deadline]]} /><//>
      </div>
    </div>
    ${sale.plan.numbered > 0 && html`<div class="stack new-seats"><${ChoiceMap} sale=${sale} choice=${choice} /></div>`}`;
}
