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
 * In a rush a node answers with the call's place in its line. The call is repeated there, and line.js reports the place.
 * onConnection tells when the page is looking for a node and when it has moved to another.
 * Only a failure of the network counts as a lost connection: an error of a script is thrown as it is, and not retried.
 * Fields with default values are missing in answers, and 64-bit numbers are strings (proto3 JSON).
 */
import { readDetails } from './error-details.js';
import { grace, inLine, placeOf } from './line.js';
import { Route, currentRoute, hasSeveralNodes, returnToFirstNode, setNodes, tellsOfLoad } from './route.js';

export { returnToFirstNode, setNodes };

const ATTEMPT_MS = 8_000;
const FIRST_PAUSE_MS = 100;
const MAX_PAUSE_MS = 2_000;
/** Idle streams send a keep-alive about every 15 s. */
const SILENCE_MS = 45_000;
const MAX_MESSAGE_BYTES = 8 << 20;
/** Sending more can keep a slow connection busy for seconds. */
const LARGE_REQUEST_LENGTH = 16 << 10;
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
export const fromNetwork = (promise) => promise.catch(() => Promise.reject(noAnswer()));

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

function failed(route) {
  route.leave();
  report(true);
}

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

const pause = (ms, signal) =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms * (0.5 + Math.random() / 2));
    signal?.addEventListener(
      'abort',
      () => {
        clearTimeout(timer);
        resolve();
      },
      { once: true },
    );
  });

async function post(route, service, method, contentType, body, timeoutMs, signal, { link, key } = {}) {
  const sentMs = Date.now();
  const headers = { 'content-type': contentType, ...route.headers(key) };
  if (link) headers['usher-link'] = link;
  if (timeoutMs) headers['connect-timeout-ms'] = String(timeoutMs);
  const sent = fetch(`${route.node}/usher.${service.replace('.', '.v1.')}/${method}`, {
    method: 'POST',
    headers,
    body,
    signal,
    credentials: 'include',
    cache: 'no-store',
  });
  // A crowd opens its streams at once, before any page has heard that the house is busy. So only calls are watched.
  const wait = body.length > LARGE_REQUEST_LENGTH ? 'transfer' : 'call';
  const response = await (timeoutMs ? route.watch.during(wait, fromNetwork(sent)) : fromNetwork(sent));
  route.watch.isBusy = tellsOfLoad(response);
  route.watch.heard();
  readClock(response, sentMs);
  grace.reset();
  return response;
}

const isTemporary = (error) => error.code === 'unavailable';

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
 * Calls a method and returns its response.
 *
 * @param service for example 'booking.BookingService'
 * @param options timeoutMs: limit for all attempts together (default 30 s);
 *   attemptMs: for one of them; signal: an AbortSignal; onRetry(error): before each repetition;
 *   graceMs: a fixed wait beyond attemptMs, in place of the one that grows (line.js);
 *   isOnce: the caller repeats the call itself, and its next call goes to the next node;
 *   link, key: the token of a booking's link, or an API key, in place of the session
 * @throws CallError for a refusal, and with code 'unavailable' when no node answered in time
 */
export async function call(service, method, message = {}, options = {}) {
  const { timeoutMs = 30_000, attemptMs = ATTEMPT_MS } = options;
  return inLine((moreMs) =>
    callAnyNode(service, method, message, { ...options, timeoutMs: timeoutMs + moreMs, attemptMs: attemptMs + moreMs }),
  );
}

async function callAnyNode(service, method, message, options) {
  const { timeoutMs, attemptMs, signal, onRetry, isOnce, link, key } = options;
  const endMs = Date.now() + timeoutMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    const route = currentRoute();
    const limitMs = Math.max(1, Math.min(attemptMs, endMs - Date.now()));
    const graceMs = options.graceMs ?? grace.ms;
    const timeout = AbortSignal.timeout(limitMs + graceMs);
    const attempt = endedBy(signal, timeout, route.left);
    try {
      const response = await post(
        route,
        service,
        method,
        'application/json',
        JSON.stringify(message),
        limitMs,
        attempt.signal,
        { link, key },
      );
      const answer = await route.watch.during('transfer', fromNetwork(response.json()));
      if (!response.ok) throw new CallError(answer);
      report(false);
      return answer;
    } catch (error) {
      if (signal?.aborted) throw error;
      if (!isTemporary(error)) {
        report(false);
        throw error;
      }
      if (timeout.aborted) {
        grace.grow(graceMs);
        // The questions have found no better node.
        route.watch.isBusy = true;
      }
      failed(route);
      error.isSilence = route.left.aborted;
      if (isOnce || Date.now() + pauseMs >= endMs) throw error;
      onRetry?.(error);
      await pause(pauseMs, signal);
    } finally {
      attempt.abort();
    }
  }
}

