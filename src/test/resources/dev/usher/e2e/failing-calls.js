/**
 * Runs before a page's own scripts. It lets calls fail, be refused or stay unanswered, and tells EveryPageIT which figures
 * and verdicts the page shows all the same. The other calls get the answers that the house gave to them first.
 */
{
  const WAYS = ['fails', 'refused', 'unanswered'];
  const ALL = 'every call';
  const NEUTRAL = '/office/nowhere';
  const VERDICTS = 'main :is(.nothing, .badge, .summary:not(.note))';
  const VERDICT_WORDS = /^(No|Nothing|Nobody|None|Every|Everything|All \d|The only)\b.* /;
  /** These texts say that something is not known. */
  const DOUBTS = '.note, .age, .waiting, .connection';
  /** A seat whose name is not known goes by its id, such as floor-a-1. */
  const SEAT_ID = /\b[a-z]+-[a-z]+-\d+\b/g;
  const PLACEHOLDERS = ['One moment…', 'The hall appears here.', 'booking latency (p95)'];
  const QUIET_TURNS = 6;

  const answers = new Map();
  const called = new Set();
  const hanging = new Set();
  let failure = { method: ALL, way: new URLSearchParams(location.search).get('calls') };
  let busy = 0;
  let quietTurns = 0;

  // A page with the same answers then has the same text, and needs no frame for its effects.
  const nowMs = Date.now();
  Date.now = () => nowMs;
  globalThis.requestAnimationFrame = (task) => void scheduler.postTask(task);

  const refusal = () => Response.json({ code: 'permission_denied', message: 'Refused.' }, { status: 403 });

  const fail = () => {
    failing.failedCount++;
    if (failure.way === 'refused') return refusal();
    if (failure.way === 'unanswered') return new Promise((answer) => hanging.add(() => answer(refusal())));
    // The pause is longer than a call's time, so the page gives up at once.
    return new Response('', { status: 503, headers: { 'retry-after': '120' } });
  };

  const send = fetch;
  const replay = async (address, request) => {
    if (String(address).includes('/Watch')) return send(address, request);
    const key = `${address} ${request?.body}`;
    if (!answers.has(key)) {
      const response = await send(address, request);
      answers.set(key, [await response.text(), { status: response.status }]);
    }
    const [text, head] = answers.get(key);
    return Object.assign(new Response(null, head), { json: async () => JSON.parse(text) });
  };

  globalThis.fetch = async (address, request) => {
    const [, method] = /\/usher\.[\w.]+\/(\w+)/.exec(address) ?? [];
    if (!method) return send(address, request);
    called.add(method);
    quietTurns = 0;
    if (failure.way && (failure.method === ALL || failure.method === method)) return fail();
    busy++;
    return replay(address, request).finally(() => busy--);
  };

  new MutationObserver(() => (quietTurns = 0)).observe(document, { subtree: true, childList: true });

  const settle = async () => {
    for (quietTurns = 0; quietTurns < QUIET_TURNS; quietTurns = busy > 0 ? 0 : quietTurns + 1) {
      await scheduler.postTask(() => {}, { delay: busy > 0 ? 5 : 1 });
    }
  };

  /** The texts with a digit, and those that judge. */
  const claims = () => {
    const texts = [...document.querySelectorAll('main, main *')]
      .filter((element) => !element.closest(DOUBTS) && element.checkVisibility())
      .flatMap((element) => [...element.childNodes].filter((node) => node instanceof Text))
      .map((node) => node.data.trim());
    const verdicts = [...document.querySelectorAll(VERDICTS)].map((element) => element.textContent.trim());
    return [...texts.filter((text) => /\d/.test(text.replace(SEAT_ID, '')) || VERDICT_WORDS.test(text)), ...verdicts];
  };

  /** What only an answer can tell. A guess of 0 is found here also where 0 is right. */
  const results = () =>
    [...document.querySelectorAll(`${VERDICTS}, main :is(.figures b, .sums dd, tbody td)`)]
      .map((element) => element.textContent.trim())
      .filter((text) => text !== '–');

  /** Each known text excuses one text. */
  const without = (texts, known) =>
    known.reduce((rest, text) => (rest.includes(text) ? rest.toSpliced(rest.indexOf(text), 1) : rest), texts);

  const describe = (guesses, title) =>
    guesses
      .filter((text) => !PLACEHOLDERS.includes(text))
      .map((text) => `${title} says "${text}" while ${failure.method} ${failure.way}`);

  const go = async (address) => {
    watched.go(address);
    await settle();
  };

  /** Ends what the last page has left waiting, so that the next one asks anew. */
  const leave = async () => {
    failure = {};
    // Painting would take most of the time.
    document.body.style.opacity = '0';
    await go(NEUTRAL);
    if (hanging.size === 0) return;
    for (const end of hanging) end();
    hanging.clear();
    await settle();
  };

  /** A page may claim only what it also claims when all calls are answered. */
  const faultsWhile = async (title, open) => {
    await leave();
    called.clear();
    await open();
    await watched.faultsOnceLoaded(30_000);
    const known = claims();
    const methods = [...called].filter((method) => method !== 'GetFaults');
    const faults = [];
    for (const method of methods.length > 1 ? [ALL, ...methods] : methods) {
      for (const way of WAYS) {
        await leave();
        failure = { method, way };
        await open();
        const guesses = [...without(claims(), known), ...(method === ALL || methods.length === 1 ? results() : [])];
        faults.push(...describe(guesses, title));
      }
    }
    return faults;
  };

  globalThis.failing = {
    failedCount: 0,

    /** @param {string} address */
    faultsOf: (address) => faultsWhile(address, () => go(address)),

    /** @param {string} query */
    faultsOfSearch: (query) =>
      faultsWhile(`the search for ${query}`, async () => {
        const field = document.querySelector('[role=search] input');
        field.value = query;
        field.form.requestSubmit();
        await settle();
      }),

    /** For a page that was loaded with `?calls=WAY`. It must not take the failure for the end of its session either. */
    async faultsOfStart() {
      while (!document.querySelector('main h1')) await settle();
      await settle();
      const guesses = claims();
      if (/Log in( as|$)/.test(document.querySelector('main').textContent.trim())) guesses.push('Log in');
      return describe(guesses, location.pathname);
    },
  };
}
