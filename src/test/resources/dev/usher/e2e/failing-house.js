/**
 * Runs before a page's own scripts. It lets the house fail in the page, and counts the requests for EveryPageIT. From
 * the first `become` on, time passes only in `requestsWithin`.
 */
{
  const KEEP_ALIVE = Uint8Array.of(0, 0, 0, 0, 2, ...new TextEncoder().encode('{}'));
  const KEEP_ALIVE_MS = 15_000;

  const answers = new Map();
  const streams = new Set();
  let fault = '';
  let requests = [];

  const timers = new Map();
  const real = { setTimeout, clearTimeout, now: Date.now };
  let lastTimer = 0;
  let simulatedMs = 0;
  Date.now = () => simulatedMs || real.now();
  Math.random = () => 0.5;

  const schedule = (id, task, ms, repeats) => {
    const run = () => {
      timers.delete(id);
      if (repeats) schedule(id, task, ms, repeats);
      task();
    };
    const realId = simulatedMs || real.setTimeout.call(globalThis, run, ms);
    timers.set(id, { run, realId, dueMs: Date.now() + Math.max(0, ms) });
    return id;
  };
  globalThis.setTimeout = (task, ms = 0, ...values) => schedule(++lastTimer, () => task(...values), ms, false);
  globalThis.setInterval = (task, ms) => schedule(++lastTimer, task, ms, true);
  globalThis.clearTimeout = (id) => {
    real.clearTimeout.call(globalThis, timers.get(id)?.realId);
    timers.delete(id);
  };
  globalThis.clearInterval = clearTimeout;

  const openStream = (signal) => {
    let timer = 0;
    const start = (body) => {
      const cut = () => {
        clearInterval(timer);
        body.error(new TypeError('cut'));
      };
      streams.add(cut);
      signal.addEventListener('abort', cut);
      timer = setInterval(() => fault === 'calm' && body.enqueue(KEEP_ALIVE), KEEP_ALIVE_MS);
    };
    return new Response(new ReadableStream({ start }));
  };

  /** Its body takes no time. */
  const respond = (text, head) => Object.assign(new Response(null, head), { json: async () => JSON.parse(text) });

  const send = fetch;
  globalThis.fetch = async (address, request = {}) => {
    const key = `${address} ${request.body}`;
    const isStream = String(address).includes('/Watch');
    if (!fault) {
      const response = await send(address, request);
      if (!isStream) answers.set(key, [await response.clone().text(), { status: response.status }]);
      return response;
    }
    const name = String(address).split('?')[0].split('/').at(-1);
    requests.push(`${request.method ?? 'GET'} ${name}`);
    if (fault === 'calm') return isStream ? openStream(request.signal) : respond(...(answers.get(key) ?? ['{}']));
    if (fault === 'cut') throw new TypeError('cut');
    if (fault === 'late') return new Promise((_, fail) => request.signal.addEventListener('abort', fail));
    return respond('', { status: 503, headers: { 'retry-after': '10', 'usher-load': 'rush' } });
  };

  globalThis.house = {
    /** @param {'calm' | 'cut' | 'late' | 'refuses'} next a calm house repeats its earlier answers */
    become(next) {
      fault = next;
      simulatedMs = Date.now();
      for (const { realId } of timers.values()) real.clearTimeout.call(globalThis, realId);
      if (next === 'cut' || next === 'refuses') for (const cut of streams) cut();
    },

    /** Lets the time pass, and returns its requests, each as its HTTP method and its name. */
    async requestsWithin(ms) {
      const endMs = simulatedMs + ms;
      requests = [];
      for (;;) {
        await scheduler.yield();
        const [next] = [...timers.values()].sort((a, b) => a.dueMs - b.dueMs);
        simulatedMs = Math.max(simulatedMs, Math.min(next?.dueMs ?? endMs, endMs));
        if (!(next?.dueMs <= endMs)) return requests;
        next.run();
      }
    },
  };
}
