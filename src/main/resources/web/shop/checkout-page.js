/** Paying for reserved seats: what they are, how long they are kept, and the card. */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { CardForm, CardProblem } from './card-form.js';
import { EventFacts, useSale } from './event-page.js';
import { newRequestId } from '../shared/ids.js';
import { Note, Refusal, Title, Waiting, announce } from '../shared/parts.js';
import { newOrder, openOrder, pay } from './payment.js';
import { navigate } from '../shared/router.js';
import { call, serverNow } from '../shared/rpc.js';
import { SessionDeclined, withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, duration, money, w } from '../shared/words.js';

const OFFER_MS = 120_000;

export function CheckoutPage({ id, hold: holdId }) {
  const name = `events/${id}/holds/${holdId}`;
  const { value: sale, error, reload } = useSale(`events/${id}`);
  const held = useLoaded(() => withSession(() => call('booking.BookingService', 'GetHold', { name })), [name]);
  const [renewed, setRenewed] = useState(null);
  const hold = renewed ?? held.value;
  const problem = error ?? held.error;
  if (problem?.code === 'not_found') return html`<div class="narrow"><${Ended} event=${`events/${id}`} /></div>`;
  if (problem) {
    return html`<div class="narrow"><${Refusal} error=${problem} retry=${() => {
      reload();
      held.reload();
    }} /></div>`;
  }
  return html`
    <div class="narrow checkout">
      ${
        sale && hold
          ? html`<${Checkout} key=${hold.name} sale=${sale} hold=${hold} onHold=${setRenewed} />`
          : html`<${Waiting} lines=${5} />`
      }
    </div>`;
}

/** The server's countdown: milliseconds until the seats are free again. */
function useTimeLeft(hold) {
  const left = () => Date.parse(hold.expireTime) - serverNow();
  const [ms, setMs] = useState(left);
  useEffect(() => {
    setMs(left());
    const timer = setInterval(() => setMs(left()), 500);
    return () => clearInterval(timer);
  }, [hold]);
  return ms;
}

function Checkout({ sale, hold, onHold }) {
  const leftMs = useTimeLeft(hold);
  // While a payment is running, its own outcome decides, not the countdown.
  const [isPaying, setPaying] = useState(openOrder(hold) !== null);
  const [isExtended, setExtended] = useState(false);
  const seats = sale.indexesOf(hold.seats);
  if (leftMs <= 0 && !isPaying) return html`<${Ended} event=${sale.name} hold=${hold} onHold=${onHold} />`;
  const giveBack = async () => {
    await withSession(() => call('booking.BookingService', 'DeleteHold', { name: hold.name })).catch(() => {});
    navigate(`/${sale.name}`);
  };
  return html`
    <${Title}>${w.yourSeatsAreReserved}<//>
    <p class="countdown" role="timer">${w.timeLeft} <b>${duration(leftMs)}</b></p>
    ${
      leftMs < OFFER_MS &&
      !isPaying &&
      !isExtended &&
      html`
      <${MoreTime} hold=${hold} onHold=${(extended) => {
        setExtended(true);
        onHold(extended);
      }} />`
    }
    <section class="order">
      <h2>${sale.event.displayName}</h2>
      <${EventFacts} event=${sale.event} />
      <ul>${describeSeats(seats.map((seat) => sale.plan.seats[seat])).map((text) => html`<li>${text}</li>`)}</ul>
      <p class="total"><span>${w.total}</span><b>${money(hold.total)}</b></p>
    </section>
    <${Payment} hold=${hold} onPaying=${setPaying} />
    ${!isPaying && html`<p class="aside"><button class="link" onClick=${giveBack}>${w.giveBack}</button></p>`}`;
}

/** Offered once: a hold can be extended, but not for ever. */
function MoreTime({ hold, onHold }) {
  const [error, setError] = useState(null);
  if (error) return html`<${Refusal} error=${error} />`;
  const extend = async () => {
    try {
      onHold(await withSession(() => call('booking.BookingService', 'ExtendHold', { name: hold.name, ttl: '600s' })));
      announce(w.extended);
    } catch (refusal) {
      setError(refusal);
    }
  };
  return html`<${Note} title=${w.moreTime}><button class="quiet" onClick=${extend}>${w.extend}</button><//>`;
}

