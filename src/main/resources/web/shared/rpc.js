/**
 * Calls to the cluster: the Connect protocol with JSON, over fetch.
 *
 *   import { call, stream, onConnection } from './rpc.js';
 *
 *   const { events = [] } = await call('catalog.CatalogService', 'ListEvents', {});
 *   const close = stream('booking.BookingService', 'WatchSeats',
 *     () => ({ parent: 'events/hamlet', startRevision: seen, mapOnly: true }),
 *     { onMessage: (message) => { seen = message.revision; } });
 *
 * A node that cannot be reached, is silent or answers "unavailable" is left for the next one (route.js), and the call is
 * repeated there. Give every change a requestId, so that its repetition is not a second change.
 * In a rush a node answers with the call's place in its line, or the proxy names a pause. The call then waits, and keeps
 * its node. repetition.js decides when a request is repeated, and reports the place.
 * onConnection tells when the page is looking for a node and when it has moved to another.
 * Only a failure of the network counts as a lost connection: an error of a script is thrown as it is, and not retried.
 * Fields with default values are missing in answers, and 64-bit numbers are strings (proto3 JSON).
 */
import { readDetails } from './error-details.js';
import { isIdle } from './idle.js';
import { load, noteLoad, noteTimeout } from './load.js';
import { Failures, NO_PLACE, isTemporary, isWait, pause, placeOf, repeat, showPlace } from './repetition.js';
import { Route, currentRoute, hasSeveralNodes, returnToFirstNode, setNodes } from './route.js';

export { returnToFirstNode, setNodes };

const NODE_CALL_MS = 8_000;
const SILENCE_MS = 45_000;
/** An idle watch sends a keep-alive at least every 15 s. */
const WATCH_SILENCE_MS = 16_500;
/** The proxy may choose the silent node again, so the first attempts after a silence get little time. */
const AFTER_SILENCE_MS = [1_500, 3_000];
/** A stream that ends sooner does not end the failures before it. */
const LASTING_STREAM_MS = 10_000;
const MAX_MESSAGE_BYTES = 8 << 20;
/** Sending more can keep a slow connection busy for seconds. */
const LARGE_REQUEST_LENGTH = 16 << 10;
/** The speed of a slow connection. A long call's node is watched once it has the request. */
const SLOW_BYTES_PER_MS = 16;
const UNKNOWN_TO_NODE = /Cannot find field: |Invalid enum value: /;

/** A refusal. `reason` and `metadata` are those of google.rpc.ErrorInfo; see ErrorReason.java. */
export class CallError extends Error {
  constructor({ code = 'unknown', message = '', details = [] } = {}) {
    super(message || code);
    this.code = code;
    Object.assign(this, readDetails(details));
    // During an upgrade a node may be older than this page. It has done nothing, and another node can serve the call.
    if (this.reason === 'METHOD_UNKNOWN' || (this.reason === 'FIELD_INVALID' && UNKNOWN_TO_NODE.test(message))) {
      Object.assign(this, { code: 'unavailable', reason: '' });
    }
  }
}

const noAnswer = () => new CallError({ code: 'unavailable', message: 'No node answers.' });

/** Marks the failure of a fetch, or of reading its body. A browser reports it as a TypeError, like a fault in a script. */
export const fromNetwork = (promise) => promise.catch(() => Promise.reject(Object.assign(noAnswer(), { isCut: true })));

/** An error that the browser raised in a script, unlike a refusal or a message for the reader. */
export const isScriptError = (error) =>
  [TypeError, ReferenceError, RangeError, SyntaxError].some((kind) => error instanceof kind);

let lost = false;
let clockOffsetMs = 0;
const listeners = new Set();

/**
 * Calls `listener({ lost, node })` when the connection is lost, and when a node answers again; with `isBroken` when an
 * error of a script has ended a stream.
 */
export function onConnection(listener) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** The server's time. Deadlines count by it, whatever the clock of this device says. */
export const serverNow = () => Date.now() + clockOffsetMs;

/** The proxy may answer reads from its cache while calls fail, so each kind counts its own failures. */
const failedCalls = new Failures();
const failedReads = new Failures();
globalThis.addEventListener?.('online', () => [failedCalls, failedReads].forEach((failures) => failures.end()));

function report(isLost) {
  if (lost === isLost) return;
  lost = isLost;
  listeners.forEach((listener) => listener({ lost, node: currentRoute().node }));
}

function readClock(response, sentMs) {
  const date = Date.parse(response.headers.get('date') ?? '');
  // The header has whole seconds. Corrections below that would only make countdowns jump.
  const offset = date + 500 - (sentMs + Date.now()) / 2;
  if (Math.abs(offset - clockOffsetMs) > 1_000) clockOffsetMs = offset;
}

