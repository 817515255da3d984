// Books a seat for each line of input: REQUEST_ID EVENT SEAT CARD.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

/** @import { MessageTypeDefinition as Message, ServiceDefinition } from '@grpc/proto-loader' */
/** @typedef {{ name: string, state: string }} Booking */
/** @typedef {{ reason: string, metadata: Record<string, string> }} ErrorInfo */
/** @typedef {{ retryDelay?: { seconds: unknown } }} RetryInfo */
/** @typedef {{ details: { type_url: string, value: Buffer }[] }} Status */

const protos = ['usher/booking/v1/booking_service.proto', 'google/rpc/status.proto', 'google/rpc/error_details.proto'];
const api = loadSync(protos, { includeDirs: ['proto'], enums: String, defaults: true });
const statusType = /** @type {Message<object, Status>} */ (api['google.rpc.Status']);
const infoType = /** @type {Message<object, ErrorInfo>} */ (api['google.rpc.ErrorInfo']);
const retryType = /** @type {Message<object, RetryInfo>} */ (api['google.rpc.RetryInfo']);
const service = /** @type {ServiceDefinition} */ (api['usher.booking.v1.BookingService']);
const BookingService = grpc.makeGenericClientConstructor(service, 'BookingService');

const { USHER_TARGET: target = '', USHER_CA: caFile, USHER_TOKEN: token } = process.env;
const credentials = caFile ? grpc.credentials.createSsl(readFileSync(caFile)) : grpc.credentials.createInsecure();
const bookings = new BookingService(target, credentials, {
  'grpc.service_config': readFileSync('service-config.json', 'utf8'),
  'grpc.service_config_disable_resolution': 1,
  'grpc.keepalive_time_ms': 1_000,
  'grpc.keepalive_timeout_ms': 1_000,
  // Every node's certificate has this name.
  ...(caFile && target.startsWith('ipv4:') && { 'grpc.ssl_target_name_override': 'localhost' }),
});
/** @type {(request: object, headers: grpc.Metadata, options: grpc.CallOptions) => Promise<Booking>} */
const createBooking = promisify(bookings.createBooking.bind(bookings));
const authorization = grpc.Metadata.fromHttp2Headers({ authorization: `Bearer ${token}` });

/** Returns no bytes if the error does not come from Usher, as when the connection breaks. */
function detail(/** @type {grpc.ServiceError} */ error, /** @type {string} */ type) {
  const [status = ''] = error.metadata.get('grpc-status-details-bin');
  const { details } = statusType.deserialize(Buffer.from(status));
  return details.find((each) => each.type_url.endsWith(`/google.rpc.${type}`))?.value ?? Buffer.alloc(0);
}

/** Repeats the same request until it has an outcome, with pauses that grow. */
async function book(/** @type {object} */ request) {
  for (let seconds = 1; ; seconds = Math.min(2 * seconds, 16)) {
    try {
      const { state, name } = await createBooking(request, authorization, { deadline: Date.now() + 10_000 });
      if (['STATE_CONFIRMED', 'STATE_CANCELLED', 'STATE_PAYMENT_FAILED'].includes(state)) return `${state} ${name}`;
    } catch (thrown) {
      const error = /** @type {grpc.ServiceError} */ (thrown);
      const { reason, metadata } = infoType.deserialize(detail(error, 'ErrorInfo'));
      if (metadata.final === 'true') return `REFUSED ${reason}`;
      const temporary = [grpc.status.UNAVAILABLE, grpc.status.DEADLINE_EXCEEDED].includes(error.code);
      // An earlier attempt may still book, so keep the request id.
      if (!temporary && !['', 'OVERLOADED', 'RATE_LIMITED'].includes(reason)) throw error;
      console.error(`Repeating after ${error.message}`);
      const { retryDelay } = retryType.deserialize(detail(error, 'RetryInfo'));
      seconds = Math.max(seconds, Number(retryDelay?.seconds ?? 0));
    }
    await setTimeout(1000 * seconds * (1 + Math.random() / 2));
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const [requestId, event, seat, card] = line.trim().split(/\s+/);
  const booking = { seats: [`events/${event}/seats/${seat}`] };
  console.log(await book({ parent: `events/${event}`, booking, providerPaymentMethod: card, requestId }));
}
bookings.close();
