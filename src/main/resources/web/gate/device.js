/** How this device is set up, and its calls. */
import { call } from '../shared/rpc.js';
import { deviceStorage } from '../shared/storage.js';
import { Store } from '../shared/store.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/**
 * @typedef {object} Device
 * @property {string} [key] a gate key; without one, calls use the login
 * @property {string} [gate] its name
 * @property {EventJson} [event]
 * @property {string} [wanted] the name of the event in the link, until it is loaded
 * @property {string} [meant] the event and the day for which staff have confirmed a date that is not today's
 * @property {boolean} [usesCamera]
 * @property {boolean} [isSilent]
 */

const KEY = 'usher.gate';
export const MAX_GATE_LENGTH = 40;

/** @type {Store<Device>} */
export const device = new Store(JSON.parse(deviceStorage.getItem(KEY) ?? '{}'));

/** @param {Device} changes */
export function setUp(changes) {
  device.set({ ...device.value, ...changes });
  deviceStorage.setItem(KEY, JSON.stringify(device.value));
}

/** @param {EventJson} event */
export const chooseEvent = ({ name, displayName, startTime, duration, defaultDuration, timeZone }) =>
  setUp({ wanted: undefined, event: { name, displayName, startTime, duration, defaultDuration, timeZone } });

/**
 * The key is in the fragment, which a browser sends to no server.
 *
 * @param {{ key: string, gate: string, event: string }} settings
 */
export const setupLink = (settings) => `${location.origin}/gate#${new URLSearchParams(settings)}`;

/** Takes over what a `setupLink` has, and removes it from the address. */
export function readSetupLink() {
  const { key, gate, event } = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
  if (!key) return;
  history.replaceState(null, '', location.pathname);
  setUp({ key, gate, wanted: event, event: device.value.event?.name === event ? device.value.event : undefined });
}

/** @type {typeof call} */
export const gateCall = (service, method, message, options) =>
  call(service, method, message, {
    timeoutMs: 10_000,
    attemptMs: 5_000,
    graceMs: 500,
    ...options,
    key: device.value.key,
  });

/** @param {unknown} error */
export const isLockedOut = (error) => ['unauthenticated', 'permission_denied'].includes(Object(error).code);
