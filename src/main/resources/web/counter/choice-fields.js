/** The lines of a sale: a count for each standing area and each kind of ticket, with its seats and its sum. */
import { exactMoney } from '../office/amounts.js';
import { t as mapWords } from '../shared/map-words.js';
import { Note, Waiting } from '../shared/parts.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { useLoaded } from '../shared/store.js';
import { sum, w } from '../shared/words.js';
import { NotKept } from '../shop/not-kept.js';
import { api } from '../staff/api.js';
import { NumberField, SelectField, TextField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { FULL } from './kind-counts.js';
import { MAX_PLACES } from './seat-choice.js';
import { t } from './words.js';

/** @import { TicketKindJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Area, Choice } from './seat-choice.js' */

/** @typedef {{ sale: Sale, choice: Choice }} Props */

/** @param {Props} props */
export function ChoiceFields({ sale, choice }) {
  if (choice.awaitsProposal) return html`<${Waiting} />`;
  const { plan, event } = sale;
  const categories = [
    ...new Set(plan.seats.slice(0, plan.numbered).map((/** @type {{ category: string }} */ seat) => seat.category)),
  ];
  const kinds = [{ kindId: FULL, displayName: w.fullPrice }, ...(event.ticketKinds ?? [])].map(
    (kind) => html`<${KindLine} ...${{ sale, choice, kind }} />`,
  );
  const areas = plan.areas.map((/** @type {Area} */ area) => html`<${AreaLine} ...${{ sale, choice, area }} />`);
  return html`
    <ul class="quoted">${plan.numbered > 0 ? [kinds, areas] : [areas, kinds]}</ul>
    <div class="field-row choice-terms">
    ${
      choice.isBest &&
      categories.length > 1 &&
      html`<${SelectField} label=${t.category} name="category" value=${choice.category} onChange=${choice.setCategory}
        options=${[['', choice.isFollowing || choice.near.length > 0 ? t.sameCategory : t.anyCategory], ...categories.map((name) => [name, name])]} />`
    }
    <${CodeField} choice=${choice} />
    </div>
    ${areas.length > 0 && html`<${BlockField} sale=${sale} choice=${choice} />`}
    <${NotKept} terms=${choice.quote?.notKept} />
    ${choice.isBest && choice.near.length === 0 && choice.quote && !choice.quote.adjacent && html`<p class="hint">${t.apart}</p>`}
    ${choice.places > MAX_PLACES && html`<${Note} title=${t.tooMany(MAX_PLACES)} />`}`;
}

/** @param {{ choice: Choice }} props */
function CodeField({ choice }) {
  const discounts = (choice.quote?.ticketPrices ?? []).flatMap(({ discount }) => discount ?? []);
  /** Enter goes back to the counts, where the next one sells. @param {KeyboardEvent} press */
  const onKeyDown = ({ key }) =>
    key === 'Enter' && /** @type {HTMLElement | null} */ (document.querySelector('.quoted input'))?.focus();
  return html`
    <${TextField} label=${t.code} name="promoCode" aria-keyshortcuts="D" maxlength="40" hint=${discounts.length > 0 && t.discount(exactMoney(sum(discounts)))}
      value=${choice.typedCode} onChange=${choice.typeCode} onBlur=${choice.applyCode} onKeyDown=${onKeyDown} />`;
}

/** @param {Props & { kind: TicketKindJson }} props with places of the clerk's choice, the full price is what is left */
function KindLine({ sale, choice, kind: { kindId = '', displayName, needsProof } }) {
  const { quote, kindIds, isBest, wish } = choice;
  /** @type {(item: unknown, position: number) => boolean} */
  const isOwn = (_, position) => kindIds[position] === kindId;
  const prices = (quote?.ticketPrices ?? []).filter(isOwn).map(({ price }) => price ?? {});
  const seats = seatRanges(sale.seatsOf((quote?.seats ?? []).filter(isOwn))).join('; ');
  const isFull = kindId === FULL;
  return html`
    <li>
      <${NumberField} label=${needsProof ? `${displayName} (${t.proof})` : displayName} name=${isFull ? 'count' : `count-${kindId}`} placeholder="0"
        aria-keyshortcuts=${isFull && sale.plan.numbered > 0 ? 'N' : undefined} readonly=${isFull && !choice.canCountFull} value=${isBest ? wish.counts[kindId] : kindIds.filter(isOwn).length || undefined}
        onChange=${(/** @type {number} */ count) => choice.setCount(kindId, count)} />
      <span>${prices.length > 0 && exactMoney(sum(prices))}</span>
      ${seats && html`<small>${seats}</small>`}
    </li>`;
}

/** @param {Props} props blocked standing places cannot be picked on the map */
function BlockField({ sale, choice }) {
  const { blocks } =
    useLoaded(() => api('booking.BookingService', 'ListBlocks', { parent: sale.name }), []).value ?? {};
  if (!blocks || !Object.values(choice.wish.standing).some(Boolean)) return null;
  return html`<${SelectField} label=${t.fromBlock} name="block" value=${choice.wish.block} onChange=${choice.setBlock}
    options=${[['', t.noBlock], ...blocks.map(({ label }) => [label, label])]} />`;
}

/** @param {Props & { area: Area }} props */
function AreaLine({ sale, choice, area }) {
  const [left, setLeft] = useState(sale.freeCount(area.seats));
  useEffect(() => sale.subscribe(() => setLeft(sale.freeCount(area.seats))), [sale]);
  return html`
    <li>
      <${NumberField} label="${area.displayName}, ${t.standing}" name="count-in-${area.areaId}" placeholder="0" value=${choice.wish.standing[area.areaId] || undefined}
        aria-keyshortcuts=${sale.plan.numbered === 0 && area === sale.plan.areas[0] ? 'N' : undefined} onChange=${(/** @type {number} */ count) => choice.setStanding(area, count)} />
      <span class="hint">${mapWords.placesLeft(left)}</span>
    </li>`;
}

/** @param {{ choice: Choice }} props */
export const ChoiceTotal = ({ choice: { places, quote, error, awaitsProposal } }) => html`
  <${Problem} error=${error} texts=${t.problems} />
  <p class="choice-total"><span>${t.tickets}: ${awaitsProposal || (error && !places) ? '–' : places}</span>${quote && html`<b>${exactMoney(quote.total)}</b>`}</p>`;
