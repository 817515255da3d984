/**
 * "2 seats, together, up to 45 €", and up to three offers for it. The node chooses them by the same rule as the
 * log does; it promises nothing before they are reserved.
 */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { t } from '../shared/map-words.js';
import { ownWords } from '../shared/own-words.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal } from '../shared/parts.js';
import { WHEELCHAIR } from '../shared/plan.js';
import { load } from '../shared/load.js';
import { call } from '../shared/rpc.js';
import { describeSeats, isFree, money, price, sum, w } from '../shared/words.js';
import { priceWith } from './promo-code.js';
import { SeatStepper } from './seat-stepper.js';

const words = ownWords({
  en: {
    highestPrice: 'Highest price for a seat',
    anyPrice: 'at any price',
    upTo: (price) => `up to ${price}`,
    soldOutHint: 'All seats are taken. Reserved seats that are not paid for come back here.',
    noneFound: (n, together) =>
      together && n > 1
        ? `There are no ${n} free seats side by side at this price. Try fewer, a higher price, or apart.`
        : 'There are not enough free seats at this price. Try fewer, or a higher price.',
    noWheelchairSpace:
      'There is no free wheelchair space with enough seats beside it at this price. Try fewer seats, or ask the box office.',
  },
  de: {
    highestPrice: 'Höchster Preis für einen Platz',
    anyPrice: 'zu jedem Preis',
    upTo: (price) => `bis ${price}`,
    soldOutHint: 'Alle Plätze sind vergeben. Reservierte Plätze, die nicht bezahlt werden, erscheinen wieder hier.',
    noneFound: (n, together) =>
      together && n > 1
        ? `Zu diesem Preis sind keine ${n} Plätze nebeneinander frei. Versuchen Sie es mit weniger, zu einem höheren Preis oder getrennt.`
        : 'Zu diesem Preis sind nicht genug Plätze frei. Versuchen Sie es mit weniger oder zu einem höheren Preis.',
    noWheelchairSpace:
      'Zu diesem Preis ist kein Rollstuhlplatz mit genug Plätzen daneben frei. Versuchen Sie es mit weniger Plätzen, oder fragen Sie die Theaterkasse.',
  },
});

/** Offers that others have taken are replaced no sooner, because all open pages ask at once. */
const REFRESH_MS = 3_000;
/** The limit of SuggestSeats. */
const MAX_EXCLUDED = 500;

const suggest = (request) => call('booking.BookingService', 'SuggestSeats', request);

/**
 * Returns the offers, the best first: `{ seats: [index], adjacent, notKept }`.
 *
 * @param wish count; upTo: the category with the highest price; together: side by side; accessible: with a
 *   wheelchair space; near: a seat to be near to, instead of the stage; except: seats not to offer;
 *   follows: the earlier seats that the first offer is to be like
 */
export async function findOffers(sale, { count, upTo, together = true, accessible, near, except = [], follows }) {
  const idOf = (seat) => sale.plan.seats[seat]?.seatId;
  const { offers = [] } = await suggest({
    parent: sale.name,
    count,
    allowSplit: !together,
    accessible,
    maxPriceCategory: upTo,
    nearSeatId: idOf(near),
    excludedSeatIds: except.slice(-MAX_EXCLUDED).map(idOf),
    follows,
  });
  return offers.map((offer) => ({ ...offer, seats: sale.indexesOf(offer.seats.map(({ name }) => name)) }));
}

