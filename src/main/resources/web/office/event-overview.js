/** The first tab of an event: how it stands, and what can be done with it. */

import { useAction } from '../shared/action.js';
import { lastPart } from '../shared/ids.js';
import { useLive } from '../shared/live.js';
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { isFree, nanos, number, w } from '../shared/words.js';
import { Age } from '../staff/age.js';
import { api, hasRole } from '../staff/api.js';
import { Icon } from '../staff/icons.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { CATALOG, shopPathOf } from './catalog.js';
import {
  CancelDialog,
  DeleteDialog,
  t as d,
  MessageDialog,
  MoveDialog,
  StillToTell,
  useCancellationSums,
} from './event-dialogs.js';
import { e, labels } from './event-words.js';
import { explainFailure, f } from './failed-refunds.js';
import { Task } from './parts.js';
import { PictureCard } from './picture-card.js';
import { getSeats, SeatFigures } from './seat-figures.js';

/** @import { CategoryPriceJson, EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @typedef {{ event: EventJson, onChange: (event: EventJson) => void }} Props */

const t = ownWords({
  en: {
    draft: 'This is a draft',
    draftText: 'Buyers do not see it yet. Block the seats that are not for sale before you publish it.',
    published: 'Published.',
    details: 'Details',
    run: 'Run',
    allDates: 'All dates',
    movedFrom: 'First planned for',
    manage: 'Manage',
    pauseText: 'Stops new purchases. Buyers who hold seats can still pay.',
    resumeText: 'The sale is paused.',
    pause: 'Pause',
    resume: 'Resume',
    paused: 'The sale is paused.',
    resumed: 'The sale goes on.',
    moveText: 'Tickets stay valid for the new date.',
    move: 'Move…',
    messageText: 'One email for each booking.',
    message: 'Write…',
    copy: 'More dates',
    copyText: 'New drafts with the same texts, prices, blocks and codes.',
    add: 'Add…',
    cancelText: 'Refunds what was paid. You see the sums first.',
    cancel: 'Cancel…',
    deleteText: 'Only while it has never sold a ticket.',
    delete: 'Delete…',
    cancelled: (time = '') => `Cancelled on ${time}`,
    crediting: (n = 0) => `Bookings are being credited: ${n} so far. This goes on if you leave the page.`,
    credited: 'Every booking is credited.',
    pending: (amount = '') => `The payment provider has yet to confirm refunds of ${amount}. Usher keeps asking.`,
    atCancellation: 'These are the sums at the cancellation. They include what has been paid back since.',
    toMoneyOwed: 'See what is still owed',
  },
  de: {
    draft: 'Das ist ein Entwurf',
    draftText:
      'Im Shop ist er noch nicht zu sehen. Sperren Sie vor dem Veröffentlichen, was nicht verkauft werden soll.',
    published: 'Veröffentlicht.',
    details: 'Angaben',
    run: 'Serie',
    allDates: 'Alle Termine',
    movedFrom: 'Zuerst geplant für',
    manage: 'Verwalten',
    pauseText: 'Keine neuen Käufe. Wer schon Plätze hält, kann noch zahlen.',
    resumeText: 'Der Verkauf ist pausiert.',
    pause: 'Pausieren',
    resume: 'Fortsetzen',
    paused: 'Der Verkauf ist pausiert.',
    resumed: 'Der Verkauf läuft weiter.',
    moveText: 'Karten gelten für den neuen Termin.',
    move: 'Verlegen…',
    messageText: 'Eine E-Mail je Buchung.',
    message: 'Schreiben…',
    copy: 'Weitere Termine',
    copyText: 'Neue Entwürfe mit denselben Texten, Preisen, Sperren und Codes.',
    add: 'Anlegen…',
    cancelText: 'Erstattet, was bezahlt wurde. Sie sehen vorher die Summen.',
    cancel: 'Absagen…',
    deleteText: 'Nur, solange nie eine Karte verkauft wurde.',
    delete: 'Löschen…',
    cancelled: (time = '') => `Abgesagt am ${time}`,
    crediting: (n = 0) =>
      `Buchungen werden gutgeschrieben: bisher ${n}. Das läuft weiter, wenn Sie die Seite verlassen.`,
    credited: 'Jede Buchung ist gutgeschrieben.',
    pending: (amount = '') =>
      `Erstattungen über ${amount} hat der Zahlungsdienst noch nicht bestätigt. Usher fragt weiter nach.`,
    atCancellation: 'Das sind die Summen bei der Absage. Sie enthalten auch, was seitdem erstattet wurde.',
    toMoneyOwed: 'Offene Erstattungen ansehen',
  },
});

