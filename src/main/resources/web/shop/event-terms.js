/** The sections about what an event's tickets cost, and whether they can be returned. */
import { html } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { dateAndTime, isFree, list, money, nanos, number, price, translated, w } from '../shared/words.js';
import { useExtras } from './extras.js';
import { paidPrices } from './programme.js';
import { t } from './programme-words.js';
import { returnRule } from './return-rule.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @param {EventJson} event */
function feeAndVat(event) {
  if (paidPrices([event]).length === 0) return [];
  const { fee, vatPercent, feeVatPercent = vatPercent } = event;
  const hasTwoRates = !isFree(fee) && Number(feeVatPercent) !== Number(vatPercent);
  const rate = number(vatPercent ?? 0);
  return [
    isFree(fee) ? t.noFee : t.fee(money(fee)),
    vatPercent && (hasTwoRates ? t.vats(rate, number(feeVatPercent ?? 0)) : t.vat(rate)),
  ];
}

/** @param {{ event: EventJson }} props */
export function Prices({ event }) {
  const { prices = [], ticketKinds = [], saleEndTime = '', startTime, timeZone } = event;
  const kinds = ticketKinds.filter(({ staffOnly }) => !staffOnly);
  const withProof = kinds.flatMap(({ needsProof, displayName = '' }) => (needsProof ? [translated(displayName)] : []));
  const rows = [...prices]
    .sort((a, b) => nanos(b.price) - nanos(a.price))
    .map(({ category, price: full }) => {
      const others = kinds.map((kind) => kind.prices?.find((each) => each.category === category)?.price);
      return html`
        <tr>
          <th scope="row"><bdi>${translated(category)}</bdi></th>
          ${[full, ...others].map((amount) => html`<td>${amount ? price(amount) : '–'}</td>`)}
        </tr>`;
    });
  const notes = [
    ...feeAndVat(event),
    kinds.length > 0 && t.chooseKind,
    withProof.length > 0 && t.proof(list(withProof)),
    saleEndTime !== startTime &&
      Date.parse(saleEndTime) > serverNow() &&
      t.saleEnds(dateAndTime(saleEndTime, timeZone)),
  ];
  return html`
    <section>
      <h2>${t.prices}</h2>
      <div class="price-table" tabindex="0" role="region" aria-label=${t.prices}>
        <table>
          <thead>
            <tr>
              ${[t.category, w.fullPrice, ...kinds.map(({ displayName }) => translated(displayName))].map(
                (name) => html`<th scope="col"><bdi>${name}</bdi></th>`,
              )}
            </tr>
          </thead>
          <tbody>${rows}</tbody>
        </table>
      </div>
      <p class="hint">${notes.filter(Boolean).join(' ')}</p>
    </section>`;
}

/** @param {{ event: EventJson }} props */
export function Returns({ event }) {
  const terms = useExtras().exchange?.isExchangeOnly
    ? { rule: /** @type {const} */ ('RULE_EXCHANGE_ONLY') }
    : undefined;
  if (event.saleState === 'SALE_STATE_ENDED') return null;
  return html`<section><h2>${t.returns}</h2><p>${returnRule(event, terms)}</p></section>`;
}