async function post(route, service, method, contentType, body, timeoutMs, signal, { link, key, keepsLogin } = {}) {
  const sentMs = Date.now();
  const headers = { 'content-type': contentType, ...route.headers(key) };
  if (link) headers['usher-link'] = link;
  if (timeoutMs) headers['connect-timeout-ms'] = String(timeoutMs);
  const sent = fetch(`${route.node}/usher.${service.replace('.', '.v1.')}/${method}`, {
    method: 'POST',
    headers,
    body,
    signal,
    // The browser then ignores the cookie of a new session.
    credentials: keepsLogin ? 'omit' : 'include',
    cache: 'no-store',
  });
  const response = await fromNetwork(sent);
  noteLoad(response, true);
  route.watch.heard();
  readClock(response, sentMs);
  return response;
}

/** The error of a response that is no success. Its body may be a text, or a page of the proxy. */
async function errorOf(response) {
  const body = await response.json().catch(() => undefined);
  const error = body?.code ? new CallError(body) : noAnswer();
  const namedMs = 1_000 * Number(response.headers.get('retry-after')) || 0;
  error.retryMs = Math.max(error.retryMs, namedMs);
  error.keepsPause = namedMs > 0 && !body?.code;
  error.mustWait = namedMs > 0 && response.headers.get('usher-load') === 'rush';
  return error;
}

async function answerOf(route, response) {
  if (!response.ok) throw await errorOf(response);
  return route.watch.during('transfer', fromNetwork(response.json()));
}

/** A controller that is also aborted by any of the signals. Abort it after use, so that they let go of it. */
function endedBy(...signals) {
  const end = new AbortController();
  for (const signal of signals) {
    if (signal?.aborted) end.abort();
    signal?.addEventListener('abort', () => end.abort(), { signal: end.signal });
  }
  return end;
}

/**
 * Makes one attempt at the current node, and leaves that node if the attempt fails.
 *
 * @param send gets the route and a signal, and returns the answer
 * @param options keepsRoute: the proxy chooses a node for the request, whatever the route is
 */
async function attempt(limitMs, send, { signal, keepsRoute, answers }) {
  const route = currentRoute();
  const end = endedBy(signal, route.left);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    end.abort();
  }, limitMs);
  try {
    const answer = await send(route, end.signal);
    report(false);
    return answer;
  } catch (error) {
    if (signal?.aborted) throw error;
    if (isLate) noteTimeout();
    if (answers?.includes(error.reason)) error.isAnswer = true;
    if (isTemporary(error)) {
      error.isCut &&= !isLate;
      error.isSilence = route.left.aborted;
      if (!error.mustWait && !keepsRoute) route.leave();
    }
    report(isTemporary(error) && !isWait(error));
    throw error;
  } finally {
    clearTimeout(timer);
    end.abort();
  }
}

/**
 * Calls a method and returns its response.
 *
 * @param service for example 'booking.BookingService'
 * @param options the `Limits` of repetition.js; link, key: the token of a booking's link, or an API key, in place of the
 *   session; keepsLogin: the call neither uses nor replaces the session
 * @throws CallError for a refusal, and with code 'unavailable' when no node answered in time
 */
export async function call(service, method, message = {}, options = {}) {
  const body = JSON.stringify(message);
  const isLarge = body.length > LARGE_REQUEST_LENGTH;
  const wait = isLarge && !options.isLong ? 'transfer' : (options.isLong || !isIdle()) && 'call';
  return repeat(failedCalls, options, (limitMs, graceMs) => {
    const send = async (route, signal) => {
      const sent = post(route, service, method, 'application/json', body, limitMs, signal, options);
      if (isLarge && options.isLong) {
        await route.watch.during('transfer', Promise.race([sent, pause(body.length / SLOW_BYTES_PER_MS, signal)]));
      }
      return answerOf(route, await (wait ? route.watch.during(wait, sent) : sent));
    };
    return attempt(limitMs + graceMs, send, options);
  });
}

/** As `call`, for a method whose response browsers and proxies may keep. There is no session in it. */
export function callCached(service, method, message, options) {
  const query = new URLSearchParams({ encoding: 'json', message: JSON.stringify(message) });
  // A reload must show a change.
  const cache = ['GetEvent', 'GetVenue', 'ListSeats'].includes(method) ? 'no-cache' : 'default';
  return readCached(`/usher.${service.replace('.', '.v1.')}/${method}?${query}`, cache, options);
}

/** Reads public JSON. It stays a GET when it is repeated, so a proxy can answer every attempt. */
export function readCached(path, cache, options = {}) {
  // With one address, another route would find no better node: a proxy does that by itself.
  const keepsRoute = !hasSeveralNodes();
  const isWatched = !keepsRoute && !isIdle();
  const send = async (route, signal) => {
    const sent = fromNetwork(fetch(route.node + path, { credentials: 'omit', cache, signal }));
    const response = await (isWatched ? route.watch.during('call', sent) : sent);
    noteLoad(response);
    return answerOf(route, response);
  };
  return repeat(failedReads, options, (limitMs, graceMs) => attempt(limitMs + graceMs, send, { ...options, keepsRoute }));
}

