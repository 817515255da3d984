/** An event's promo codes with their uses. */

import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { number } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import {
  AmountField,
  CheckField,
  Form,
  NumberField,
  SelectField,
  TextField,
  TimeField,
  useValues,
} from '../staff/fields.js';
import { Empty } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table, usePaged } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { shopPathOf } from './catalog.js';
import { useCodeFile } from './code-file.js';
import { ignoreMissing, useDateChoice } from './date-choice.js';
import { dateOf, forEachDate } from './each-date.js';
import { currencyOf, PERCENT, percentOf } from './event-values.js';
import { e } from './event-words.js';
import { AddButton } from './parts.js';
import { useRunEditing } from './run-editing.js';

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
    codeHint: 'It is printed on receipts.',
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
    eachCounts: 'Each date counts its own tickets.',
    missing: 'These dates do not have the code yet, and get all of it:',
    noSuchBlock: (label = '', date = '') =>
      `There is no block “${label}” on ${date}. Block its seats first, or leave the date out.`,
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
    codeHint: 'Er steht auf Belegen.',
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
    eachCounts: 'Jeder Termin zählt seine eigenen Karten.',
    missing: 'Diese Termine haben den Code noch nicht und erhalten ihn ganz:',
    noSuchBlock: (label = '', date = '') =>
      `Am ${date} gibt es keine Sperre „${label}“. Sperren Sie erst die Plätze, oder lassen Sie ihn aus.`,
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
    amount && t.off(exactMoney(amount)),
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
        <button class="quiet" onClick=${() => setDialog({ Component: EditCodeDialog, code })}>${s.edit}</button>
        <button class="quiet danger" onClick=${() => setDialog({ Component: DeleteCodeDialog, code })}>${s.delete}…</button>`,
    },
  ];
  const add =
    mayChange && html`<${AddButton} label=${t.add} onClick=${() => setDialog({ Component: NewCodeDialog })} />`;
  return html`
    ${Boolean(codes.rows?.length) && html`<div class="list-tools"><p class="hint">${t.text}</p>${add}</div>`}
    <${Table} label=${t.codes} ...${codes} columns=${columns} empty=${html`<${Empty} title=${t.codes} text=${t.text}>${add}<//>`} />
    ${dialog && html`<${dialog.Component} event=${event} code=${dialog.code} onDone=${codes.reload} onClose=${() => setDialog(undefined)} />`}`;
}

/** @typedef {{ event: EventJson, code: PromoCodeJson, onDone: () => Promise<void>, onClose: () => void }} DialogProps */

/** @param {PromoCodeJson} code the discount is one value, since it is either a percentage or an amount */
const valuesOf = ({ discount, opensPresale = false, block = '', ticketLimit, startTime, endTime }) => ({
  discount,
  opensPresale,
  block,
  ticketLimit,
  startTime,
  endTime,
});

/** @typedef {ReturnType<typeof valuesOf>} Terms */

/** @type {(code: string | undefined, terms: Terms) => PromoCodeJson} */
function codeOf(code, { discount, ...terms }) {
  if (!discount && !terms.opensPresale && !terms.block) throw new Error(t.nothing);
  return { ...terms, code, discount: discount?.percent ? { percent: percentOf(discount.percent) } : discount };
}

/** Codes that differ only in case, spaces and dashes are the same. */
const keyOf = (code = '') =>
  code
    .normalize('NFKC')
    .replace(/[\s\p{Pd}]/gu, '')
    .toUpperCase();

/** @type {(date: EventJson, code?: string) => Promise<PromoCodeJson | undefined>} */
async function findCode({ name: parent }, code) {
  const { promoCodes = [] } = await api(BOOKING, 'ListPromoCodes', { parent });
  return promoCodes.find((each) => keyOf(each.code) === keyOf(code));
}

/** @type {(date: EventJson, code: PromoCodeJson) => Promise<void>} */
async function checkBlock(date, { block }) {
  if (!block) return;
  const { blocks = [] } = await api(BOOKING, 'ListBlocks', { parent: date.name });
  if (!blocks.some(({ label }) => label === block)) throw new Error(t.noSuchBlock(block, dateOf(date)));
}

/** @param {Omit<DialogProps, 'code'>} props */
function NewCodeDialog({ event, onDone, onClose }) {
  const form = useValues({ code: '', ...valuesOf({ discount: { percent: '' } }) });
  const dates = useDateChoice(event);
  const file = useCodeFile(event);
  const save = async () => {
    const promoCode = codeOf(form.values.code, form.values);
    await forEachDate(
      dates.chosen,
      (date, laterEvents) =>
        file.isChosen
          ? file.send(date, promoCode, laterEvents)
          : api(BOOKING, 'CreatePromoCode', { parent: date.name, promoCode, laterEvents }),
      { check: (date) => checkBlock(date, promoCode) },
    ).finally(onDone);
    notify(s.saved);
  };
  return html`
    <${Confirm} title=${t.add} label=${s.save} action=${save} disabled=${dates.chosen.length === 0 || file.isUnclear} labels=${t.labels} texts=${t.problems} onClose=${onClose} isWide>
      ${!file.isChosen && html`<${TextField} label=${t.labels.code} hint=${t.codeHint} required minlength="3" maxlength="40" ...${form.field('code')} />`}
      ${file.field}
      <${TermsFields} event=${event} form=${form} />
      ${dates.field}
    <//>`;
}

