// Books a seat for each line of input: REQUEST_ID EVENT SEAT CARD.
import { createInterface } from 'node:readline';
import { call, client, Refusal } from './usher.js';

/** @param {{ name: string, state: string }} booking */
const isDecided = ({ state }) => ['STATE_CONFIRMED', 'STATE_CANCELLED', 'STATE_PAYMENT_FAILED'].includes(state);

async function book(/** @type {object} */ request) {
  try {
    const { state, name } = await call('CreateBooking', request, { isDecided });
    return `${state} ${name}`;
  } catch (error) {
    if (error instanceof Refusal && error.isFinal) return `REFUSED ${error.reason}`;
    // An earlier attempt may still book, so keep the request id.
    throw error;
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const [requestId, event, seat, card] = line.trim().split(/\s+/);
  const booking = { seats: [`events/${event}/seats/${seat}`] };
  console.log(await book({ parent: `events/${event}`, booking, providerPaymentMethod: card, requestId }));
}
client.close();
