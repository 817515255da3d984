/** An event's promo codes with their uses. */
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { money, number } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, CheckField, NumberField, SelectField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Empty } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table, usePaged } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { isToCome, listEvents, shopPathOf } from './catalog.js';
import { forEachDate } from './each-date.js';
import { currencyOf, PERCENT, percentOf } from './event-values.js';
import { e } from './event-words.js';
import { AddButton } from './parts.js';

/** @import { PromoCodeJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const t = ownWords({
  en: {
    codes: 'Promo codes',
    text: 'A code gives a discount, opens the presale, or opens blocked seats.',
    add: 'New code',
    effect: 'Gives',
    used: 'Tickets',
    valid: 'Valid',
    labels: {
      code: 'Code',
      discount: 'Discount',
      opensPresale: 'Opens the presale',
      block: 'Opens the block',
      ticketLimit: 'At most this many tickets',
      startTime: 'Valid from',
      endTime: 'Valid until',
    },
    codeHint: 'It is printed on receipts. Name no person.',
    kinds: ['None', 'A percentage', 'An amount'],
    percent: 'Percent off',
    amount: 'Off each ticket',
    noBlock: 'None',
    off: (what = '') => `${what} off`,
    presale: 'presale',
    seatsOf: (label = '') => `seats of “${label}”`,
    held: (n = 0) => `${n} reserved`,
    from: (time = '') => `from ${time}`,
    until: (time = '') => `until ${time}`,
    always: 'always',
    link: 'A link that brings the code',
    wholeRun: 'For all dates to come of this run',
    wholeRunHint: 'Each date counts its own tickets.',
    nothing: 'Choose a discount, the presale or a block.',
    deleteText: 'Bookings keep their prices, and reservations with it can still be paid.',
    deleted: 'Deleted.',
    problems: { PROMO_CODE_EXISTS: ['This code exists with other terms', 'Edit that one, or choose another code.'] },
  },
  de: {
    codes: 'Aktionscodes',
    text: 'Ein Code gibt Rabatt, öffnet den Vorverkauf oder öffnet gesperrte Plätze.',
    add: 'Neuer Code',
    effect: 'Wirkung',
    used: 'Karten',
    valid: 'Gültig',
    labels: {
      code: 'Code',
      discount: 'Rabatt',
      opensPresale: 'Öffnet den Vorverkauf',
      block: 'Öffnet die Sperre',
      ticketLimit: 'Höchstens so viele Karten',
      startTime: 'Gültig ab',
      endTime: 'Gültig bis',
    },
    codeHint: 'Er steht auf Belegen. Nennen Sie keine Person.',
    kinds: ['Keiner', 'In Prozent', 'Als Betrag'],
    percent: 'Prozent Rabatt',
    amount: 'Abzug je Karte',
    noBlock: 'Keine',
    off: (what = '') => `${what} Rabatt`,
    presale: 'Vorverkauf',
    seatsOf: (label = '') => `Plätze von „${label}“`,
    held: (n = 0) => `${n} reserviert`,
    from: (time = '') => `ab ${time}`,
    until: (time = '') => `bis ${time}`,
    always: 'immer',
    link: 'Ein Link, der den Code mitbringt',
    wholeRun: 'Für alle kommenden Termine dieser Serie',
    wholeRunHint: 'Jeder Termin zählt seine eigenen Karten.',
    nothing: 'Wählen Sie einen Rabatt, den Vorverkauf oder eine Sperre.',
    deleteText: 'Buchungen behalten ihre Preise, und Reservierungen damit können noch bezahlt werden.',
    deleted: 'Gelöscht.',
    problems: {
      PROMO_CODE_EXISTS: [
        'Diesen Code gibt es mit anderen Bedingungen',
        'Bearbeiten Sie ihn, oder wählen Sie einen anderen.',
      ],
    },
  },
});

const BOOKING = 'booking.BookingService';
const DISCOUNTS = ['', 'percent', 'amount'];

/** @param {PromoCodeJson} code */
const effectOf = ({ discount: { percent, amount } = {}, opensPresale, block }) =>
  [
    percent && t.off(`${number(percent)} %`),
    amount && t.off(money(amount)),
    opensPresale && t.presale,
    block && t.seatsOf(block),
  ]
    .filter(Boolean)
    .join(', ');