export function BestSeats({ sale, limit, chosen, isQuiet, promo, follows, onFound, onUnmet }) {
  // Companions' seats have a price of their own, but nobody can ask for it.
  const prices = sale.prices.filter(({ isForAll }) => isForAll);
  const [wish, setWish] = useState({ count: Math.min(2, limit), upTo: '', together: true, accessible: false });
  /** The offers, and the seats of earlier ones for the same wish. */
  const [{ offers, except, hint, error }, setFound] = useState({ offers: [], except: [] });
  const asked = useRef(0);
  const list = useRef(null);
  const party = useRef();
  const picked = offers.findIndex(({ seats }) => String(seats) === String(chosen));
  const { count, upTo, together, accessible } = wish;

  const ask = async (next, shown) => {
    const turn = ++asked.current;
    try {
      let found = await findOffers(sale, { ...next, follows, except: shown });
      const isAtEnd = found.length === 0 && shown.length > 0;
      if (isAtEnd) found = await findOffers(sale, { ...next, follows });
      if (turn !== asked.current) return;
      const reason = next.accessible ? words.noWheelchairSpace : words.noneFound(next.count, next.together);
      const none = sale.isSoldOut() && !next.accessible ? words.soldOutHint : reason;
      setFound({ offers: found, except: isAtEnd ? [] : shown, hint: found.length === 0 ? none : isAtEnd && t.noOtherSeats });
      onUnmet(found.length === 0 ? next : undefined);
      // Stays with the price that the buyer has picked.
      const same = picked > 0 && found.find(({ seats }) => sale.plan.kind[seats[0]] === sale.plan.kind[chosen[0]]);
      if (found.length > 0) onFound((same || found[0]).seats);
      else if (picked >= 0) onFound([]);
      if (offers.length === 0) requestAnimationFrame(() => reveal(list.current));
    } catch (failure) {
      if (turn === asked.current) setFound({ offers: [], except: [], error: failure });
    }
  };
  const change = (part) => {
    party.current = undefined;
    setWish({ ...wish, ...part });
    // Seats that were chosen by hand stay.
    if (picked >= 0 || (asked.current > 0 && chosen.length === 0)) {
      ask({ ...wish, ...part }, []);
    } else {
      asked.current &&= asked.current + 1;
      setFound({ offers: [], except: [] });
    }
  };
  const submit = async (event) => {
    event.preventDefault();
    ask({ ...wish, ...(await party.current) }, picked < 0 ? [] : [...except, ...offers.flatMap(({ seats }) => seats)]);
  };

  // Until the buyer changes the wish, it is that of the party whose seats these follow.
  useEffect(() => {
    const read =
      follows &&
      suggest({ parent: sale.name, follows }).then(
        (found) => {
          const own = { count: Math.min(found.count, limit), accessible: Boolean(found.accessible) };
          if (party.current === read) setWish((now) => ({ ...now, ...own }));
          return own;
        },
        () => {},
      );
    party.current = read;
  }, [JSON.stringify(follows)]);

  useEffect(() => {
    let timer;
    let isCurrent = true;
    const isGone = ({ seats }) => !seats.every((seat) => sale.isFree(seat));
    const refresh = async () => {
      const turn = asked.current;
      const found = await findOffers(sale, { ...wish, follows, except }).catch(() => []);
      if (!isCurrent || turn !== asked.current) return;
      const kept = offers.filter((offer) => !isGone(offer));
      const isNew = ({ seats }) => !kept.some((offer) => offer.seats.some((seat) => seats.includes(seat)));
      const fresh = found.filter(isNew);
      setFound({ except, offers: offers.flatMap((offer) => (isGone(offer) ? fresh.splice(0, 1) : [offer])) });
    };
    const check = () => {
      // In a rush the next offers would be gone as soon.
      if (offers.some(isGone) && load.state === 'calm') timer ??= setTimeout(refresh, REFRESH_MS);
    };
    check();
    const stop = sale.subscribe(check);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      stop();
    };
  }, [sale, offers]);

  return html`
    <form class="wish" onSubmit=${submit}>
      <${SeatStepper} count=${count} limit=${limit} onChange=${change} />
      ${
        prices.length > 1 &&
        html`
        <label class="select">
          <span class="unseen">${words.highestPrice}</span>
          <select value=${upTo} onChange=${(event) => change({ upTo: event.target.value })}>
            <option value="">${words.anyPrice}</option>
            ${prices.slice(1).map(
              ({ amount, categories }) => html`
              <option value=${categories[0]}>${isFree(amount) ? w.free : words.upTo(money(amount))}</option>`,
            )}
          </select>
        </label>`
      }
      <div class="options">
        <label class="check">
          <input type="checkbox" checked=${together || accessible} disabled=${accessible || count === 1}
            onChange=${(event) => change({ together: event.target.checked })} />
          ${w.sideBySide}
        </label>
        ${
          sale.plan.access.includes(WHEELCHAIR) &&
          html`
          <label class="check">
            <input type="checkbox" checked=${accessible}
              onChange=${(event) => change({ accessible: event.target.checked })} />
            ${w.withWheelchair}
          </label>`
        }
      </div>
      <button class=${isQuiet ? 'quiet' : 'primary'}>${picked < 0 ? w.findBest : t.otherSeats}</button>
      <p class="hint" role="status">${hint}</p>
      ${error && html`<${Refusal} error=${error} />`}
      ${
        offers.length > 0 &&
        html`
        <div class="offers" role="group" aria-label=${t.offers} ref=${list}>
          ${offers.map(
            (offer, i) => html`
            <${Offer} sale=${sale} offer=${offer} promo=${promo} isPicked=${i === picked} onPick=${() => onFound(offer.seats)} />`,
          )}
        </div>`
      }
      ${offers[picked]?.notKept && html`<${Lazy} module="not-kept.js" component="NotKept" props=${{ terms: offers[picked].notKept }} />`}
    </form>`;
}

/** On a phone the hall is below the offers, and both should be in sight. */
function reveal(offers) {
  if (matchMedia('(max-width: 56rem)').matches) offers?.scrollIntoView({ block: 'start' });
}

function Offer({ sale, offer: { seats, adjacent }, promo, isPicked, onPick }) {
  return html`
    <button type="button" aria-pressed=${isPicked} onClick=${onPick}>
      <b><i class="swatch seat-${sale.plan.kind[seats[0]] + 1}"></i>${price(sum(seats.map((seat) => priceWith(sale, seat, promo))))}</b>
      <span>${describeSeats(seats.map((seat) => sale.plan.seats[seat])).join('; ')}${!adjacent && ` (${t.apart})`}</span>
    </button>`;
}
