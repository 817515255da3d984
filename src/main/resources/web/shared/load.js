/** What this page knows about the load of the house (docs/operating/on-sale.md). */

/**
 * `busy`: a node or the proxy has reported a crowd or a rush. `late`: a request has timed out, and nobody has said why.
 *
 * @type {{ state: 'calm' | 'busy' | 'late' }}
 */
export const load = { state: 'calm' };

/**
 * @param {Response} response
 * @param {boolean} [isOwn] it answers a call of this page. Any other response may be old, or another node's.
 */
export function noteLoad(response, isOwn = false) {
  const reported = response.headers.get('usher-load');
  if (reported === 'crowd' || reported === 'rush') load.state = 'busy';
  else if (isOwn && (reported || response.ok)) load.state = 'calm';
}

export function noteTimeout() {
  if (load.state === 'calm') load.state = 'late';
}
