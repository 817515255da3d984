/** Shows the faults that the cluster has found by itself, above every page of the office. */
import { ownWords } from '../shared/own-words.js';
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { language } from '../shared/words.js';
import { inGerman } from './setup-words.js';

/** @import { SetupFindingJson } from '@api/cluster/v1/cluster_service_pb.js' */

const CHECKLIST = '/office/checklist';
const MAX_SHOWN = 3;
const FRESH_MS = 10_000;

const t = ownWords({
  en: {
    title: 'The box office needs attention',
    link: 'Open the checklist',
    more: (/** @type {number} */ count) => `See ${count} more in the checklist`,
  },
  de: {
    title: 'Der Kartenverkauf hat eine Störung',
    link: 'Checkliste öffnen',
    more: (/** @type {number} */ count) => `${count} weitere in der Checkliste ansehen`,
  },
});

/**
 * Asks when the page changes. A timer would keep an idle session from ending.
 *
 * @param {{ address: string }} props
 */
export function FaultBanner({ address }) {
  const [faults, setFaults] = useState(/** @type {SetupFindingJson[]} */ ([]));
  const askedAt = useRef(-Infinity);
  useEffect(() => {
    if (performance.now() - askedAt.current < FRESH_MS) return;
    askedAt.current = performance.now();
    call('cluster.ClusterService', 'GetFaults', {}).then(
      (response) => setFaults(response.faults ?? []),
      () => setFaults([]), // The page's own calls show what is wrong.
    );
  }, [address]);
  if (faults.length === 0 || address === CHECKLIST) return null;
  const shown = faults.slice(0, MAX_SHOWN).map((fault) => (language.value === 'de' ? inGerman(fault) : fault));
  return html`
    <section class="note fault-banner" aria-label=${t.title}>
      <strong>${t.title}</strong>
      ${shown.map(({ message, nextStep }) => html`<p>${message} ${nextStep}</p>`)}
      <a href=${CHECKLIST}>${faults.length > MAX_SHOWN ? t.more(faults.length - MAX_SHOWN) : t.link}</a>
    </section>`;
}