/** Calls a method of one node, and no other. */
export async function callNode(node, service, method, message = {}) {
  const body = JSON.stringify(message);
  const route = new Route(node, currentRoute().number);
  const signal = AbortSignal.timeout(NODE_CALL_MS);
  return answerOf(route, await post(route, service, method, 'application/json', body, NODE_CALL_MS, signal));
}

/**
 * Opens a stream and keeps it open, at another node if need be, until the returned function is called.
 *
 * @param request makes the request, also after each interruption: resume there with what was received
 * @param handlers onMessage(message); onError(error) for a refusal, return true to open it again.
 *   An error of a script also goes to onError, and ends the stream
 */
export function stream(service, method, request, { onMessage, onError = () => false }) {
  const closed = new AbortController();
  const failures = new Failures();
  (async () => {
    let hurriedMs = [];
    while (!closed.signal.aborted) {
      const route = currentRoute();
      const silenceMs = load.state === 'calm' && method.startsWith('Watch') ? WATCH_SILENCE_MS : SILENCE_MS;
      const shortMs = load.state === 'calm' && hurriedMs.shift();
      const limits = { openMs: shortMs || silenceMs, silenceMs };
      let openedMs = Infinity;
      let failure = noAnswer();
      try {
        await read(route, service, method, request(), closed.signal, limits, onMessage, () => {
          openedMs = Date.now();
          showPlace(closed, 0);
        });
      } catch (error) {
        if (closed.signal.aborted) break;
        if (!(error instanceof CallError)) {
          onError(error);
          listeners.forEach((listener) => listener({ lost: false, node: route.node, isBroken: true }));
          throw error;
        }
        failure = error;
        if (error.code === 'unavailable') {
          if (!error.mustWait) route.leave();
          showPlace(closed, isWait(error) ? NO_PLACE : 0);
          report(!isWait(error));
        } else if (!placeOf(error) && !onError(error)) break;
      }
      if (Date.now() - openedMs > LASTING_STREAM_MS) {
        failures.end();
        hurriedMs = failure.isSilence ? [...AFTER_SILENCE_MS] : [];
      } else if (shortMs && failure.isSilence) failures.end();
      const pauseMs = failures.add(failure, false);
      // The answer to a call shows that a lost connection is back.
      const isLost = failure.code === 'unavailable' && !failure.mustWait;
      await pause(pauseMs, closed.signal, isLost ? failedCalls.ended : undefined);
    }
    showPlace(closed, 0);
  })();
  return () => closed.abort();
}

async function read(route, service, method, message, closed, { openMs, silenceMs }, onMessage, onOpen) {
  const end = endedBy(closed, route.left);
  let isSilence = false;
  let timer;
  const expect = (withinMs) => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      isSilence = true;
      end.abort();
    }, withinMs);
  };
  try {
    expect(openMs);
    const response = await post(route, service, method, 'application/connect+json', envelope(message), 0, end.signal);
    if (!response.ok) throw await errorOf(response);
    report(false);
    onOpen();
    const reader = response.body.getReader();
    let rest = new Uint8Array();
    for (;;) {
      // A busy node may be late with its keep-alive.
      expect(load.state === 'busy' ? SILENCE_MS : silenceMs);
      const { done, value } = await fromNetwork(reader.read());
      if (done) throw noAnswer();
      route.watch.heard();
      rest = concat(rest, value);
      for (let size; rest.length >= 5 && rest.length >= (size = 5 + messageSize(rest)); rest = rest.subarray(size)) {
        const content = JSON.parse(new TextDecoder().decode(rest.subarray(5, size)));
        if (rest[0] & 2) {
          if (content.error) throw new CallError(content.error);
          return;
        }
        onMessage(content);
      }
    }
  } catch (error) {
    throw isSilence ? Object.assign(noAnswer(), { isSilence }) : error;
  } finally {
    clearTimeout(timer);
    end.abort();
  }
}

/** Flags (1 byte), length (4), message. */
function envelope(message) {
  const json = new TextEncoder().encode(JSON.stringify(message));
  const bytes = new Uint8Array(5 + json.length);
  new DataView(bytes.buffer).setUint32(1, json.length);
  bytes.set(json, 5);
  return bytes;
}

function messageSize(bytes) {
  const size = new DataView(bytes.buffer, bytes.byteOffset).getUint32(1);
  // Not from a node: the login page of a Wi-Fi, for example.
  if (size > MAX_MESSAGE_BYTES) throw noAnswer();
  return size;
}

function concat(first, second) {
  if (first.length === 0) return second;
  const all = new Uint8Array(first.length + second.length);
  all.set(first);
  all.set(second, first.length);
  return all;
}
