/** Discount and presale codes: the one that this tab has got from a link or a field, and what it does at an event. */
import { useAction } from '../shared/action.js';
import { ownWords } from '../shared/own-words.js';
import { Lazy } from '../shared/page-loader.js';
import { announce, Refusal } from '../shared/parts.js';
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree, money, number, w } from '../shared/words.js';
import { eventsOfCode, promoCode, setPromoCode } from './kept-code.js';

/** @import { PromoCodeOfferJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

const t = ownWords({
  en: {
    have: 'Have a code?',
    havePresale: 'Have a presale code?',
    apply: 'Apply',
    named: (/** @type {string} */ code) => `Code ${code}`,
    remove: 'Remove the code',
    percentOff: (/** @type {string} */ rate) => `${rate}% off each ticket.`,
    amountOff: (/** @type {string} */ amount) => `${amount} off each ticket.`,
    feeStays: 'The fee stays the same.',
    listPrices: 'The hall shows the prices without it.',
    presale: 'You can book before the sale starts.',
    opens: (/** @type {number} */ n) => `It opens ${n} more ${n === 1 ? 'seat' : 'seats'} in the hall.`,
  },
  de: {
    have: 'Sie haben einen Code?',
    havePresale: 'Sie haben einen Vorverkaufscode?',
    apply: 'Einlösen',
    named: (code) => `Code ${code}`,
    remove: 'Code entfernen',
    percentOff: (rate) => `${rate} % Rabatt auf jede Karte.`,
    amountOff: (amount) => `${amount} Rabatt auf jede Karte.`,
    feeStays: 'Die Gebühr bleibt gleich.',
    listPrices: 'Der Saalplan zeigt die Preise ohne Rabatt.',
    presale: 'Sie können vor dem Verkaufsstart buchen.',
    opens: (n) => `Er öffnet ${n} ${n === 1 ? 'weiteren Platz' : 'weitere Plätze'} im Saal.`,
  },
});

/** @type {(event: string, code: string) => Promise<PromoCodeOfferJson>} */
const check = (parent, code) => call('booking.BookingService', 'CheckPromoCode', { parent, promoCode: code });

/**
 * What the tab's code does at an event. The seats that it opens become free in `sale`.
 *
 * @param {string} event
 * @param {Sale} [sale]
 */
export function usePromo(event, sale) {
  const code = useStore(promoCode);
  const { value, error, reload } = useLoaded(
    async () => (code ? eventsOfCode(code).then(() => check(event, code)) : null),
    [event, code],
  );
  // The hall stays on the screen while the same code is checked again.
  const last = useRef(/** @type {{ code: string, offer?: PromoCodeOfferJson | null }} */ ({ code }));
  if (value !== undefined || error || last.current.code !== code) last.current = { code, offer: value };
  const offer = last.current.offer ?? undefined;
  const isChecking = Boolean(code) && !offer && !error;
  if (sale && !isChecking) sale.open(offer?.openedSeats ?? NO_SEATS);
  return { code, offer, error, isChecking, reload };
}

/** @type {number[]} */
const NO_SEATS = [];

/**
 * The price of a seat at the full price, less the discount.
 *
 * @type {(sale: Sale, seat: number, offer?: PromoCodeOfferJson) => ReturnType<Sale['price']>}
 */
export const priceWith = (sale, seat, offer) =>
  offer?.prices?.find(({ category, kindId }) => kindId === 'full' && category === sale.plan.seats[seat].category)
    ?.price ?? sale.price(seat);

/**
 * Says what the tab's code does here, or why it does nothing.
 *
 * @param {{ sale: Sale, promo: ReturnType<typeof usePromo> }} props
 */
export function CodeNote({ sale, promo: { code, offer, error } }) {
  if (!offer && !error) return null;
  if (Object(error).reason === 'PROMO_CODE_UNKNOWN')
    return html`<div class="wide code-note"><${Lazy} module="code-events.js" component="WhereCodeWorks" props=${{ isElsewhere: true }} /></div>`;
  const { discount: { percent, amount } = {}, opensPresale, openedSeats = [] } = offer ?? {};
  const off = percent ? t.percentOff(number(percent)) : amount && t.amountOff(money(amount));
  const effects = [
    opensPresale && t.presale,
    openedSeats.length > 0 && t.opens(openedSeats.length),
    off,
    off && !isFree(sale.event.fee) && t.feeStays,
    off && t.listPrices,
  ];
  return html`
    <div class="wide code-note">
      <${AppliedCode} code=${offer?.promoCode ?? code} onRemove=${() => setPromoCode('')}>
        ${effects.filter(Boolean).join(' ')}
      <//>
      ${error && html`<${Refusal} error=${error} />`}
    </div>`;
}

/** @param {{ event: string, isPresale?: boolean }} props */
export function EventCodeField({ event, isPresale }) {
  const apply = async (/** @type {string} */ typed) => {
    const offer = await check(event, typed).catch(async (error) => {
      if (error.reason !== 'PROMO_CODE_UNKNOWN' || !(await eventsOfCode(typed))) throw error;
    });
    setPromoCode(offer?.promoCode ?? typed);
    scrollTo(0, 0);
  };
  return html`<${CodeField} label=${isPresale ? t.havePresale : t.have} onApply=${apply} />`;
}

/** @param {{ code: string, isLocked?: boolean, onRemove: () => void, children: unknown }} props */
export const AppliedCode = ({ code, isLocked, onRemove, children }) => html`
  <p class="applied-code">
    <span><b>${t.named(code)}</b> ${children}</span>
    <button type="button" class="link" aria-label=${t.remove} disabled=${isLocked} onClick=${() => onRemove()}>
      ${w.removeCard}
    </button>
  </p>`;

/**
 * Closed at first: an open field sends buyers away to look for a code.
 *
 * @param {{ label?: string, isLocked?: boolean, onApply: (code: string) => Promise<unknown> }} props
 */
export function CodeField({ label = t.have, isLocked, onApply }) {
  const [isOpen, setOpen] = useState(false);
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useEffect(() => input.current?.focus(), [isOpen]);
  const { run, isBusy, error } = useAction(async () => {
    const code = input.current?.value.trim();
    if (!code) return;
    await onApply(code);
    announce(t.named(code));
  });
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    run();
  };
  if (!isOpen) {
    return html`<button class="link code-opener" disabled=${isLocked} onClick=${() => setOpen(true)}>${label}</button>`;
  }
  return html`
    <form class="code-field" onSubmit=${submit}>
      <label class="field">
        <span>${w.code}</span>
        <input ref=${input} required maxlength="64" autocomplete="off" autocapitalize="characters" spellcheck=${false} />
      </label>
      <button class="quiet" disabled=${isBusy || isLocked}>${t.apply}</button>
      ${error && html`<${Refusal} error=${error} />`}
    </form>`;
}
