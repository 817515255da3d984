// The page of `usher demo --web`. The demo's process sends the whole state whenever it has changed.
import { html, render } from './assets/shared/preact.js';
import { HallMap } from './assets/shared/hall.js';
import { Rush, RushButton } from './rush.js';
import { Staff } from './staff.js';

const $ = (id) => document.getElementById(id);
const number = new Intl.NumberFormat('en-GB');
const time = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const seconds = (millis) => `${(millis / 1000).toFixed(2)} s`;
const money = (minor, currency) => {
  const format = new Intl.NumberFormat('en-GB', { style: 'currency', currency });
  return format.format(minor / 10 ** format.resolvedOptions().maximumFractionDigits);
};

/** Sends a command to the demo's process. */
async function post(path) {
  const response = await fetch(path, { method: 'POST' });
  if (!response.ok) throw new Error((await response.text()).trim());
  return response.json();
}

/** The state in the last message, and how far this computer's clock is behind the demo's. */
let state;
let clockOffset = 0;
const now = () => Date.now() + clockOffset;

/** A message about the visitor's last action: { text, failed }. */
let notice;

function act(path, done = () => {}) {
  return post(path).then(done, (error) => { notice = { text: error.message, failed: true }; }).finally(draw);
}

// ---- Buyers: one dot each, in the foyer below the hall or at a seat

/** Buyers side by side in the foyer, and the distance of its two rows in CSS pixels. */
const COLUMNS = 15;
const ROW = 36;
/** At most, in CSS pixels. A name that would touch an earlier one is not shown. */
const LETTER_WIDTH = 7;
const LABEL_HEIGHT = 15;
const MARKS = { BOOKED: '✓', REFUSED: '×', FAILED: '!', RETURNED: '↩' };

class Buyers {
  constructor(layer, map) {
    this.layer = layer;
    this.map = map;
    this.dots = new Map();
  }

  update(buyers) {
    const crowd = new Map();
    for (const buyer of buyers) {
      if (buyer.seat >= 0) crowd.set(buyer.seat, [...(crowd.get(buyer.seat) ?? []), buyer.name]);
    }
    const labels = [];
    buyers.forEach((buyer, i) => {
      const dot = this.dots.get(buyer.name) ?? this.add(buyer.name);
      const { x, y } = buyer.seat < 0 ? this.foyer(i) : this.near(buyer, crowd.get(buyer.seat));
      dot.element.className = `buyer ${buyer.phase.toLowerCase()}`;
      dot.element.style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
      dot.mark.textContent = MARKS[buyer.phase] ?? '';
      const waitMillis = buyer.phase === 'WAITING' ? now() - buyer.since : buyer.waitMillis;
      const isAlone = crowd.get(buyer.seat)?.length < 3;
      // Thirty names around one seat cannot be read.
      const isWanted = buyer.seat < 0 || isAlone || buyer.phase === 'BOOKED';
      dot.label.textContent = waitMillis > 400 && isAlone ? `${buyer.name} ${(waitMillis / 1000).toFixed(1)} s` : buyer.name;
      const width = dot.label.textContent.length * LETTER_WIDTH;
      const touches = (other) => Math.abs(other.x - x) < (other.width + width) / 2 && Math.abs(other.y - y) < LABEL_HEIGHT;
      dot.label.hidden = !isWanted || labels.some(touches);
      if (!dot.label.hidden) labels.push({ x, y, width });
    });
  }

  add(name) {
    const element = document.createElement('span');
    const mark = element.appendChild(document.createElement('i'));
    const label = element.appendChild(document.createElement('span'));
    this.layer.append(element);
    const dot = { element, mark, label };
    this.dots.set(name, dot);
    return dot;
  }

  foyer(i) {
    const { clientWidth: width, clientHeight: height } = this.layer;
    return { x: ((i % COLUMNS) + 0.5) * (width / COLUMNS), y: height - 24 - (i < COLUMNS ? ROW : 0) };
  }

