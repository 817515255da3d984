// The back end of a company's own site. It has its own users and its own payment provider, and Usher has the seats.
// USHER_TOKEN is an API key with the role site. The guide is docs/guides/own-site.md.
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { json } from 'node:stream/consumers';
import { call, Refusal } from './usher.js';

/** @typedef {{ currencyCode: string, units: number, nanos: number }} Money */
/** @typedef {{ id: string, email: string, name?: string }} User */
/** @typedef {{ user: User, event: string, seats: string[] }} Wish */
/** @typedef {{ id: string, user: string, hold: string, total: string, outcome: string | null }} Order */
/** @typedef {{ name: string, state: string, tickets: { code: string }[] }} Booking */
/** @typedef {{ name: string, amount: Money, paymentReference: string }} Refund */

const { SITE_PORT: port = '8080', SITE_DATABASE: file = ':memory:' } = process.env;
const database = new DatabaseSync(file);
database.exec(`
  CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, user TEXT, hold TEXT, total TEXT, outcome TEXT);
  CREATE TABLE IF NOT EXISTS provider (key TEXT PRIMARY KEY, payment TEXT, cents INTEGER);
`);
const sql = database.createTagStore();

/** Stands in for your payment provider. Like a real one, it moves money once for each idempotency key. */
const provider = {
  /** @type {(key: string, payment: string, amount: Money, sign: number) => void} */
  move(key, payment, { units, nanos }, sign) {
    sql.run`INSERT OR IGNORE INTO provider VALUES (${key}, ${payment}, ${sign * (100 * units + nanos / 1e7)})`;
  },
  /** Returns the payment's id. @type {(key: string, amount: Money) => Promise<string>} */
  async charge(key, amount) {
    this.move(`charge ${key}`, `pay-${key}`, amount, 1);
    return `pay-${key}`;
  },
  /** Returns the refund's id. @type {(key: string, payment: string, amount: Money) => Promise<string>} */
  async refund(key, payment, amount) {
    this.move(`refund ${key}`, payment, amount, -1);
    return `re-${payment}-${key.split('/').at(-1)}`;
  },
};

const findOrder = (/** @type {string} */ id) =>
  /** @type {Order | undefined} */ (sql.get`SELECT * FROM orders WHERE id = ${id}`);

/**
 * Holds seats for a user, and stores the order before any money moves.
 *
 * @param {string} id the site's own order number
 * @param {Wish} wish
 * @param {string} [address] the user's network address, for Usher's limits
 */
async function open(id, { user, event, seats }, address) {
  /** @type {{ token: string }} */
  const { token } = await call('CreateSiteSession', { siteUserId: user.id, email: user.email, displayName: user.name });
  const parent = `events/${event}`;
  const request = { parent, hold: { seats: seats.map((seat) => `${parent}/seats/${seat}`) }, requestId: id };
  /** @type {{ name: string, total: Money }} */
  const hold = await call('CreateHold', request, { token, address });
  sql.run`INSERT OR IGNORE INTO orders VALUES (${id}, ${user.id}, ${hold.name}, ${JSON.stringify(hold.total)}, NULL)`;
  return /** @type {Order} */ (findOrder(id));
}

/**
 * Takes the money and books the hold, or gives the money back. Every step can be repeated, also after a crash.
 *
 * @param {Order} order
 * @returns {Promise<string>} the outcome as JSON
 */
async function complete({ id, user, hold, total, outcome }) {
  if (outcome) return outcome;
  const amount = JSON.parse(total);
  const paymentReference = await provider.charge(id, amount);
  let result;
  try {
    const request = { hold, siteUserId: user, paymentReference, amount, buyerOrderNumber: id };
    /** @type {Booking} */
    const booking = await call('BookPaidHold', request);
    result = { booking: booking.name, tickets: booking.tickets.map(({ code }) => code) };
  } catch (error) {
    // After any other error the order stays open, since an earlier attempt may have booked.
    if (!(error instanceof Refusal && error.isFinal)) throw error;
    await provider.refund(id, paymentReference, amount);
    result = { refused: error.reason };
  }
  sql.run`UPDATE orders SET outcome = ${JSON.stringify(result)} WHERE id = ${id}`;
  return JSON.stringify(result);
}

/** Makes all refunds that the site owes, for returned tickets and cancelled events. */
async function makeRefunds() {
  for (;;) {
    /** @type {{ refunds: Refund[] }} */
    const { refunds } = await call('ListSiteRefunds', {});
    if (refunds.length === 0) return;
    for (const { name, amount, paymentReference } of refunds) {
      const refundReference = await provider.refund(name, paymentReference, amount);
      await call('ConfirmSiteRefund', { name, refundReference });
    }
  }
}

/** Finishes what a crash or a lost webhook has left. */
async function catchUp() {
  for (const order of sql.all`SELECT * FROM orders WHERE outcome IS NULL`) {
    await complete(/** @type {Order} */ (order)).catch(console.error);
  }
  await makeRefunds().catch(console.error);
}

/** Returns the body of the response, or nothing for an unknown path. */
async function route(/** @type {import('node:http').IncomingMessage} */ request) {
  const [, collection, id = ''] = (request.url ?? '').split('/').map(decodeURIComponent);
  switch (`${request.method} /${collection}`) {
    case 'PUT /orders': {
      // A real site takes the user from its own login, and not from the request.
      const wish = /** @type {Wish} */ (await json(request));
      return complete(findOrder(id) ?? (await open(id, wish, request.socket.remoteAddress)));
    }
    case 'POST /webhook':
      // The message only says when to look, so a forged one does no harm. Verify any message that you act on.
      makeRefunds().catch(console.error);
      return '{}';
    case 'DELETE /users':
      return JSON.stringify(await call('EraseSiteBuyer', { siteUserId: id }));
    case 'GET /payments':
      return JSON.stringify(sql.all`SELECT payment, sum(cents) AS cents FROM provider GROUP BY payment`);
    default:
      return undefined;
  }
}

createServer(async (request, response) => {
  response.setHeader('content-type', 'application/json');
  try {
    const body = await route(request);
    response.writeHead(body ? 200 : 404).end(body);
  } catch (error) {
    console.error(error);
    const reason = error instanceof Refusal ? error.reason : undefined;
    response.writeHead(reason ? 409 : 500).end(JSON.stringify({ refused: reason }));
  }
}).listen(Number(port), '127.0.0.1', () => console.log(`Listening at http://127.0.0.1:${port}`));

setInterval(catchUp, 60_000);
await catchUp();
