/** Runs before a page's own scripts, and tells EveryPageIT when the page has loaded and what is wrong with it. */
{
  const BROKEN_TEXT =
    /.*(undefined|\bnull\b|(?<![\w-])-?NaN(?![\w-])|\[object|Invalid Date|no such page|not for your role).*/g;
  const INTENDED_WARNING = /^This event has moved/;

  /** An effect begins a frame after its component, and its call may begin a frame after that. */
  const QUIET_FRAMES = 3;

  /** @type {string[]} */
  const faults = [];
  const pressed = new Set();
  let calls = 0;
  let quietFrames = 0;

  /** @param {string} selector */
  const all = (selector) => [...document.querySelectorAll(selector)];

  const send = fetch;
  globalThis.fetch = async (address, request) => {
    calls++;
    try {
      const response = await send(address, request);
      const isEndless = String(address).includes('/Watch');
      const body = isEndless ? '' : await response.clone().text();
      if (!response.ok) faults.push(`${address} failed: ${body.slice(0, 200)}`);
      return response;
    } finally {
      calls--;
      quietFrames = 0;
    }
  };

  const isLoading = () => calls > 0 || all('[aria-busy=true]').length > 0 || !all('main')[0]?.textContent;

  globalThis.watched = {
    /** @param {string} address */
    go(address) {
      pressed.clear();
      history.pushState(null, '', address);
      dispatchEvent(new PopStateEvent('popstate', { state: history.state }));
    },

    /** False once each has been on since `go`. */
    pressNextSwitch() {
      for (const button of all('main .switch [aria-pressed=true]')) pressed.add(button.textContent);
      const next = all('main .switch button').find((button) => !pressed.has(button.textContent));
      pressed.add(next?.textContent);
      next?.click();
      return Boolean(next);
    },

    /** @param {number} limitMs */
    async faultsOnceLoaded(limitMs) {
      const end = performance.now() + limitMs;
      quietFrames = 0;
      while (quietFrames < QUIET_FRAMES) {
        if (performance.now() > end) return ['does not finish loading', ...faults.splice(0)];
        await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
        quietFrames = isLoading() ? 0 : quietFrames + 1;
      }
      const texts = [
        document.title,
        // biome-ignore lint/performance/useDomNodeTextContent: only what people see, line by line
        document.body.innerText,
        ...all('input, textarea').map((field) => field.value),
        ...all('[aria-label]').map((element) => element.ariaLabel),
        ...all('a[href]').map((link) => link.pathname),
      ];
      const warnings = all('.note:not([data-tone])')
        .filter((note) => !INTENDED_WARNING.test(note.textContent))
        .map((note) => `warns: ${note.textContent}`);
      return [...faults.splice(0), ...warnings, ...(texts.join('\n').match(BROKEN_TEXT) ?? [])];
    },
  };
}
