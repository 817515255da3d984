/** Says how old the figures below it are, once they may no longer hold. */
import { ownWords } from '../shared/own-words.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { clock, language } from '../shared/words.js';
import { houseZone } from './words.js';

/** @import { Freshness } from '../shared/live.js' */

const t = ownWords({
  en: {
    asOf: (time = '', ago = '') => `As of ${time}, ${ago}.`,
    justNow: 'less than a minute ago',
    behind: 'Nothing newer has arrived.',
    refresh: 'Refresh',
  },
  de: {
    asOf: (time = '', ago = '') => `Stand ${time}, ${ago}.`,
    justNow: 'vor weniger als einer Minute',
    behind: 'Neueres ist nicht angekommen.',
    refresh: 'Aktualisieren',
  },
});

const MINUTE_MS = 60_000;
const FRESH_MINUTES = 5;
const TICK_MS = 10_000;

/** @param {number} minutes */
function ago(minutes) {
  if (minutes < 1) return t.justNow;
  const format = new Intl.RelativeTimeFormat(language.value);
  return minutes < 120 ? format.format(-minutes, 'minute') : format.format(-Math.floor(minutes / 60), 'hour');
}

/** @param {Freshness & { reload?: () => void }} props */
export function Age({ readMs, isBehind, reload }) {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = readMs && setInterval(() => tick(serverNow()), TICK_MS);
    return () => clearInterval(timer);
  }, [readMs]);
  const minutes = Math.floor((serverNow() - (readMs ?? 0)) / MINUTE_MS);
  if (!readMs || (!isBehind && minutes < FRESH_MINUTES)) return null;
  return html`
    <p class="age no-print" data-behind=${isBehind || undefined}>
      ${`${t.asOf(clock(readMs, houseZone()), ago(minutes))} `}
      ${isBehind ? t.behind : html`<button type="button" class="link" onClick=${reload}>${t.refresh}</button>`}
    </p>`;
}