/** Calls a method whose response browsers and proxies may keep. There is no session in it. */
export async function callCached(service, method, message) {
  const query = new URLSearchParams({ encoding: 'json', message: JSON.stringify(message) });
  // A reload must show a change.
  const cache = ['GetEvent', 'GetVenue', 'ListSeats'].includes(method) ? 'no-cache' : 'default';
  const answer = await readCached(`/usher.${service.replace('.', '.v1.')}/${method}?${query}`, cache);
  // The ordinary call finds another node, and has the reason of a refusal.
  return answer ?? call(service, method, message);
}

/** Reads public JSON at the page's node. Returns nothing if that fails. */
export async function readCached(path, cache) {
  const route = currentRoute();
  const graceMs = grace.ms;
  const timeout = AbortSignal.timeout(ATTEMPT_MS + graceMs);
  const attempt = endedBy(timeout, route.left);
  try {
    const sent = fetch(route.node + path, { credentials: 'omit', cache, signal: attempt.signal });
    // With one address, a question would find no better node: a proxy does that by itself.
    const response = await (hasSeveralNodes() ? route.watch.during('call', sent) : sent);
    // The response may be another node's, so it cannot tell that this one is calm.
    route.watch.isBusy ||= tellsOfLoad(response);
    grace.reset();
    if (response.ok) return await route.watch.during('transfer', response.json());
  } catch {
    if (timeout.aborted) grace.grow(graceMs);
  } finally {
    attempt.abort();
  }
  return undefined;
}

/** Calls a method of one node, and no other. */
export async function callNode(node, service, method, message = {}) {
  const body = JSON.stringify(message);
  const route = new Route(node, currentRoute().number);
  const response = await post(route, service, method, 'application/json', body, ATTEMPT_MS, AbortSignal.timeout(ATTEMPT_MS));
  const answer = await fromNetwork(response.json());
  if (!response.ok) throw new CallError(answer);
  return answer;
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
  (async () => {
    let pauseMs = FIRST_PAUSE_MS;
    while (!closed.signal.aborted) {
      const route = currentRoute();
      try {
        await read(route, service, method, request(), closed.signal, (message) => {
          pauseMs = FIRST_PAUSE_MS;
          onMessage(message);
        });
      } catch (error) {
        if (closed.signal.aborted) return;
        if (!(error instanceof CallError)) {
          onError(error);
          listeners.forEach((listener) => listener({ lost: false, node: route.node, isBroken: true }));
          throw error;
        }
        if (isTemporary(error)) failed(route);
        else if (!placeOf(error) && !onError(error)) return;
      }
      await pause(pauseMs, closed.signal);
      pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }
  })();
  return () => closed.abort();
}

async function read(route, service, method, message, closed, onMessage) {
  const silence = endedBy(closed, route.left);
  let timer = setTimeout(() => silence.abort(), SILENCE_MS);
  try {
    const response = await post(
      route,
      service,
      method,
      'application/connect+json',
      envelope(message),
      0,
      silence.signal,
    );
    if (!response.ok) throw new CallError(await fromNetwork(response.json()));
    report(false);
    const reader = response.body.getReader();
    let rest = new Uint8Array();
    for (;;) {
      const { done, value } = await route.watch.during('stream', fromNetwork(reader.read()));
      if (done) throw noAnswer();
      route.watch.heard();
      clearTimeout(timer);
      timer = setTimeout(() => silence.abort(), SILENCE_MS);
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
  } finally {
    clearTimeout(timer);
    silence.abort();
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
