/** Opens and closes a shift. */

import { exactMoney } from '../office/amounts.js';
import { idOf, listEvents } from '../office/catalog.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { AmountField, Form, SelectField, TextField, useValues } from '../staff/fields.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { houseZone, when } from '../staff/words.js';
import { COUNTER, chooseTill, counterPath, nameOfTill, numberOf, ownTill, tillOf, useShifts } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content, FactRows } from '../staff/layout.js' */

const SHIFTS_OF_A_TILL = 30;

/** @type {(shift: ShiftJson) => FactRows} */
export const sumsOf = (shift) => [
  [t.terminalIn, exactMoney(shift.terminalIn)],
  !isFree(shift.terminalOut) && [t.terminalOut, exactMoney(shift.terminalOut)],
  [t.opening, exactMoney(shift.openingFloat)],
  [t.cashIn, exactMoney(shift.cashIn)],
  [t.cashOut, exactMoney(shift.cashOut)],
  shift.cashToSafe && [t.toSafe, exactMoney(shift.cashToSafe)],
  [t.expected, exactMoney(shift.expectedCash)],
  shift.countedCash && [t.counted, exactMoney(shift.countedCash)],
  shift.difference && [t.difference, exactMoney(shift.difference)],
  shift.lateCash && [t.lateCash, exactMoney(shift.lateCash)],
  shift.lateCash && [t.remainingDifference, exactMoney(shift.remainingDifference)],
];

export async function currenciesOfEvents() {
  const codes = (await listEvents({})).flatMap(({ prices = [] }) => prices[0]?.price?.currencyCode ?? []);
  return codes.length > 0 ? [...new Set(codes.reverse())] : ['EUR'];
}

/** @param {{ shifts: ShiftJson[], last?: ShiftJson, onOpen: () => void }} props `shifts` has the newest of each till */
export function OpenShift({ shifts, last, onOpen }) {
  const currencies = useLoaded(currenciesOfEvents, []);
  const running = shifts.filter(({ state }) => state !== 'STATE_CLOSED');
  /** @param {ShiftJson} shift */
  const join = (shift) => {
    chooseTill(tillOf(shift));
    onOpen();
  };
  return html`
    <div class="counter-pair">
      <${Card} title=${t.openTitle} text=${t.openText}>
        <${Loaded} state=${currencies}>${(/** @type {string[]} */ codes) => html`<${FloatForm} shifts=${shifts} currencies=${codes} onOpen=${join} />`}<//>
      <//>
      <div class="stack">
        ${last && html`<${Card} title=${t.lastShift(nameOfTill(last), numberOf(last))}><${Facts} kind="sums" rows=${sumsOf(last)} /><a class="button quiet" href=${counterPath(last)}>${t.showShift}</a><//>`}
        ${
          running.length > 0 &&
          html`
          <${Card} title=${t.openShifts}>
            ${running.map(
              (shift) => html`
              <div class="card-header">
                <span>${t.atTill(nameOfTill(shift), numberOf(shift))} <small>${t.since(when(shift.openTime))}</small></span>
                <button class="quiet" onClick=${() => join(shift)}>${t.join}</button>
              </div>`,
            )}
          <//>`
        }
      </div>
    </div>`;
}

/** @param {{ shifts: ShiftJson[], currencies: string[], onOpen: (shift: ShiftJson) => void }} props */
function FloatForm({ shifts, currencies, onOpen }) {
  const { values, field } = useValues({
    till: shifts
      .filter((shift) => tillOf(shift) === ownTill())
      .map(nameOfTill)
      .join(),
    currency: currencies[0],
    cash: /** @type {Money | undefined} */ (undefined),
  });
  const once = useRequestId();
  const open = async () => {
    const tillDisplayName = values.till.trim();
    const known = shifts.find((shift) => nameOfTill(shift) === tillDisplayName);
    const request = {
      parent: `tills/${known ? tillOf(known) : idOf(values.till, 'till')}`,
      tillDisplayName,
      openingFloat: { ...values.cash, currencyCode: values.currency },
    };
    onOpen(await once(request, (whole) => api(COUNTER, 'OpenShift', whole)));
  };
  return html`
    <${Form} action=${open} label=${t.open} texts=${t.problems}>
      <${TextField} label=${t.till} hint=${t.tillHint} required maxlength="40" list="tills" ...${field('till')} />
      <datalist id="tills">${shifts.map((shift) => html`<option value=${nameOfTill(shift)} />`)}</datalist>
      ${currencies.length > 1 && html`<${SelectField} label=${t.currency} options=${currencies.map((code) => [code, code])} ...${field('currency')} />`}
      <${AmountField} label=${t.float} currency=${values.currency} required ...${field('cash')} />
    <//>`;
}

/** @param {{ shift: ShiftJson, onClosed: () => void, children?: Content }} props the count is blind: no sum is shown before it */
export function CloseShift({ shift, onClosed, children }) {
  const [counted, setCounted] = useState(/** @type {Money | undefined} */ (undefined));
  const [isAsking, setAsking] = useState(false);
  const { name } = shift;
  const sums = [[t.counted, counted && exactMoney(counted)]];
  const close = () => api(COUNTER, 'CloseShift', { name, countedCash: counted }).then(onClosed);
  return html`
    <div class="counter-pair">
      <${Card} title=${t.closeTitle} text=${shift.state === 'STATE_CLOSING' ? t.closing : t.closeText}>
        <${Form} action=${async () => setAsking(true)} label="${t.close}…">
          <${AmountField} label=${t.counted} name="counted" currency=${shift.openingFloat?.currencyCode} required value=${counted} onChange=${setCounted} />
        <//>
      <//>
      ${children}
    </div>
    ${isAsking && html`<${Confirm} title=${t.closeTitle} text=${t.closeFinal} label=${t.close} sums=${sums} action=${close} onClose=${() => setAsking(false)} />`}`;
}

/** @param {{ title: string, onClose: () => void, children: (shift: ShiftJson) => unknown }} props shows its dialog once a shift is open */
export function WithShift({ title, onClose, children }) {
  const { loaded, own } = useShifts();
  if (own?.state === 'STATE_OPEN') return children(own);
  return html`
    <${Dialog} title=${title} onClose=${onClose}>
      <${Loaded} state=${loaded}>${(/** @type {ShiftJson[]} */ shifts) => html`<${OpenShift} shifts=${shifts} onOpen=${loaded.reload} />`}<//>
    <//>`;
}

/** The newest shifts of all tills, the latest first. */
async function recentShifts() {
  const { shifts = [] } = await api(COUNTER, 'ListShifts', { parent: 'tills/-' });
  const pages = await Promise.all(
    shifts.map((shift) => api(COUNTER, 'ListShifts', { parent: `tills/${tillOf(shift)}`, pageSize: SHIFTS_OF_A_TILL })),
  );
  return pages.flatMap((page) => page.shifts ?? []).sort((a, b) => (b.openTime ?? '').localeCompare(a.openTime ?? ''));
}

/** Asks which shift had some money. @param {{ onlyClosed?: boolean }} props the others are those of a field */
export function ShiftField({ onlyClosed, ...field }) {
  const { value = [], error, reload } = useLoaded(recentShifts, []);
  const options = /** @type {ShiftJson[]} */ (value)
    .filter(({ state }) => !onlyClosed || state === 'STATE_CLOSED')
    .map((each) => [each.name, `${nameOfTill(each)}, ${when(each.openTime, houseZone())}`]);
  return html`
    <${SelectField} label=${t.shiftWithMoney} required options=${[['', ''], ...options]} ...${field} />
    <${Problem} error=${error} retry=${reload} />`;
}
