/** What the operator's page knows about the cluster, and whether that still holds. */
import { loadConfig } from '../shared/config.js';
import { usePoll } from '../shared/poll.js';
import { useEffect, useRef, useState } from '../shared/preact.js';
import { callNode, stream } from '../shared/rpc.js';
import { setUser } from '../shared/session.js';

/** @import { ClusterStatusJson } from '@api/cluster/v1/cluster_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/** @typedef {{ status?: ClusterStatusJson, isDown?: boolean }} Answer a node that runs may be unable to check the login */

const CLUSTER = 'cluster.ClusterService';
const POLL_MS = 2_000;
const HEALTH_MS = 3_000;

/** To a browser, localhost and 127.0.0.1 are different sites with their own sessions. */
export const originOf = (address = '') =>
  `${location.protocol}//${location.hostname === 'localhost' ? address.replace('127.0.0.1:', 'localhost:') : address}`;

/** @param {ClusterStatusJson} status */
const reached = ({ nodes = [] }) => nodes.filter((node) => node.reachable).length;

/** Whether a node runs at this origin. The question needs neither a login nor a leader. @param {string} origin */
const isRunning = (origin) =>
  fetch(`${origin}/grpc.health.v1.Health/Check`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{}',
    signal: AbortSignal.timeout(HEALTH_MS),
  }).then(
    (response) => response.ok,
    () => false,
  );

/** @type {(origin: string, tell: (change: Answer) => void) => Promise<void>} */
async function ask(origin, tell) {
  const isDown = !(await isRunning(origin));
  // The status may take long, and the operator must not be told meanwhile to start a node that runs.
  tell({ isDown });
  tell({ status: isDown ? undefined : await callNode(origin, CLUSTER, 'GetClusterStatus').catch(() => undefined) });
}

/** The status is unset while the stream is interrupted. */
function useWatch() {
  const [watch, setWatch] = useState(/** @type {{ status?: ClusterStatusJson, refusal?: CallError }} */ ({}));
  useEffect(() => {
    const open = () => {
      setWatch((before) => ({ refusal: before.refusal }));
      return {};
    };
    return stream(CLUSTER, 'WatchCluster', open, {
      onMessage: ({ status }) => setWatch({ status }),
      onError: (error) => {
        if (error.code === 'unauthenticated') setUser(null);
        else setWatch({ refusal: error });
        return error.code !== 'unauthenticated' && error.code !== 'permission_denied';
      },
    });
  }, []);
  return watch;
}

/**
 * Watches one node. While that stream is interrupted, or its node reaches no majority, every node is asked. A node that
 * is cut off reports that all others are gone, so the one that reaches the most counts.
 *
 * `status` is unset while no node tells it. `last` is then the latest one, and `down` has the origins that do not answer.
 */
export function useClusterView() {
  const watch = useWatch();
  const [answers, setAnswers] = useState(/** @type {Record<string, Answer>} */ ({}));
  const last = useRef(/** @type {{ status: ClusterStatusJson, timeMs: number } | undefined} */ (undefined));
  const isEnough = watch.status && 2 * reached(watch.status) > (watch.status.nodes?.length ?? 0);
  const asksAll = !isEnough && watch.refusal?.code !== 'permission_denied';
  const asked = useRef(new Set()).current;
  const askAll = async () => {
    const { nodes = [] } = await loadConfig().catch(() => ({}));
    const known = (last.current?.status.nodes ?? []).flatMap(({ clientAddress }) =>
      clientAddress ? originOf(clientAddress) : [],
    );
    for (const origin of new Set([location.origin, ...nodes, ...known])) {
      if (asked.has(origin)) continue;
      asked.add(origin);
      // A silent node must not hold up the answers of the others.
      /** @param {Answer} change */
      const tell = (change) => setAnswers((all) => ({ ...all, [origin]: { ...all[origin], ...change } }));
      ask(origin, tell).then(() => asked.delete(origin));
    }
  };
  usePoll(asksAll, askAll, (reads) => (reads === 0 ? 0 : POLL_MS));
  // What the nodes said in an earlier outage says nothing about the next.
  if (!asksAll && Object.keys(answers).length > 0) setAnswers({});
  const views = [watch.status, ...(asksAll ? Object.values(answers) : []).map((answer) => answer.status)];
  const [status] = views.filter((view) => view !== undefined).sort((a, b) => reached(b) - reached(a));
  if (status && status !== last.current?.status) last.current = { status, timeMs: Date.now() };
  const down = Object.keys(answers).filter((origin) => answers[origin].isDown);
  const isAnyRunning = down.length < Object.keys(answers).length;
  return { status, last: last.current, down, isAnyRunning, refusal: status ? undefined : watch.refusal };
}
