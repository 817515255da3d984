/** The operator's page: how the cluster is doing, and what can be done about it. English only. */
import '../shared/focus.js';
import { html, render, useEffect, useRef, useState } from '../shared/preact.js';
import { loadConfig } from '../shared/config.js';
import { newRequestId } from '../shared/ids.js';
import { useLive } from '../shared/live.js';
import { LoginDialog } from '../shared/login-dialog.js';
import { originOf, useClusterView } from './cluster-view.js';
import { readRates } from './metrics.js';
import { call, callNode, setNodes } from '../shared/rpc.js';
import { askForLogin, loadUser, logOut, user } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { useUnknownUser } from '../shared/unknown-user.js';
import { wordsLoaded } from '../shared/words.js';

const RATES_MS = 2_000;
const CHANGE_MS = 60_000;
const id = (name) => name.slice(name.indexOf('/') + 1);
/** For texts: the name of a node is not broken at its hyphen. */
const shown = (node) => id(node.name).replaceAll('-', '\u2011');
const number = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 1 });
const list = new Intl.ListFormat('en-GB');
const plural = (count, word) => `${number.format(count)} ${word}${count === 1 ? '' : 's'}`;
const duration = (seconds) =>
  [[86_400, 'day'], [3_600, 'hour'], [60, 'minute'], [1, 'second']]
    .filter(([size]) => seconds >= size)
    .slice(0, 1)
    .map(([size, word]) => plural(Math.floor(seconds / size), word))[0] ?? '0 seconds';

const inWords = (constant = '') => constant.charAt(0) + constant.slice(1).toLowerCase().replaceAll('_', ' ');
const callAt = (address, method) => callNode(originOf(address), 'cluster.ClusterService', method);

/** What a group holds, in words. */
const groupName = (group) => (id(group) === 'system' ? 'Accounts' : `Seats ${id(group).replace('seats-', '')}`);

// ---- what an action does, told before it is done

const leads = (node) => (node.groups ?? []).filter(({ role }) => role === 'ROLE_LEADER').map(({ group }) => groupName(group));
const survives = (voters) => Math.floor((Math.max(1, voters) - 1) / 2);
const votersWithout = (status, node) =>
  Math.min(...status.groups.map(({ voters = [] }) => voters.filter((name) => name !== node).length));

function survival(voters) {
  const remaining = `${plural(voters, 'voting node')} ${voters === 1 ? 'remains' : 'remain'}.`;
  return survives(voters) === 0
    ? `${remaining} If one of them fails then, nothing is sold until it is back.`
    : `${remaining} The sale goes on if ${survives(voters)} of them ${survives(voters) === 1 ? 'fails' : 'fail'}.`;
}

/** Nodes answer only the pages of members, so this page would stop working with the removal of its own node. */
function leaveFirst(node, { nodes }) {
  const other = nodes.find((each) => each !== node && each.reachable);
  if (!other || originOf(node.clientAddress) !== location.origin) return undefined;
  return {
    title: `This page comes from ${shown(node)}`,
    text: ['To remove that node, use the page of another one.'],
    button: `Go to ${shown(other)}`,
    link: originOf(other.clientAddress) + location.pathname,
  };
}

const ACTIONS = {
  drain: (node, status) => ({
    title: `Drain ${shown(node)}?`,
    text: [
      leads(node).length > 0 && `It hands over the leadership of ${list.format(leads(node))}; buyers notice at most a short delay.`,
      'It finishes its calls and refuses new ones. Clients go on at other nodes by themselves.',
      ...status.nodes.filter((other) => other !== node && !other.reachable).map((other) =>
        `${shown(other)} does not answer. If you stop ${shown(node)} too, nothing may be sold until one is back.`),
      'It serves again after a restart, or when you end the drain.',
    ],
    button: 'Drain it',
    method: 'DrainMember',
    message: { name: node.name },
  }),
  undrain: (node) => ({
    title: `End the drain of ${shown(node)}?`,
    text: ['It serves clients again, and may lead groups again after some seconds.'],
    button: 'End the drain',
    method: 'UndrainMember',
    message: { name: node.name },
  }),
  promote: (node) => ({
    title: `Let ${shown(node)} vote?`,
    text: ['It votes in each group as soon as it has caught up. Use an odd number of voting nodes.'],
    button: 'Let it vote',
    method: 'PromoteMember',
    message: { name: node.name },
  }),
  remove: (node, status) => leaveFirst(node, status) ?? ({
    title: `Remove ${shown(node)} from the cluster?`,
    text: [
      node.reachable ? 'It is drained first, then it leaves all groups. Stop its process afterwards.' : 'It leaves all groups.',
      survival(votersWithout(status, node.name)),
      'To come back it needs an empty data directory, and has to be added again.',
    ],
    button: 'Remove it',
    method: 'RemoveMember',
    message: { name: node.name },
  }),
  transfer: (group) => ({
    title: `Move the leadership of ${groupName(group.name)}?`,
    text: [
      'The voting node with the newest log takes over. Buyers notice at most a short delay.',
      'The cluster spreads its leaders evenly and may move it back. To keep leaders away from a node, drain it.',
    ],
    button: 'Move it',
    method: 'TransferLeadership',
    message: { group: group.name },
  }),
  add: (name, peerAddress) => ({
    title: `Add ${name}?`,
    text: [
      `It runs at ${peerAddress} with usher.cluster.join = true, and receives a copy of everything.`,
      'It does not vote until you let it.',
    ],
    button: 'Add it',
    method: 'AddMember',
    message: { name: `nodes/${name}`, peerAddress },
  }),
};

