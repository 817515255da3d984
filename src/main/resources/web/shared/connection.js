import { html, useEffect, useState } from './preact.js';
import { NO_PLACE, onPlace } from './repetition.js';
import { onConnection } from './rpc.js';
import { w } from './words.js';

/** A short interruption is not worth a word. */
const QUIET_MS = 700;
const MOVED_MS = 8_000;

/** One quiet line while the page looks for a node that answers, and when it has moved to another; or that it waits. */
export function Connection() {
  const [word, setWord] = useState(/** @type {'connectionLost' | 'connectionMoved' | ''} */ (''));
  const [hasFault, setFault] = useState(false);
  useEffect(() => {
    let timer = 0;
    let lastNode = location.origin;
    return onConnection(({ lost, node, isBroken }) => {
      if (isBroken) setFault(true);
      clearTimeout(timer);
      if (lost) {
        timer = setTimeout(() => setWord('connectionLost'), QUIET_MS);
        return;
      }
      setWord(node === lastNode ? '' : 'connectionMoved');
      lastNode = node;
      timer = setTimeout(() => setWord(''), MOVED_MS);
    });
  }, []);
  const [place, setPlace] = useState(0);
  useEffect(() => onPlace(setPlace), []);
  const fault = hasFault && `${w.pageFault.title}. ${w.pageFault.text}`;
  const wait = place === NO_PLACE ? w.mustWait : place && w.inLine(place);
  return html`<p class="connection" role="status">${wait || fault || (word && w[word])}</p>`;
}
