/** Opens and closes a shift. */

import { exactMoney } from '../office/amounts.js';
import { idOf, listEvents } from '../office/catalog.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, isFree } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, Form, SelectField, TextField, useValues } from '../staff/fields.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { when } from '../staff/words.js';
import { COUNTER, chooseTill, nameOfTill, nameTill, numberOf, ownTill, tillOf } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { FactRows } from '../staff/layout.js' */

/** @type {(shift: ShiftJson) => FactRows} */
const sumsOf = (shift) => [
  [t.terminalIn, exactMoney(shift.terminalIn)],
  !isFree(shift.terminalOut) && [t.terminalOut, exactMoney(shift.terminalOut)],
  [t.opening, exactMoney(shift.openingFloat)],
  [t.cashIn, exactMoney(shift.cashIn)],
  [t.cashOut, exactMoney(shift.cashOut)],
  [t.expected, exactMoney(shift.expectedCash)],
  shift.countedCash && [t.counted, exactMoney(shift.countedCash)],
  shift.difference && [t.difference, exactMoney(shift.difference)],
];

async function currenciesOfEvents() {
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
        ${last && html`<${Card} title=${t.lastShift(nameOfTill(tillOf(last)), numberOf(last))}><${Facts} kind="sums" rows=${sumsOf(last)} /><//>`}
        ${
          running.length > 0 &&
          html`
          <${Card} title=${t.openShifts}>
            ${running.map(
              (shift) => html`
              <div class="card-header">
                <span>${t.atTill(nameOfTill(tillOf(shift)), numberOf(shift))} <small>${t.since(when(shift.openTime))}</small></span>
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
    till: nameOfTill(ownTill()),
    currency: currencies[0],
    cash: /** @type {Money | undefined} */ (undefined),
  });
  const once = useRequestId();
  const open = async () => {
    const till = idOf(values.till, 'till');
    nameTill(till, values.till.trim());
    const request = {
      parent: `tills/${till}`,
      openingFloat: { ...values.cash, currencyCode: values.currency },
    };
    onOpen(await once(request, (whole) => api(COUNTER, 'OpenShift', whole)));
  };
  return html`
    <${Form} action=${open} label=${t.open} texts=${t.problems}>
      <${TextField} label=${t.till} hint=${t.tillHint} required maxlength="40" list="tills" ...${field('till')} />
      <datalist id="tills">${shifts.map((shift) => html`<option value=${nameOfTill(tillOf(shift))} />`)}</datalist>
      ${currencies.length > 1 && html`<${SelectField} label=${t.currency} options=${currencies.map((code) => [code, code])} ...${field('currency')} />`}
      <${AmountField} label=${t.float} currency=${values.currency} required ...${field('cash')} />
    <//>`;
}

/** @param {{ shift: ShiftJson, onClosed: () => void }} props */
export function CloseShift({ shift, onClosed }) {
  const [counted, setCounted] = useState(/** @type {Money | undefined} */ (undefined));
  const [isAsking, setAsking] = useState(false);
  const { name } = shift;
  /** @returns {Promise<FactRows>} */
  const sums = async () => {
    const { expectedCash } = await api(COUNTER, 'GetShift', { name });
    return [
      [t.expected, exactMoney(expectedCash)],
      [t.counted, exactMoney(counted)],
      [t.difference, exactMoney(difference(counted, expectedCash))],
    ];
  };
  const close = () => api(COUNTER, 'CloseShift', { name, countedCash: counted }).then(onClosed);
  return html`
    <div class="counter-pair">
      <${Card} title=${t.closeTitle} text=${shift.state === 'STATE_CLOSING' ? t.closing : t.closeText}>
        <${Form} action=${async () => setAsking(true)} label="${t.close}…">
          <${AmountField} label=${t.counted} name="counted" currency=${shift.openingFloat?.currencyCode} required value=${counted} onChange=${setCounted} />
        <//>
      <//>
      <${Card} title=${t.atTill(nameOfTill(tillOf(shift)), numberOf(shift))} text=${t.since(when(shift.openTime))}>
        <${Facts} kind="sums" rows=${sumsOf(shift)} />
      <//>
    </div>
    ${isAsking && html`<${Confirm} title=${t.closeTitle} text=${t.closeFinal} label=${t.close} sums=${sums} action=${close} onClose=${() => setAsking(false)} />`}`;
}