function Confirmation({ action, close }) {
  const dialog = useRef(null);
  const [error, setError] = useState('');
  const [isBusy, setBusy] = useState(false);
  const requestId = useRef(newRequestId());
  const closed = useRef(new AbortController());
  useEffect(() => {
    dialog.current.showModal();
    return () => closed.current.abort();
  }, []);
  const confirm = async (event) => {
    event.preventDefault();
    setBusy(true);
    setError('');
    try {
      // A change waits until it is complete, so one attempt may take as long as all.
      const message = { ...action.message, requestId: requestId.current };
      await call('cluster.ClusterService', action.method, message, {
        timeoutMs: CHANGE_MS,
        attemptMs: CHANGE_MS,
        signal: closed.current.signal,
        onRetry: (failure) => setError(`Still trying: ${failure.message}`),
      });
      close();
    } catch (refusal) {
      setError(refusal.message);
      setBusy(false);
    }
  };
  return html`
    <dialog ref=${dialog} aria-labelledby="confirm-title" onClose=${close}>
      <form onSubmit=${confirm}>
        <h2 id="confirm-title">${action.title}</h2>
        ${action.text.filter(Boolean).map((text) => html`<p>${text}</p>`)}
        ${error && html`<p class="note" role="alert">${error}</p>`}
        <div class="actions">
          ${action.link
            ? html`<a class="primary" href=${action.link}>${action.button}</a>`
            : html`<button class="primary" disabled=${isBusy}>${isBusy ? 'Under way…' : action.button}</button>`}
          <button type="button" class="quiet" autofocus onClick=${() => dialog.current.close()}>${isBusy ? 'Stop waiting' : 'Cancel'}</button>
        </div>
      </form>
    </dialog>`;
}

// ---- what is going on

/** The first thing to know, in one sentence. */
function summary({ nodes = [], groups = [] }) {
  const silent = nodes.filter((node) => !node.reachable).map((node) => id(node.name));
  const leaderless = groups.filter(({ name }) => !nodes.some((node) => node.groups?.some((group) =>
    group.group === name && group.role === 'ROLE_LEADER'))).map(({ name }) => groupName(name));
  if (leaderless.length > 0) {
    return { isGood: false, text: `${list.format(leaderless)} ${leaderless.length === 1 ? 'has' : 'have'} no leader: changes wait. `
      + (silent.length > 0 ? `Start ${list.format(silent)}.` : 'A new one is usually there within a second.') };
  }
  if (silent.length > 0) {
    return { isGood: false, text: `${list.format(silent)} ${silent.length === 1 ? 'does' : 'do'} not answer. The others sell on. Check process and network.` };
  }
  return { isGood: true, text: `${nodes.length === 1 ? 'The only node is' : `All ${nodes.length} nodes are`} up, and every group has a leader.` };
}

/** What can be said while no node tells the status. */
function unknownSummary({ last, down, isAnyRunning }) {
  if (down.length === 0 && !isAnyRunning && !last) return { isGood: true, text: 'One moment…' };
  const nodeAt = (origin) => last?.status.nodes?.find((node) => originOf(node.clientAddress) === origin);
  const names = down.map((origin) => (nodeAt(origin) ? id(nodeAt(origin).name) : new URL(origin).host)).sort();
  const sentences = [
    'The state of the cluster is not known.',
    last && `The last report came at ${new Date(last.timeMs).toLocaleTimeString('en-GB')}.`,
    names.length > 0 && `No answer from ${list.format(names)}: check your network, and start what is down.`,
    'This page keeps asking.',
  ];
  return { isGood: false, text: sentences.filter(Boolean).join(' ') };
}

