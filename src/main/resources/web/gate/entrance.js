/** Decides on scans for one event: by the cluster if it answers in time, and otherwise alone. */
import { notePress } from '../shared/idle.js';
import { newRequestId } from '../shared/ids.js';
import { serverNow } from '../shared/rpc.js';
import { Store } from '../shared/store.js';
import { device, gateCall, isLockedOut } from './device.js';
import { forgetScans, keepList, keepScans, loadKept } from './storage.js';
import { importKeys, readCode } from './ticket-code.js';
import { TicketList } from './ticket-list.js';

/** @import { GateTicketJson, ScanJson } from '@api/gate/v1/gate_service_pb.js' */
/** @import { OwnScan } from './storage.js' */

/** @typedef {{ code: string } | { ticket: string }} Scanned */
/** @typedef {{ reason?: string, ticket?: GateTicketJson, isAlone?: boolean, group?: { admitted: number, size: number } }} Verdict it admits unless it has a reason */

const PATIENCE_MS = 1_500;
const SCANS_PER_UPLOAD = 100;
/** Matches no redemption. */
const NO_REVISION = '-1';

/** Runs tasks one after another. */
function newQueue() {
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  /** @type {<Result>(task: () => Promise<Result>) => Promise<Result>} */
  return (task) => {
    const result = last.then(task);
    last = result.catch(() => {});
    return result;
  };
}

export class Entrance {
  /** Set after every change. `error` is that of the last renewal, or of a scan since. */
  status = new Store(/** @type {{ error?: unknown, isTried?: boolean }} */ ({}));
  /** @type {OwnScan[]} */
  #own = [];
  /** @type {CryptoKey[]} */
  #keys = [];
  /**
   * The ids of scans that got no answer and were refused here. The cluster may have admitted them, and a second try
   * must not count as a repeat then.
   *
   * @type {Map<string, string>}
   */
  #unanswered = new Map();
  /**
   * The revision of each redemption by this device, by ticket. An undoing must not hit that of another gate.
   *
   * @type {Map<string | undefined, string | undefined>}
   */
  #revisions = new Map();
  #scans = newQueue();
  #renewals = newQueue();

  /** @param {string} event */
  constructor(event) {
    this.list = new TicketList(event);
  }

  /** @param {string} event */
  static async open(event) {
    const entrance = new Entrance(event);
    const { list, scans } = await loadKept(event);
    entrance.#own = scans;
    if (list) await entrance.#apply(list);
    return entrance;
  }

  get canDecideAlone() {
    return this.#keys.length > 0;
  }

  get unsentCount() {
    return this.#own.filter(({ isSent }) => !isSent).length;
  }

  /** With this device's scans that the list does not have yet. */
  count() {
    const tickets = this.list.tickets();
    const own = this.#own.filter(({ event }) => event === this.list.event).map(({ ticket }) => ticket);
    return {
      inside: new Set([...tickets.filter(({ admission }) => admission).map(({ name }) => name), ...own]).size,
      total: new Set([...tickets.map(({ name }) => name), ...own]).size,
    };
  }

  /**
   * As the list judges, and once for each ticket on this device.
   *
   * @param {import('./ticket-code.js').Shown} shown
   * @returns {Verdict}
   */
  judge(shown) {
    const { reason, ticket } = this.list.judge(shown);
    const earlier = this.#own.find((scan) => scan.ticket === shown.ticket)?.scan;
    if (reason || !earlier) return { reason, ticket };
    const admission = { time: earlier.scanTime, gate: earlier.gate };
    return { reason: 'TICKET_ALREADY_REDEEMED', ticket: { ...ticket, admission } };
  }

  /** @param {Scanned} scanned */
  scan(scanned) {
    return this.#scans(() => this.#decide(scanned)).finally(() => this.status.set({ ...this.status.value }));
  }