const POLL_MS = 1_000;
const DIALOGS = { move: MoveDialog, message: MessageDialog, cancel: CancelDialog, delete: DeleteDialog };

/** @param {Props} props */
export function EventOverview(props) {
  const { event, onChange } = props;
  const { name, timeZone } = event;
  const mayChange = hasRole('ORGANIZER') && !event.cancellation;
  const publish = useAction(async () => {
    onChange(await api(CATALOG, 'PublishEvent', { name }));
    notify(t.published);
  });
  /** @param {keyof typeof labels & keyof EventJson} key */
  const time = (key) => [labels[key], when(/** @type {string} */ (event[key]), timeZone)];
  const facts = [
    time('doorsOpenTime'),
    time('saleStartTime'),
    time('saleEndTime'),
    time('refundEndTime'),
    [t.movedFrom, when(event.movedFromTime, timeZone)],
    time('moveReturnEndTime'),
    [labels.fee, event.fee && exactMoney(event.fee)],
    [labels.vatPercent, event.vatPercent && number(event.vatPercent)],
    [labels.seatLimitPerBooking, event.seatLimitPerBooking],
    [labels.seatLimitPerUser, event.seatLimitPerUser],
    [t.run, event.run && html`<a href="/office/runs/${event.run}">${t.allDates}</a>`],
  ];
  const shop = html`<a class="quiet" href=${shopPathOf(event)} target="_blank"><${Icon} name="outside" />${e.inShop}</a>`;
  return html`
    ${
      event.state === 'STATE_DRAFT' &&
      mayChange &&
      html`
      <ul class="banner"><${Task} title=${t.draft} text=${t.draftText}>
        <button class="primary" aria-busy=${publish.isBusy} onClick=${publish.run}>${e.publish}</button>
      <//></ul>`
    }
    <${Problem} error=${publish.error} />
    ${event.cancellation ? html`<${Cancellation} ...${props} />` : html`<${Seats} event=${event} />`}
    ${event.cancellation && hasRole('ORGANIZER', 'BOX_OFFICE') && html`<${StillToTell} event=${event} />`}
    <div class="columns overview">
      <div class="stack">
        <${Card} title=${t.details} actions=${event.state !== 'STATE_DRAFT' && shop}><${Facts} rows=${facts} /><//>
        <${Card} title=${labels.prices}><${PriceTable} event=${event} /><//>
      </div>
      <div class="stack">
        ${mayChange && html`<${PictureCard} events=${[event]} onDone=${() => api(CATALOG, 'GetEvent', { name }).then(onChange)} />`}
        ${hasRole('ORGANIZER', 'BOX_OFFICE') && !event.cancellation && html`<${Manage} ...${props} />`}
      </div>
    </div>`;
}

/** @param {{ event: EventJson }} props */
function Seats({ event: { name } }) {
  const state = useLive(() => getSeats(name), [name]);
  return html`<${Problem} error=${state.error} retry=${state.reload} /><${Age} ...${state} /><${SeatFigures} seats=${state.value} />`;
}

/** @param {{ event: EventJson }} props */
function PriceTable({ event: { prices = [], ticketKinds = [] } }) {
  const kinds = [{ displayName: w.fullPrice, prices }, ...ticketKinds].map((kind) => ({
    title: kind.displayName,
    kind: 'number',
    cell: (/** @type {CategoryPriceJson} */ row) => {
      const own = kind.prices?.find(({ category }) => category === row.category);
      return own ? exactMoney(own.price) : '–';
    },
  }));
  const columns = [{ title: e.category, cell: (/** @type {CategoryPriceJson} */ row) => row.category }, ...kinds];
  return html`<${Table} label=${labels.prices} columns=${columns} rows=${prices.toSorted((a, b) => nanos(b.price) - nanos(a.price))} />`;
}

/** @param {Props} props */
function Manage({ event, onChange }) {
  const [open, setOpen] = useState(/** @type {keyof typeof DIALOGS | ''} */ (''));
  const { name, paused } = event;
  const isPublished = event.state === 'STATE_PUBLISHED';
  const pause = useAction(async () => {
    onChange(await api(CATALOG, 'UpdateEvent', { event: { name, paused: !paused }, updateMask: 'paused' }));
    notify(paused ? t.resumed : t.paused);
  });
  /** @param {keyof typeof DIALOGS} key */
  const task = (key) => html`
    <${Task} title=${d[key]} text=${t[`${key}Text`]}>
      <button class=${key === 'cancel' || key === 'delete' ? 'quiet danger' : 'quiet'} onClick=${() => setOpen(key)}>${t[key]}</button>
    <//>`;
  const own = hasRole('ORGANIZER');
  return html`
    <${Card} title=${t.manage}>
      <${Problem} error=${pause.error} />
      <ul class="tasks">
        ${
          own &&
          (isPublished || paused) &&
          html`
          <${Task} title=${paused ? e.resume : e.pause} text=${paused ? t.resumeText : t.pauseText}>
            <button class="quiet" onClick=${pause.run}>${paused ? t.resume : t.pause}</button>
          <//>`
        }
        ${own && task('move')}
        ${isPublished && task('message')}
        ${own && html`<${Task} title=${t.copy} text=${t.copyText}><a class="quiet" href="/office/new-event?like=${lastPart(name)}">${t.add}</a><//>`}
        ${own && isPublished && task('cancel')}
        ${own && task('delete')}
      </ul>
      ${open && html`<${DIALOGS[open]} event=${event} onChange=${onChange} onClose=${() => setOpen('')} />`}
    <//>`;
}