function Node({ node, groups, rates, ask }) {
  const isVoter = groups.every(({ voters = [] }) => voters.includes(node.name));
  const isMember = groups.some(({ voters = [], learners = [] }) => voters.includes(node.name) || learners.includes(node.name));
  const state = !node.reachable ? 'No answer' : node.draining ? 'Drained' : inWords(node.membership);
  const role = ({ name }) => {
    const group = node.groups?.find((each) => each.group === name);
    if (!group) return html`<td data-label=${groupName(name)}>–</td>`;
    const word = { ROLE_LEADER: 'Leader', ROLE_FOLLOWER: isVoter ? 'Follower' : 'Learner' }[group.role] ?? 'Candidate';
    const lag = Number(group.lag ?? 0);
    return html`<td data-label=${groupName(name)} class=${word === 'Leader' ? 'leader' : ''}>${word}
      <small>term ${group.term}${lag > 0 && `, ${plural(lag, 'entry').replace('entrys', 'entries')} behind`}</small></td>`;
  };
  return html`
    <tr class=${node.reachable ? '' : 'silent'}>
      <th scope="row">${id(node.name)}<small>${node.clientAddress}</small></th>
      <td>${state}<small>${node.reachable && `for ${duration(Number(node.uptimeSeconds ?? 0))}`}</small></td>
      ${groups.map(role)}
      <td data-label="Disk write">${rates?.diskMillis ? `${number.format(rates.diskMillis)} ms` : '–'}<small>${rates && `${number.format(rates.logBytes / 2 ** 20)} MiB of log`}</small></td>
      ${ask && html`<td class="actions">
        ${node.draining
          ? html`<button class="quiet" onClick=${() => ask('undrain', node)}>End drain</button>`
          : node.reachable && isVoter && html`<button class="quiet" onClick=${() => ask('drain', node)}>Drain</button>`}
        ${isMember && !isVoter && html`<button class="quiet" onClick=${() => ask('promote', node)}>Let it vote</button>`}
        ${isMember && html`<button class="quiet" onClick=${() => ask('remove', node)}>Remove</button>`}
      </td>`}
    </tr>`;
}

const Figure = ({ value, label }) => html`<div><b>${value ?? '–'}</b><span>${label}</span></div>`;

/** `rates` and `settlements` are unset while they are not known. */
function Figures({ rates, settlements }) {
  const sum = (key) => rates && number.format(rates.reduce((total, each) => total + each[key], 0));
  const slowest = Math.max(0, ...(rates ?? []).map((each) => each.latencyMillis));
  const pending = settlements?.length;
  return html`
    <section class="figures" aria-label="Now">
      <${Figure} value=${sum('bookings')} label="bookings a second" />
      <${Figure} value=${sum('refusals')} label="refusals a second" />
      <${Figure} value=${slowest === 0 ? undefined : `${slowest} ms`} label="booking latency (p95)" />
      <${Figure} value=${pending >= 500 ? 'over 500' : pending} label="pending settlements" />
    </section>`;
}

function AddNode({ ask }) {
  const submit = (event) => {
    event.preventDefault();
    const { name, address } = Object.fromEntries(new FormData(event.target));
    ask('add', name, address);
  };
  return html`
    <details class="add">
      <summary>Add a node</summary>
      <p class="hint">Start it first, with usher.cluster.join = true in its configuration.</p>
      <form onSubmit=${submit}>
        <label class="field"><span>Name</span>
          <input name="name" required pattern="[a-z0-9\\-]{1,63}" placeholder="node-4" /></label>
        <label class="field"><span>Host and peer port</span>
          <input name="address" required pattern=".+:[0-9]+" placeholder="127.0.0.1:7204" /></label>
        <button class="quiet">Add…</button>
      </form>
    </details>`;
}

