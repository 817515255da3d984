/** Runs before a page's own scripts. It lets the house fail in the page, and counts the requests for EveryPageIT. */
{
  const KEEP_ALIVE = Uint8Array.of(0, 0, 0, 0, 2, ...new TextEncoder().encode('{}'));
  const KEEP_ALIVE_MS = 15_000;

  const answers = new Map();
  const streams = new Set();
  let fault = '';
  let requests = [];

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
    if (fault === 'calm') return isStream ? openStream(request.signal) : new Response(...(answers.get(key) ?? ['{}']));
    if (fault === 'cut') throw new TypeError('cut');
    if (fault === 'late') return new Promise((_, fail) => request.signal.addEventListener('abort', fail));
    return new Response('', { status: 503, headers: { 'retry-after': '10', 'usher-load': 'rush' } });
  };

  globalThis.house = {
    /** @param {'calm' | 'cut' | 'late' | 'refuses'} next a calm house repeats its earlier answers */
    become(next) {
      fault = next;
      if (next === 'cut' || next === 'refuses') for (const cut of streams) cut();
    },

    /** Returns the requests since the last call, each as its HTTP method and its name. */
    takeRequests() {
      const taken = requests;
      requests = [];
      return taken;
    },
  };
}
