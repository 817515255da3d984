/** Goes on looking for a node after the page's own calls have given up, as the line about the connection says. */
import { usePoll } from '../shared/poll.js';
import { useLayoutEffect, useState } from '../shared/preact.js';
import { call, onConnection } from '../shared/rpc.js';

const PAUSE_MS = 5_000;

/** Any answer ends the search. The question has no session, so it keeps none from ending as idle. */
const ask = () =>
  call('catalog.CatalogService', 'ListEvents', { pageSize: 1 }, { isOnce: true, keepsLogin: true }).catch(() => {});

export function NodeSearch() {
  const [isLost, setLost] = useState(false);
  useLayoutEffect(() => onConnection(({ lost }) => setLost(lost)), []);
  usePoll(isLost, ask, () => PAUSE_MS);
  return null;
}