/** The rates of all nodes that answer, read again and again. */
function useRates(nodes) {
  const [rates, setRates] = useState({});
  const addresses = nodes.filter((node) => node.reachable).map((node) => `${node.name} ${node.clientAddress}`).join();
  useEffect(() => {
    const before = {};
    const read = async () => {
      const found = await Promise.all(addresses.split(',').filter(Boolean).map(async (text) => {
        const [name, address] = text.split(' ');
        try {
          const { text: metrics } = await callAt(address, 'GetMetrics');
          const now = { atMs: performance.now(), metrics };
          const read = before[name] && readRates(before[name], now);
          before[name] = now;
          return [name, read];
        } catch {
          return [name, undefined]; // the table says that it does not answer
        }
      }));
      setRates(Object.fromEntries(found));
    };
    read();
    const timer = setInterval(read, RATES_MS);
    return () => clearInterval(timer);
  }, [addresses]);
  return rates;
}

const listSettlements = async () =>
  (await call('payment.PaymentService', 'ListPendingSettlements', {}, { isOnce: true })).settlements ?? [];

function Cluster({ isOperator }) {
  const view = useClusterView();
  const { status, refusal } = view;
  const [action, setAction] = useState(null);
  const { nodes = [], groups = [] } = status ?? {};
  const rates = useRates(nodes);
  const ask = isOperator && status && ((name, ...about) => setAction(ACTIONS[name](...about, status)));
  const pending = useLive(listSettlements, [], { pauseMs: () => 2 * RATES_MS });
  if (refusal) {
    return html`<p class="note" role="alert">${refusal.reason === 'ROLE_REQUIRED'
      ? 'This account is not an operator’s. Log in with another one.' : refusal.message}</p>`;
  }
  const { isGood, text } = status ? summary(status) : unknownSummary(view);
  const settlements = status && !pending.isBehind ? pending.value : undefined;
  const failed = settlements?.filter((settlement) => settlement.refundFailed) ?? [];
  const refused = settlements?.find((settlement) => settlement.providerMessage);
  const ofRunning = nodes.filter((node) => node.reachable).map((node) => rates[node.name]);
  return html`
    <p class=${isGood ? 'summary' : 'summary note'} role="status">${text}</p>
    <${Figures} rates=${ofRunning.length > 0 && ofRunning.every(Boolean) ? ofRunning : undefined} settlements=${settlements} />
    ${status && html`<div class="table" role="region" aria-label="Nodes" tabindex="0"><table>
      <thead><tr>
        <th scope="col">Node</th><th scope="col">State</th>
        ${groups.map((group) => html`<th scope="col" class=${ask ? 'of-group' : ''}>${groupName(group.name)}
          ${ask && html`<button class="link" onClick=${() => ask('transfer', group)} aria-label=${`Move the leader of ${groupName(group.name)}`}>move leader</button>`}</th>`)}
        <th scope="col">Disk write</th>${ask && html`<th scope="col"><span class="unseen">Actions</span></th>`}
      </tr></thead>
      <tbody>${nodes.map((node) => html`
        <${Node} key=${node.name} node=${node} groups=${groups} rates=${node.reachable ? rates[node.name] : undefined} ask=${ask} />`)}</tbody>
    </table></div>`}
    ${failed.length > 0 && html`
      <section class="note">
        <strong>${plural(failed.length, 'refund')} failed</strong>
        <p>Finance can send them again, or pay another way and write them off: <code>bin/usher settlement list</code></p>
      </section>`}
    ${refused && html`
      <section class="note">
        <strong>The payment provider refuses settlements</strong>
        <p>${refused.providerMessage}</p>
      </section>`}
    ${ask && html`<${AddNode} ask=${ask} />`}
    ${action && html`<${Confirmation} key=${action.title} action=${action} close=${() => setAction(null)} />`}`;
}

function App() {
  const person = useStore(user);
  const hasLogin = useUnknownUser() || person;
  return html`
    <header class="site">
      <a class="brand" href="/">Usher</a>
      <nav aria-label="Menu">${hasLogin
        ? html`<button class="link" title=${person?.email} onClick=${logOut}>Log out</button>`
        : html`<button class="link" onClick=${askForLogin}>Log in</button>`}</nav>
    </header>
    <main class="operator">
      <h1>Cluster</h1>
      ${!hasLogin
        ? html`<p>Log in as an operator to see the nodes.</p>
            <p class="actions"><button class="primary" onClick=${askForLogin}>Log in</button></p>`
        : html`<${Cluster} key=${person?.name} isOperator=${person?.roles?.includes('ROLE_OPERATOR')} />`}
    </main>
    <${LoginDialog} isForStaff />`;
}

loadConfig().then(({ nodes }) => setNodes(nodes), () => {}); // The page goes on with this node.
loadUser();
await wordsLoaded;
render(html`<${App} />`, document.querySelector('#app'));