/** @param {{ event: EventJson }} props */
export function CodesTab({ event }) {
  const { name: parent, timeZone } = event;
  const codes = usePaged(
    async () => ({ rows: (await api(BOOKING, 'ListPromoCodes', { parent })).promoCodes }),
    [parent],
  );
  const [dialog, setDialog] = useState(
    /** @type {{ Component: unknown, code?: PromoCodeJson } | undefined} */ (undefined),
  );
  const mayChange = hasRole('ORGANIZER') && !event.cancellation;
  /** @type {(Column<PromoCodeJson> | false)[]} */
  const columns = [
    { title: t.labels.code, cell: ({ code }) => html`<strong>${code}</strong>` },
    { title: t.effect, cell: effectOf },
    {
      title: t.valid,
      isMinor: true,
      cell: ({ startTime, endTime }) =>
        [startTime && t.from(when(startTime, timeZone)), endTime && t.until(when(endTime, timeZone))]
          .filter(Boolean)
          .join(' ') || t.always,
    },
    {
      title: t.used,
      kind: 'number',
      cell: ({ soldCount = 0, heldCount = 0, ticketLimit = 0 }) =>
        html`${number(soldCount)}${ticketLimit > 0 && ` / ${number(ticketLimit)}`}${heldCount > 0 && html`<small>${t.held(heldCount)}</small>`}`,
    },
    mayChange && {
      title: s.actions,
      kind: 'actions',
      cell: (code) => html`
        <button class="quiet" onClick=${() => setDialog({ Component: CodeDialog, code })}>${s.edit}</button>
        <button class="quiet danger" onClick=${() => setDialog({ Component: DeleteCodeDialog, code })}>${s.delete}…</button>`,
    },
  ];
  const add = mayChange && html`<${AddButton} label=${t.add} onClick=${() => setDialog({ Component: CodeDialog })} />`;
  return html`
    ${Boolean(codes.rows?.length) && html`<div class="list-tools"><p class="hint">${t.text}</p>${add}</div>`}
    <${Table} label=${t.codes} ...${codes} columns=${columns} empty=${html`<${Empty} title=${t.codes} text=${t.text}>${add}<//>`} />
    ${dialog && html`<${dialog.Component} event=${event} code=${dialog.code} onDone=${codes.reload} onClose=${() => setDialog(undefined)} />`}`;
}

/** @typedef {{ event: EventJson, code?: PromoCodeJson, onDone: () => Promise<void>, onClose: () => void }} DialogProps */

/** @param {DialogProps} props */
function CodeDialog({ event, code, onDone, onClose }) {
  const { name: parent, run, timeZone: zone = houseZone() } = event;
  const { percent = '', amount } = code?.discount ?? {};
  const { values, field } = useValues({
    ...code,
    percent,
    amount,
    kind: amount ? 'amount' : percent || !code ? 'percent' : '',
    isForRun: false,
  });
  const { blocks = [] } = useLoaded(() => api(BOOKING, 'ListBlocks', { parent }), [parent]).value ?? {};
  const save = async () => {
    const { kind, opensPresale, block, ticketLimit, startTime, endTime } = values;
    if (!kind && !opensPresale && !block) throw new Error(t.nothing);
    const discount = { percent: { percent: percentOf(values.percent) }, amount: { amount: values.amount } }[kind];
    const promoCode = { code: values.code, discount, opensPresale, block, ticketLimit, startTime, endTime };
    const dates = values.isForRun ? (await listEvents({ run })).filter(isToCome) : [event];
    await forEachDate(dates, ({ name }) =>
      api(BOOKING, code ? 'UpdatePromoCode' : 'CreatePromoCode', { parent: name, promoCode }),
    ).finally(onDone);
    notify(s.saved);
  };
  /** @param {keyof typeof t.labels & keyof typeof values} name */
  const labelled = (name) => ({ label: t.labels[name], ...field(name) });
  const labels = [...new Set([...blocks.map(({ label }) => label), code?.block])].filter(Boolean);
  return html`
    <${Confirm} title=${code?.code ?? t.add} label=${s.save} action=${save} labels=${t.labels} texts=${t.problems} onClose=${onClose} isWide>
      ${
        code
          ? html`<${TextField} label=${t.link} readonly value="${site.house.shopUri || location.origin}${shopPathOf(event)}?code=${encodeURIComponent(code.code ?? '')}" />`
          : html`<${TextField} ...${labelled('code')} hint=${t.codeHint} required minlength="3" maxlength="40" />`
      }
      <div class="pairs">
        <${SelectField} label=${t.labels.discount} options=${DISCOUNTS.map((kind, i) => [kind, t.kinds[i]])} ...${field('kind')} />
        <div>
          ${values.kind === 'percent' && html`<${TextField} label=${t.percent} required inputmode="decimal" pattern=${PERCENT} title=${e.percent} ...${field('percent')} />`}
          ${values.kind === 'amount' && html`<${AmountField} label=${t.amount} required currency=${currencyOf(event)} ...${field('amount')} />`}
        </div>
        <${NumberField} ...${labelled('ticketLimit')} min="1" />
        <${SelectField} ...${labelled('block')} options=${[['', t.noBlock], ...labels.map((label) => [label, label])]} />
        <${TimeField} ...${labelled('startTime')} zone=${zone} />
        <${TimeField} ...${labelled('endTime')} zone=${zone} />
      </div>
      <${CheckField} ...${labelled('opensPresale')} />
      ${run && html`<${CheckField} label=${t.wholeRun} hint=${t.wholeRunHint} ...${field('isForRun')} />`}
    <//>`;
}

/** @param {DialogProps} props */
function DeleteCodeDialog({ event, code: { code: promoCode } = {}, onDone, onClose }) {
  const once = useRequestId();
  const remove = async () => {
    await once({ parent: event.name, promoCode }, (request) => api(BOOKING, 'DeletePromoCode', request));
    notify(t.deleted);
    await onDone();
  };
  return html`<${Confirm} title="${s.delete}: ${promoCode}" text=${t.deleteText} label=${s.delete} isDanger action=${remove} onClose=${onClose} />`;
}
