/** What the cluster tells its pages: the addresses of its nodes, and where cards are entered. */
import { fromNetwork } from './rpc.js';

let loaded;

/** `{ cluster, nodes, cardForm }`; asked for once, and again after a failure. */
export function loadConfig() {
  loaded ??= fromNetwork(fetch('/page/config.json', { cache: 'no-cache' })).then((response) => {
    if (!response.ok) throw new Error(`config.json: ${response.status}`);
    return fromNetwork(response.json());
  });
  loaded.catch(() => {
    loaded = undefined;
  });
  return loaded;
}