  /** At the seat, or around it if others want it too. */
  near(buyer, others) {
    const seat = this.map.place(buyer.seat);
    if (others.length < 3 || buyer.phase === 'BOOKED') return seat;
    const i = others.indexOf(buyer.name);
    const inner = Math.round(others.length * 0.4);
    const ring = i < inner ? { at: i / inner, radius: 52 } : { at: (i - inner) / (others.length - inner), radius: 96 };
    const angle = 2 * Math.PI * ring.at;
    return { x: seat.x + 1.35 * ring.radius * Math.cos(angle), y: seat.y + ring.radius * Math.sin(angle) };
  }
}

// ---- Panels

const STATES = { UP: 'Up', STARTING: 'Not answering', FROZEN: 'Frozen', CUT_OFF: 'Cut off', DEAD: 'Dead' };

const FACTS = { DEAD: 'no process', STARTING: 'runs, and is starting or busy', CUT_OFF: 'runs, but hears no other node' };

function Node({ node }) {
  const leads = node.role === 'leader';
  const button = (action, label, kind = '') => html`
    <button type="button" class=${kind} onClick=${() => act(`nodes/${node.name}/${action}`)}
      aria-label=${`${label} ${node.name}`}>${label}</button>`;
  return html`
    <article class=${`node ${node.state.toLowerCase().replace('_', '-')} ${leads ? 'leads' : ''}`}>
      <h3>${node.name}</h3>
      <p class="role">${node.role || STATES[node.state]}</p>
      <p class="facts">${node.state === 'UP'
        ? html`term ${node.term} · entry ${number.format(node.lastEntry)} · pid ${node.pid}`
        : FACTS[node.state] ?? `pid ${node.pid}`}</p>
      <div class="actions">
        ${node.state === 'DEAD' ? button('restart', 'Restart') : html`
          ${node.state === 'CUT_OFF' ? button('reconnect', 'Reconnect')
            : node.state === 'FROZEN' ? button('resume', 'Resume') : html`
              ${canCut && button('cut', 'Cut off')}
              ${button('freeze', 'Freeze')}`}
          ${button('kill', 'Kill', leads ? 'danger primary' : 'danger')}`}
      </div>
    </article>`;
}

function Nodes({ nodes }) {
  // A busy node may miss the demo's question for its status, and sell all the same.
  const up = nodes.filter((node) => node.state === 'UP' || node.state === 'STARTING').length;
  return html`
    <h2>Three nodes sell it</h2>
    ${nodes.map((node) => html`<${Node} key=${node.name} node=${node} />`)}
    ${up < 2 && html`<p class="hint">Two of three nodes must agree on every seat, so nothing is sold now. Buyers wait,
      and their requests go on as soon as a second node is up.</p>`}`;
}

function News({ news }) {
  return html`
    <h2>What happened</h2>
    ${news.length === 0
      ? html`<p class="hint">Nothing yet. Kill the node that leads the sale.</p>`
      : html`<ol>${news.slice(-5).reverse().map(({ at, text }) => html`
          <li key=${at + text}><time>${time.format(at)}</time> <span>${text}</span></li>`)}</ol>`}`;
}

function RaceButton({ race }) {
  const running = race && !race.done;
  return html`
    <button type="button" disabled=${running} onClick=${() => act('race')}>
      ${running ? 'They are running…' : `${state.buyers.length} buyers, one seat`}</button>`;
}

/** Which log entry took the seat, and how much later this buyer was. */
function receipt({ message, details: { winnerRevision, revision, laterMillis, preflight } }) {
  if (!winnerRevision) return message;
  const own = preflight ? 'this request' : `entry ${number.format(revision)}`;
  const later = laterMillis > 0 ? `${number.format(laterMillis)} ms later` : 'less than a millisecond later';
  return `Entry ${number.format(winnerRevision)} took the seat, ${own} was ${later}.`;
}