/** @param {DialogProps} props */
function EditCodeDialog({ event, code: resource, onDone, onClose }) {
  const { code = '' } = resource;
  const once = useRequestId();
  const form = useRunEditing({
    ...{ event, resource, valuesOf },
    missing: t.missing,
    labelOf: (key) => Reflect.get(t.labels, key),
    textOf: (key, { discount }) =>
      key === 'discount' &&
      (effectOf({ discount: { ...discount, percent: percentOf(discount?.percent) } }) || t.kinds[0]),
    read: (date) => findCode(date, code),
    check: ({ date, values }) => checkBlock(date, codeOf(code, values)),
    write: ({ date, before, values, laterEvents }) =>
      once({ parent: date.name, promoCode: codeOf(before?.code ?? code, values), etag: before?.etag }, (request) =>
        api(BOOKING, before ? 'UpdatePromoCode' : 'CreatePromoCode', { ...request, laterEvents }),
      ),
    onSaved: () => onDone().then(onClose),
  });
  return html`
    <${Dialog} title=${code} onClose=${onClose} isWide>
      <${Form} ...${form.button} labels=${t.labels} texts=${t.problems} onCancel=${onClose}>
        <${TextField} label=${t.link} readonly value="${site.house.shopUri || location.origin}${shopPathOf(event)}?code=${encodeURIComponent(code)}" />
        <${TermsFields} event=${event} form=${form} />
        ${form.dates}
        ${form.conflict}
      <//>
    <//>`;
}

/** @param {{ event: EventJson, form: ReturnType<typeof useValues<Terms>> }} props */
function TermsFields({ event, form: { values, field, change } }) {
  const { name: parent, timeZone: zone = houseZone() } = event;
  const { blocks = [] } = useLoaded(() => api(BOOKING, 'ListBlocks', { parent }), [parent]).value ?? {};
  const [[kind, value] = ['']] = Object.entries(values.discount ?? {});
  const size = {
    name: kind,
    value,
    required: true,
    onChange: (/** @type {unknown} */ next) => change({ discount: { [kind]: next } }),
  };
  /** @param {keyof Terms} name */
  const labelled = (name) => ({ label: t.labels[name], ...field(name) });
  const labels = [...new Set([...blocks.map(({ label }) => label), values.block])].filter(Boolean);
  return html`
    <div class="pairs">
      <${SelectField} label=${t.labels.discount} options=${DISCOUNTS.map((each, i) => [each, t.kinds[i]])} value=${kind}
        onChange=${(/** @type {string} */ next) => change({ discount: next ? { [next]: undefined } : undefined })} />
      <div>
        ${kind === 'percent' && html`<${TextField} label=${t.percent} inputmode="decimal" pattern=${PERCENT} title=${e.percent} ...${size} />`}
        ${kind === 'amount' && html`<${AmountField} label=${t.amount} currency=${currencyOf(event)} ...${size} />`}
      </div>
      <${NumberField} ...${labelled('ticketLimit')} min="1" hint=${event.run && t.eachCounts} />
      <${SelectField} ...${labelled('block')} options=${[['', t.noBlock], ...labels.map((label) => [label, label])]} />
      <${TimeField} ...${labelled('startTime')} zone=${zone} />
      <${TimeField} ...${labelled('endTime')} zone=${zone} />
    </div>
    <${CheckField} ...${labelled('opensPresale')} />`;
}

/** @param {DialogProps} props */
function DeleteCodeDialog({ event, code: { code: promoCode }, onDone, onClose }) {
  const dates = useDateChoice(event);
  const remove = async () => {
    await dates
      .applyToEach(promoCode, ({ name }) =>
        api(BOOKING, 'DeletePromoCode', { parent: name, promoCode }).catch(ignoreMissing),
      )
      .finally(onDone);
    notify(t.deleted);
  };
  return html`
    <${Confirm} title="${s.delete}: ${promoCode}" text=${t.deleteText} label=${s.delete} isDanger action=${remove} disabled=${dates.chosen.length === 0} onClose=${onClose}>
      ${dates.field}
    <//>`;
}