  /**
   * Lets a group in, and returns the verdict that needs the most attention. It waits for a silent cluster only once.
   *
   * @type {(tickets: string[]) => Promise<Verdict>}
   */
  async scanAll(tickets) {
    /** @type {Verdict[]} */
    const all = [];
    for (const ticket of tickets) {
      all.push(await this.#scans(() => this.#decide({ ticket }, all.at(-1)?.isAlone)));
      this.status.set({ ...this.status.value });
    }
    const worst = all.find(({ reason }) => reason) ?? all.find(({ ticket }) => ticket?.needsProof) ?? all[0];
    const group = { admitted: all.filter(({ reason }) => !reason).length, size: all.length };
    return all.length > 1 ? { ...worst, group, isAlone: all.some(({ isAlone }) => isAlone) } : worst;
  }

  /** @type {(scanned: Scanned, isOffline?: boolean) => Promise<Verdict>} */
  async #decide(scanned, isOffline) {
    // First, since the list may soon have this very scan as the ticket's redemption.
    const alone = await this.#decideAlone(scanned);
    // The cluster does not know of it, and would admit the ticket again.
    if (this.#own.some(({ ticket, isSent }) => !isSent && ticket === alone.ticket?.name)) return alone;
    const content = JSON.stringify(scanned);
    const scanId = this.#unanswered.get(content) ?? newRequestId();
    this.#unanswered.delete(content);
    const scan = { ...scanned, scanId, gate: device.value.gate, scanTime: new Date(serverNow()).toISOString() };
    try {
      if (!isOffline) return await this.#ask(scan);
    } catch (error) {
      this.status.set({ error, isTried: true });
      if (isLockedOut(error)) return { reason: 'LOCKED_OUT' };
    }
    const reason = alone.reason ?? (await this.#keep(scan, alone.ticket, false));
    if (reason) this.#unanswered.set(content, scanId);
    return { ...alone, reason, isAlone: true };
  }

  /** @type {(scanned: Scanned) => Promise<Verdict>} */
  async #decideAlone(scanned) {
    if ('ticket' in scanned) return this.judge(scanned);
    const imported = await this.list.findOldCode(scanned.code);
    if (imported) return this.judge(imported);
    if (!this.canDecideAlone) return { reason: 'CANNOT_DECIDE' };
    const shown = await readCode(scanned.code, this.#keys);
    return typeof shown === 'string' ? { reason: shown } : this.judge(shown);
  }

  /** @type {(scan: ScanJson) => Promise<Verdict>} */
  async #ask(scan) {
    // Somebody waits, although the camera needs no press.
    notePress();
    const { outcome, reason, ticket } = await gateCall(
      'gate.GateService',
      'ScanTicket',
      { parent: this.list.event, scan },
      { signal: AbortSignal.timeout(PATIENCE_MS) },
    );
    if (outcome !== 'OUTCOME_ADMITTED') return { reason: reason || 'SCAN_AGAIN', ticket };
    this.#revisions.set(ticket?.name, ticket?.admission?.revision);
    await this.#keep(scan, ticket, true);
    return { ticket };
  }

  /** @type {(scan: ScanJson, ticket: GateTicketJson | undefined, isSent: boolean) => Promise<string | undefined>} */
  async #keep(scan, ticket, isSent) {
    const own = { id: scan.scanId ?? '', event: this.list.event, ticket: ticket?.name ?? '', scan, isSent };
    const failure = await keepScans([own]).then(
      () => undefined,
      () => 'NOT_STORED',
    );
    if (isSent || !failure) this.#own.push(own);
    return failure;
  }

  /** Uploads this device's scans, and renews the list. Never fails: see `status`. */
  renew() {
    return this.#renewals(async () => {
      /** @type {unknown} */
      let error;
      /** @param {unknown} failure */
      const note = (failure) => {
        error ??= failure;
      };
      // Also those of an earlier event, which must not hold up the others.
      for (const event of new Set(this.#own.map((scan) => scan.event))) {
        await this.#upload(event).catch(event === this.list.event ? note : () => {});
      }
      await this.#renewList().catch(note);
      this.status.set({ error, isTried: true });
    });
  }

  /** @param {string} parent */
  async #upload(parent) {
    const unsent = this.#own.filter(({ event, isSent }) => event === parent && !isSent);
    unsent.sort((a, b) => Date.parse(a.scan.scanTime ?? '') - Date.parse(b.scan.scanTime ?? ''));
    while (unsent.length > 0) {
      const part = unsent.splice(0, SCANS_PER_UPLOAD);
      const { results = [] } = await gateCall('gate.GateService', 'RecordScans', {
        parent,
        scans: part.map(({ scan }) => scan),
      });
      for (const { outcome, ticket } of results) {
        if (outcome === 'OUTCOME_ADMITTED') this.#revisions.set(ticket?.name, ticket?.admission?.revision);
      }
      for (const scan of part) scan.isSent = true;
      await keepScans(part);
    }
  }

  async #renewList() {
    const covered = new Set(this.#own.filter(({ isSent }) => isSent));
    const renewal = await this.list.fetch(gateCall);
    await keepList(this.list.event, renewal);
    await this.#apply(renewal);
    this.#own = this.#own.filter((scan) => !covered.has(scan));
    if (covered.size > 0) await forgetScans([...covered]);
  }

  /** @param {import('./ticket-list.js').Renewal} renewal */
  async #apply(renewal) {
    this.#keys = await importKeys((renewal.head.ticketKeys ?? []).map(({ publicKey }) => publicKey ?? ''));
    this.list.apply(renewal);
  }

  /**
   * Needs the network.
   *
   * @param {GateTicketJson} ticket
   */
  async undo({ name, admission }) {
    await this.renew();
    if (this.status.value.error) throw this.status.value.error;
    const revision = admission?.revision ?? this.#revisions.get(name) ?? NO_REVISION;
    await gateCall('gate.GateService', 'UndoScan', { name, revision, requestId: newRequestId() });
    await this.renew();
  }
}
