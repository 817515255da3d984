/** The lines of a sale: a count for each standing area and each kind of ticket, with its seats and its sum. */
import { exactMoney } from '../office/amounts.js';
import { t as mapWords } from '../shared/map-words.js';
import { Note, Waiting } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { sum, w } from '../shared/words.js';
import { NotKept } from '../shop/not-kept.js';
import { api } from '../staff/api.js';
import { NumberField, SelectField, TextField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { FULL } from './kind-counts.js';
import { nameOfSeats } from './parts.js';
import { MAX_PLACES } from './seat-choice.js';
import { t } from './words.js';

/** @import { TicketKindJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Area, Choice } from './seat-choice.js' */

/** @typedef {{ sale: Sale, choice: Choice }} Props */

/** Gives the keyboard to the first number, which the next digit then replaces. */
export function focusCount() {
  const counts = /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll('.quoted input')]);
  const count = counts.find(({ value }) => value) ?? counts[0];
  count?.focus();
  count?.select();
}

/**
 * Returns the properties of a change's panel. The keyboard begins on its numbers, where Enter calls `goOn` as soon as
 * the sums are current.
 *
 * @param {Choice} choice
 * @param {'loading' | 'current' | 'refused'} sums
 * @param {() => void} goOn
 */
export function useCountKeys({ awaitsProposal, canSell }, sums, goOn) {
  const [isAsked, setAsked] = useState(false);
  useLayoutEffect(() => {
    // Each tick in the list of old tickets makes a new panel.
    if (!awaitsProposal && !document.activeElement?.closest('.check-list')) focusCount();
  }, [awaitsProposal]);
  useLayoutEffect(() => {
    if (!isAsked || (sums === 'loading' && canSell)) return;
    setAsked(false);
    if (sums === 'current') goOn();
  }, [isAsked, sums, canSell]);
  /** @param {KeyboardEvent & { target: HTMLElement }} press */
  const onKeyDown = (press) => {
    if (press.key !== 'Enter' || !press.target.matches('.quoted input')) return;
    // Otherwise the same press would also reach the control that gets the keyboard.
    press.preventDefault();
    setAsked(true);
  };
  return { 'aria-busy': isAsked, onKeyDown };
}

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
    ${choice.isShort && html`<${Note} title=${t.noneBeside} />`}
    ${choice.places > MAX_PLACES && html`<${Note} title=${t.tooMany(MAX_PLACES)} />`}`;
}

/** @param {{ choice: Choice }} props */
function CodeField({ choice }) {
  const discounts = (choice.quote?.ticketPrices ?? []).flatMap(({ discount }) => discount ?? []);
  /** Enter goes back to the counts, where the next one sells. @param {KeyboardEvent} press */
  const onKeyDown = ({ key }) => key === 'Enter' && focusCount();
  return html`
    <${TextField} label=${t.code} name="promoCode" aria-keyshortcuts="D" maxlength="40" hint=${discounts.length > 0 && t.discount(exactMoney(sum(discounts)))}
      value=${choice.typedCode} onChange=${choice.typeCode} onBlur=${choice.applyCode} onKeyDown=${onKeyDown} />`;
}

/** @param {Props & { kind: TicketKindJson }} props */
function KindLine({ sale, choice, kind: { kindId = '', displayName, needsProof } }) {
  const { quote, kindIds, counts } = choice;
  /** @type {(item: unknown, position: number) => boolean} */
  const isOwn = (_, position) => kindIds[position] === kindId;
  const prices = (quote?.ticketPrices ?? []).filter(isOwn).map(({ price }) => price ?? {});
  const seats = nameOfSeats(sale, quote?.seats?.filter(isOwn));
  const isFull = kindId === FULL;
  return html`
    <li>
      <${NumberField} label=${needsProof ? `${displayName} (${t.proof})` : displayName} name=${isFull ? 'count' : `count-${kindId}`} placeholder="0"
        aria-keyshortcuts=${isFull && sale.plan.numbered > 0 ? 'N' : undefined} value=${counts[kindId]}
        onChange=${(/** @type {number} */ count) => choice.setCount(kindId, count)} />
      <span>${prices.length > 0 && exactMoney(sum(prices))}</span>
      ${seats && html`<small>${seats}</small>`}
    </li>`;
}

/** @param {Props} props blocked standing places cannot be picked on the map */
function BlockField({ sale, choice }) {
  const { blocks } =
    useLoaded(() => api('booking.BookingService', 'ListBlocks', { parent: sale.name }), []).value ?? {};
  if (!blocks || Object.keys(choice.standing).length === 0) return null;
  return html`<${SelectField} label=${t.fromBlock} name="block" value=${choice.wish.block} onChange=${choice.setBlock}
    options=${[['', t.noBlock], ...blocks.map(({ label }) => [label, label])]} />`;
}

/** @param {Props & { area: Area }} props */
function AreaLine({ sale, choice, area }) {
  const [left, setLeft] = useState(sale.freeCount(area.seats));
  useEffect(() => sale.subscribe(() => setLeft(sale.freeCount(area.seats))), [sale]);
  return html`
    <li>
      <${NumberField} label="${area.displayName}, ${t.standing}" name="count-in-${area.areaId}" placeholder="0" value=${choice.standing[area.areaId]}
        aria-keyshortcuts=${sale.plan.numbered === 0 && area === sale.plan.areas[0] ? 'N' : undefined} onChange=${(/** @type {number} */ count) => choice.setStanding(area, count)} />
      <span class="hint">${mapWords.placesLeft(left)}</span>
    </li>`;
}

/** @param {{ choice: Choice, lost?: string }} props `lost` names the chosen seats that somebody else has taken */
export const ChoiceTotal = ({ choice: { places, quote, error, awaitsProposal }, lost }) => html`
  <${Problem} error=${error} texts=${{ ...t.problems, ...(lost && { SEAT_UNAVAILABLE: t.lostSeats(lost) }) }} />
  <p class="choice-total"><span>${t.tickets}: ${awaitsProposal || (error && !places) ? '–' : places}</span>${quote && html`<b>${exactMoney(quote.total)}</b>`}</p>`;