function Ended({ event, hold, onHold }) {
  const [error, setError] = useState(null);
  const again = async () => {
    try {
      const next = await withSession(() =>
        call('booking.BookingService', 'CreateHold', {
          parent: event,
          hold: { seats: hold.seats },
          requestId: newRequestId(),
        }),
      );
      onHold(next);
      navigate(`/${next.name}`, { replace: true });
    } catch (refusal) {
      if (!(refusal instanceof SessionDeclined)) setError(refusal);
    }
  };
  return html`
    <${Title}>${w.holdEnded}<//>
    <p>${w.holdEndedText}</p>
    ${error && html`<${Refusal} error=${error} />`}
    <p class="actions">
      ${hold && !error && html`<button class="primary" onClick=${again}>${w.reserveAgain}</button>`}
      <a class="button quiet" href="/${event}">${w.chooseOthers}</a>
    </p>`;
}

function Payment({ hold, onPaying }) {
  const cards = useLoaded(() => withSession(() => call('payment.PaymentService', 'ListPaymentMethods', {})), []);
  const [method, setMethod] = useState(null);
  const [step, setStep] = useState(null);
  const [error, setError] = useState(null);
  const form = useRef(null);
  const saved = cards.value?.paymentMethods ?? [];
  const selected = method ?? saved[0]?.name ?? '';

  const finish = async (order, isNewCard = false) => {
    setStep({});
    try {
      const booking = await pay(order, setStep);
      navigate(`/${booking.name}`, { replace: true });
    } catch (refusal) {
      setStep(null);
      onPaying(false);
      if (isNewCard && refusal.reason === 'PAYMENT_DECLINED') forgetCard(order.paymentMethod);
      if (!(refusal instanceof SessionDeclined)) setError(refusal);
    }
  };
  useEffect(() => {
    const order = openOrder(hold);
    if (order) finish(order);
  }, []);

  const submit = async () => {
    if (step) return;
    setError(null);
    setStep({});
    onPaying(true);
    try {
      const id = selected || (await saveCard(await form.current.submit()));
      await finish(newOrder(hold, id), !selected);
    } catch (problem) {
      setStep(null);
      onPaying(false);
      if (!(problem instanceof CardProblem || problem instanceof SessionDeclined)) setError(problem);
    }
  };
  if (step?.nextActionUri) return html`<${Authentication} uri=${step.nextActionUri} />`;
  return html`
    <section class="payment">
      <h2>${w.payment}</h2>
      ${error && html`<${Refusal} error=${error} />`}
      ${saved.length > 0 && html`<${SavedCards} cards=${saved} selected=${selected} onSelect=${setMethod} />`}
      ${!cards.value && !cards.error && html`<${Waiting} lines=${2} />`}
      ${(cards.value || cards.error) && !selected && html`<${CardForm} handle=${form} onEnter=${submit} />`}
      <button class="primary" disabled=${step !== null} onClick=${submit}>
        ${step ? w.paying : w.pay(money(hold.total))}
      </button>
      <p class="hint" role="status">${step?.state === 'STATE_PAYMENT_UNKNOWN' ? w.bankIsSlow : w.chargedOnce}</p>
    </section>`;
}

async function saveCard(providerPaymentMethod) {
  const requestId = newRequestId();
  const saved = await withSession(() =>
    call('payment.PaymentService', 'CreatePaymentMethod', { providerPaymentMethod, requestId }),
  );
  return saved.name;
}

/** A card that has never worked is not offered next time. If this fails, it merely stays in the list. */
const forgetCard = (name) => call('payment.PaymentService', 'DeletePaymentMethod', { name }).catch(() => {});

function SavedCards({ cards, selected, onSelect }) {
  const option = (name, text) => html`
    <label class="check">
      <input type="radio" name="card" checked=${selected === name} onChange=${() => onSelect(name)} /> ${text}
    </label>`;
  return html`
    <fieldset class="cards">
      <legend class="unseen">${w.card}</legend>
      ${cards.map((card) => option(card.name, w.savedCard(card.brand, card.last4)))}
      ${option('', w.anotherCard)}
    </fieldset>`;
}

/** 3-D Secure: the bank's page in a frame. The payment is watched from here, wherever that page leads. */
function Authentication({ uri }) {
  useEffect(() => announce(w.bankAsks), []);
  return html`
    <section class="payment">
      <h2>${w.bankAsks}</h2>
      <iframe class="bank" src=${uri} title=${w.bankPage}></iframe>
      <p class="hint">${w.bankHint} <a href=${uri} target="_blank" rel="noreferrer">${w.openBank}</a></p>
    </section>`;
}