/** Who got the seat, and what the others were told. */
function Race({ race }) {
  if (!race?.done) return null;
  const winner = race.results.find((result) => result.won);
  const losers = race.results.filter((result) => !result.won);
  return html`
    <h2>${race.runners} buyers, one seat</h2>
    <p><b>${winner ? winner.name : 'Nobody'}</b> got ${race.seat}. The other ${losers.length} were refused and not charged
      ${race.notCharged < losers.length
        ? html`<span class="quiet"> (reading their payments: ${race.notCharged} of ${losers.length})</span>`
        : html`<span class="quiet"> (checked at the payment provider)</span>`}.</p>
    <details>
      <summary>What each was told</summary>
      <ol class="answers">${race.results.map((result) => html`
        <li key=${result.name} class=${result.won ? 'won' : ''}><b>${result.name}</b>
          ${result.won ? ' Booked.' : ` ${receipt(result)}`} <span class="quiet">${seconds(result.waitMillis)}</span></li>`)}
      </ol>
    </details>`;
}

function Totals({ totals, service, seatsFrom, event }) {
  const price = event.prices[0].price.currencyCode;
  const count = (value, label) => html`<div class="count"><b>${number.format(value)}</b><span>${label}</span></div>`;
  const equals = html`<span class=${totals.agree ? 'equals' : 'equals settling'}
    title=${totals.agree ? 'The same' : 'A booking is under way'}>${totals.agree ? '=' : '…'}</span>`;
  return html`
    <div class="proof">
      ${count(totals.sold + totals.others, 'tickets that buyers have')}${equals}
      ${count(totals.booked, `seats booked, says ${seatsFrom}`)}${equals}
      ${count(totals.captured, `seats paid for, ${money(totals.capturedMinor, price)}`)}
    </div>
    <div class="service">
      <div class=${`count errors ${service.errors ? 'bad' : 'good'}`} title=${service.lastError}>
        <b>${number.format(service.errors)}</b><span>errors that buyers saw</span></div>
      <div class="count"><b>${seconds(service.longestWaitMillis)}</b>
        <span title="In the last minute">longest wait<i>, usually ${seconds(service.typicalWaitMillis)}</i></span></div>
    </div>
    <button type="button" onClick=${check}>Check the books</button>`;
}

/** The visitor's own seat. */
function You({ you, plan, event }) {
  const left = Math.ceil((you.heldUntil - now()) / 1000);
  const held = you.held >= 0 && left > 0;
  const price = event.prices[0].price;
  const amount = money(Number(price.units) * 100 + price.nanos / 1e7, price.currencyCode);
  const clock = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
  return html`
    <h2>Now you</h2>
    <p aria-live="polite" class=${notice?.failed ? 'failed' : ''}>${held
      ? html`<b>${you.label}</b> is held for you for <span class="clock">${clock}</span>. Kill a node before you buy, if you like.`
      : notice?.text ?? 'Choose a free seat on the map. Your seat is safe whichever node dies.'}</p>
    ${held
      ? html`<button type="button" class="primary" disabled=${busy} onClick=${() => mine('you/book')}>
          ${busy ? 'Buying…' : `Buy for ${amount}`}</button>
        <button type="button" disabled=${busy} onClick=${() => mine('you/release')}>Give it back</button>`
      : html`<button type="button" disabled=${busy} onClick=${() => mine('you/hold')}>Take the best free seat</button>`}
    <a href=${shopPage(event.name)} target="_blank" rel="noopener noreferrer">Buy on the real page</a>
    <a href=${shopPage('')} target="_blank" rel="noopener noreferrer">Visit the theatre’s shop</a>`;
}

let busy = false;

function mine(path) {
  busy = true;
  notice = undefined;
  draw();
  return act(path, (reply) => {
    const text = reply.done && reply.message ? `${reply.message} It took ${seconds(reply.waitMillis)}.` : reply.message;
    notice = text ? { text, failed: !reply.done } : undefined;
  }).finally(() => { busy = false; draw(); });
}

/** The buyer's page, as a node that is up serves it. */
function shopPage(path) {
  const node = state.nodes.find((each) => each.state === 'UP') ?? state.nodes[0];
  return `${node.address}/${path}`;
}

// ---- The books

const GROUPS = { 'groups/system': 'Accounts and cards' };

