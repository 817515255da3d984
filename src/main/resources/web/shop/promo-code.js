/** Discount and presale codes: the one that this tab has got from a link or a field, and what it does at an event. */
import { ownWords } from '../shared/own-words.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal } from '../shared/parts.js';
import { html, useRef } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree, money, number } from '../shared/words.js';
import { useOwnHold } from './choice.js';
import { AppliedCode, CodeField, spreadCode, useAddVoucher } from './code-field.js';
import { changeExtras, useExtras } from './extras.js';
import { refreshReservations, reservations } from './holds.js';
import { eventsOfCode, promoCode, setPromoCode } from './kept-code.js';

/** @import { HoldJson, PromoCodeOfferJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

const t = ownWords({
  en: {
    havePresale: 'Have a presale code?',
    pays: (/** @type {string} */ amount) => `This voucher has ${amount}. It is used when you pay.`,
    percentOff: (/** @type {string} */ rate) => `${rate}% off each ticket.`,
    amountOff: (/** @type {string} */ amount) => `${amount} off each ticket.`,
    feeStays: 'The fee stays the same.',
    listPrices: 'The hall shows the prices without it.',
    presale: 'You can book before the sale starts.',
    opens: (/** @type {number} */ n) => `It opens ${n} more ${n === 1 ? 'seat' : 'seats'} in the hall.`,
  },
  de: {
    havePresale: 'Sie haben einen Vorverkaufscode?',
    pays: (amount) => `Auf diesem Gutschein sind ${amount}. Er wird beim Bezahlen angerechnet.`,
    percentOff: (rate) => `${rate} % Rabatt auf jede Karte.`,
    amountOff: (amount) => `${amount} Rabatt auf jede Karte.`,
    feeStays: 'Die Gebühr bleibt gleich.',
    listPrices: 'Der Saalplan zeigt die Preise ohne Rabatt.',
    presale: 'Sie können vor dem Verkaufsstart buchen.',
    opens: (n) => `Er öffnet ${n} ${n === 1 ? 'weiteren Platz' : 'weitere Plätze'} im Saal.`,
  },
});

/** @type {(event: string, code: string, replacedHold?: string) => Promise<PromoCodeOfferJson>} */
const checkPromoCode = (parent, code, replacedHold) =>
  call('booking.BookingService', 'CheckPromoCode', { parent, promoCode: code, replacedHold });

/**
 * What the tab's code does at an event. The seats that it opens become free in `sale`.
 *
 * @param {string} event
 * @param {Sale} [sale]
 * @param {HoldJson} [held] the next hold will take its place, and its uses of the code
 */
export function usePromo(event, sale, held) {
  const code = useStore(promoCode);
  const replaced = held?.promoCode && held.name;
  const { reload, ...loaded } = useLoaded(
    async () => (code ? eventsOfCode(code).then(() => checkPromoCode(event, code, replaced)) : null),
    [event, code, replaced],
  );
  // The hall stays on the screen while the same code is checked again.
  const last = useRef({ code, ...loaded });
  if (last.current.code !== code) last.current = { code };
  else if (loaded.value !== undefined || loaded.error) last.current = { code, ...loaded };
  const { error } = last.current;
  const offer = last.current.value ?? undefined;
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

/** The page then says at its top what the code does. @param {{ event: string, isPresale?: boolean }} props */
export function EventCodeField({ event, isPresale }) {
  const held = useOwnHold(event);
  const addVoucher = useAddVoucher();
  const onPromo = async (/** @type {string} */ typed) => {
    const offer = await checkPromoCode(event, typed, held?.name).catch(async (error) => {
      if (error.reason !== 'PROMO_CODE_UNKNOWN' || !(await eventsOfCode(typed))) throw error;
    });
    await spreadCode(typed, reservations.value).finally(refreshReservations);
    setPromoCode(offer?.promoCode ?? typed);
    scrollTo(0, 0);
  };
  const onVoucher = (code = '') => addVoucher(code).then(() => scrollTo(0, 0));
  return html`<${CodeField} label=${isPresale ? t.havePresale : undefined} onPromo=${onPromo} onVoucher=${onVoucher} />`;
}

/** The vouchers that wait for the checkout. */
export function VoucherNotes() {
  const { vouchers = [] } = useExtras();
  return vouchers.map(
    ({ code, name, balance = {} }) => html`
      <div class="wide code-note" key=${name}>
        <${AppliedCode} code=${`…${code.slice(-4)}`} onRemove=${() => changeExtras({ vouchers: vouchers.filter((other) => other.name !== name) })}>
          ${t.pays(money(balance))}
        <//>
      </div>`,
  );
}
