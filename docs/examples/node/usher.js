// Connects to Usher, and repeats calls until they have an outcome.
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

/** @import { MessageTypeDefinition as Message, ServiceDefinition } from '@grpc/proto-loader' */
/** @typedef {{ reason: string, metadata: Record<string, string> }} ErrorInfo */
/** @typedef {{ retryDelay?: { seconds: unknown } }} RetryInfo */
/** @typedef {{ details: { type_url: string, value: Buffer }[] }} Status */

const protos = ['usher/site/v1/site_service.proto', 'google/rpc/status.proto', 'google/rpc/error_details.proto'];
const api = loadSync(protos, { includeDirs: ['proto'], enums: String, longs: Number, defaults: true });
const statusType = /** @type {Message<object, Status>} */ (api['google.rpc.Status']);
const infoType = /** @type {Message<object, ErrorInfo>} */ (api['google.rpc.ErrorInfo']);
const retryType = /** @type {Message<object, RetryInfo>} */ (api['google.rpc.RetryInfo']);
const services = ['usher.booking.v1.BookingService', 'usher.site.v1.SiteService'].map((name) => api[name]);
const Client = grpc.makeGenericClientConstructor(
  /** @type {ServiceDefinition} */ (Object.assign({}, ...services)),
  'Usher',
);

const { USHER_TARGET: target = '', USHER_CA: caFile, USHER_TOKEN: ownToken = '' } = process.env;
const credentials = caFile ? grpc.credentials.createSsl(readFileSync(caFile)) : grpc.credentials.createInsecure();
export const client = new Client(target, credentials, {
  'grpc.service_config': readFileSync('service-config.json', 'utf8'),
  'grpc.service_config_disable_resolution': 1,
  'grpc.keepalive_time_ms': 1_000,
  'grpc.keepalive_timeout_ms': 1_000,
  // Every node's certificate has this name.
  ...(caFile && target.startsWith('ipv4:') && { 'grpc.ssl_target_name_override': 'localhost' }),
});

/** An error that a repeated call would get too. After one that is not final, an earlier attempt may still book. */
export class Refusal extends Error {
  constructor(/** @type {string} */ message, /** @type {ErrorInfo} */ { reason, metadata }) {
    super(message);
    this.reason = reason;
    this.isFinal = metadata.final === 'true';
  }
}

/** Returns no bytes if the error does not come from Usher, as when the connection breaks. */
function detail(/** @type {grpc.ServiceError} */ error, /** @type {string} */ type) {
  const [status = ''] = error.metadata.get('grpc-status-details-bin');
  const { details } = statusType.deserialize(Buffer.from(status));
  return details.find((each) => each.type_url.endsWith(`/google.rpc.${type}`))?.value ?? Buffer.alloc(0);
}

/**
 * Repeats the same request until it has an outcome, with pauses that grow. Throws a Refusal.
 *
 * @template R
 * @param {string} method
 * @param {object} request
 * @param {{ token?: string, address?: string, isDecided?: (response: R) => boolean }} [options] `address` is the
 *   network address of the buyer for whom a server calls
 * @returns {Promise<R>}
 */
export async function call(method, request, { token = ownToken, address, isDecided = () => true } = {}) {
  const send = promisify(client[method].bind(client));
  const headers = grpc.Metadata.fromHttp2Headers({ authorization: `Bearer ${token}`, 'x-forwarded-for': address });
  for (let seconds = 1; ; seconds = Math.min(2 * seconds, 16)) {
    try {
      const response = await send(request, headers, { deadline: Date.now() + 10_000 });
      if (isDecided(response)) return response;
    } catch (thrown) {
      const error = /** @type {grpc.ServiceError} */ (thrown);
      const refusal = new Refusal(error.message, infoType.deserialize(detail(error, 'ErrorInfo')));
      const isTemporary =
        [grpc.status.UNAVAILABLE, grpc.status.DEADLINE_EXCEEDED].includes(error.code) ||
        ['', 'OVERLOADED', 'RATE_LIMITED'].includes(refusal.reason);
      if (refusal.isFinal || !isTemporary) throw refusal;
      console.error(`Repeating after ${error.message}`);
      const { retryDelay } = retryType.deserialize(detail(error, 'RetryInfo'));
      seconds = Math.max(seconds, Number(retryDelay?.seconds ?? 0));
    }
    await setTimeout(1000 * seconds * (1 + Math.random() / 2));
  }
}