async function check() {
  const dialog = $('check');
  const steps = [];
  const show = (done) => render(html`
    <h2 id="check-title">Do seats, tickets and money agree?</h2>
    <ul class="steps">${steps.map((step) => html`<li class=${step.state}>${step.text}</li>`)}</ul>
    <form method="dialog"><button class="primary" disabled=${!done}>Close</button></form>`, dialog);
  const run = async (text, call) => {
    const step = { text, state: 'running' };
    steps.push(step);
    show(false);
    try {
      Object.assign(step, await call());
    } catch (error) {
      Object.assign(step, { text: error.message, state: 'bad' });
    }
    show(false);
  };
  dialog.showModal();
  await run('Reading every payment at the provider and every booking on a node…', async () => {
    const report = await post('reconcile');
    const differences = report.differences.length + report.omittedDifferenceCount;
    const pending = report.pendingSettlementCount + report.pendingSagaCount;
    return {
      text: `${number.format(report.paymentCount)} payments at the provider and ${number.format(report.bookingCount)} `
        + `bookings, refused ones included, compared with ${number.format(report.bookedSeatCount)} booked seats: `
        + (differences ? `${differences} differences, first: ${report.differences[0].description}` : 'no difference.')
        + (pending ? ` ${pending} are under way.` : ''),
      state: differences ? 'bad' : 'good',
    };
  });
  await run('Comparing the copies of all nodes…', async () => {
    const { groups } = await post('verify');
    const verdicts = groups.flatMap((group) => group.replicas.map((replica) => replica.verdict));
    const silent = verdicts.filter((verdict) => verdict === 'VERDICT_NO_ANSWER').length;
    return verdicts.includes('VERDICT_DIFFERENT')
      ? { text: 'The copies of the nodes differ.', state: 'bad' }
      : { text: groups.map((group) => `${GROUPS[group.group] ?? 'Seats and bookings'}: `
          + `${group.replicas.filter((replica) => replica.verdict === 'VERDICT_SAME').length} equal copies `
          + `after entry ${number.format(group.index)}.`).join(' ')
          + (silent ? ' A node did not answer.' : ''), state: 'good' };
  });
  show(true);
}

// ---- Start

const { event, plan, canCut } = await (await fetch('plan')).json();
// All seats have the same price, and here it does not matter for whom they are.
const seats = plan.seats.map((seat) => ({ ...seat, category: '', access: '' }));
const map = new HallMap($('map'), { ...plan, seats }, {
  label: 'Map of the hall. Choose a free seat with the arrow keys and Enter.',
  stage: 'Stage',
  onChoose: (seat) => mine(`you/hold?seat=${seat}`),
  onDraw: () => state && buyers.update(state.buyers),
});
const buyers = new Buyers($('buyers'), map);

function draw() {
  if (!state) return;
  render(html`<${Nodes} nodes=${state.nodes} />`, $('nodes'));
  render(html`<${News} news=${state.news} />`, $('news'));
  render(html`<${RaceButton} race=${state.race} />
    <${RushButton} rush=${state.rush} onStart=${() => act('rush')} />
    <button type="button" onClick=${() => $('staff').showModal()}>Office, counter and gate</button>`, $('buttons'));
  render(html`<${Rush} rush=${state.rush} kills=${state.kills} shopPage=${shopPage} />`, $('rush'));
  render(html`<${Staff} staff=${state.staff} shopPage=${shopPage} />`, $('staff'));
  render(html`<${Race} race=${state.race} />`, $('race'));
  render(html`<${Totals} totals=${state.totals} service=${state.service} seatsFrom=${state.seatsFrom}
    event=${event} />`, $('totals'));
  render(html`<${You} you=${state.you} event=${event} />`, $('you'));
  buyers.update(state.buyers);
}

let shownSeats;

function showSeats({ held, booked, you }) {
  const key = `${held} ${booked} ${you.held} ${you.tickets}`;
  if (key === shownSeats) return;
  shownSeats = key;
  map.setStates({ held, booked });
  map.select(you.held >= 0 ? [...you.tickets, you.held] : you.tickets);
}

const states = new EventSource('state');
states.onmessage = ({ data, lastEventId }) => {
  state = JSON.parse(data);
  clockOffset = Number(lastEventId) - Date.now();
  showSeats(state);
  $('ended').hidden = true;
  draw();
};
states.onerror = () => { $('ended').hidden = false; };
setInterval(draw, 200);
addEventListener('resize', draw);