/** @param {Props} props */
function Cancellation({ event, onChange }) {
  const { reason, cancelTime, complete, bookingCount = 0 } = event.cancellation ?? {};
  return html`
    <${Card} title=${t.cancelled(when(cancelTime, event.timeZone))} text=${reason}>
      ${!complete && html`<${Crediting} event=${event} onChange=${onChange} />`}
      <p role="status">${complete ? t.credited : t.crediting(bookingCount)}</p>
      ${hasRole('ORGANIZER') ? html`<${CancellationSums} event=${event} />` : html`<${ToMoneyOwed} />`}
    <//>`;
}

/** Reads the event again and again, and shows only if that fails. @param {Props} props */
function Crediting({ event: { name }, onChange }) {
  const load = () => api(CATALOG, 'GetEvent', { name }).then(onChange);
  return html`<${Age} ...${useLive(load, [name], { pauseMs: () => POLL_MS })} />`;
}

const ToMoneyOwed = () => hasRole('BOX_OFFICE', 'FINANCE') && html`<p><a href="/office/owed">${t.toMoneyOwed}</a></p>`;

/** @param {{ event: EventJson }} props */
function CancellationSums({ event }) {
  const { complete, bookingCount = 0 } = event.cancellation ?? {};
  const state = useCancellationSums(event);
  /** @param {NonNullable<typeof state.value>} sums */
  const show = ({ total, rows, progress: { pending, failed, resendable, failureReasons } }) => html`
    ${!complete && html`<progress aria-label=${s.states.cancelled} max=${total} value=${bookingCount}></progress>`}
    ${
      !isFree(failed) &&
      html`
      <${Note} title=${f.failedSum(exactMoney(failed))}>
        <p>${explainFailure({ failureReasons, resendable: !isFree(resendable) })}</p>
        <${ToMoneyOwed} />
      <//>`
    }
    ${!isFree(pending) && html`<p>${t.pending(exactMoney(pending))}</p>`}
    <${Facts} kind="sums" rows=${rows} />
    <p class="hint">${t.atCancellation}</p>
    ${isFree(failed) && html`<${ToMoneyOwed} />`}`;
  return html`<${Loaded} state=${state}>${show}<//>`;
}
