/**
 * Tells a silent node from a slow call (docs/internals/silent-nodes.md). When calls wait and nothing is heard, the page
 * asks the node a cheap question. The node is silent if another one answers that question and it does not.
 * SilenceWatch.java does the same for commands.
 */
import { load } from './load.js';

const MIN_STEP_MS = 100;
const MAX_STEP_MS = 2_000;
const ASK_AT = 5;
/** A proxy chooses the node by a hash, so several attempts may lead to the silent one. */
const ASK_OTHERS_AT = [8, 10, 12, 16, 24, 40];
/** The least time that the node still has when another one has answered. */
const LAST_CHANCE = 3;

/**
 * What waits for the node. A large `transfer` delays the answer to a question, so the node is not judged during one.
 *
 * @typedef {'call' | 'transfer'} Wait
 */

/** It counts steps and not time, so a device that has slept takes nobody for silent. */
export class SilenceWatch {
  #ask;
  #leave;
  #waits = { call: 0, transfer: 0 };
  #isRunning = false;
  #stepMs = MIN_STEP_MS;
  #elapsedMs = 0;
  /** Steps since the node was heard. */
  #quiet = 0;
  /**
   * Is replaced when the node is heard. `other` is the node that has answered since.
   *
   * @type {{ other?: { places: number, leaveAt: number } }}
   */
  #round = {};

  /**
   * @param {(places: number) => Promise<boolean>} ask whether the node that is so many places further is ready; it
   *   fails without an answer
   * @param {(places: number) => void} leave is told which node answers, if this one is silent
   */
  constructor(ask, leave) {
    this.#ask = ask;
    this.#leave = leave;
  }

  /**
   * @template Result
   * @param {Wait} wait
   * @param {Promise<Result>} promise
   */
  async during(wait, promise) {
    if (wait === 'call' && this.#waits.call === 0) this.#beginRound(0);
    this.#waits[wait] += 1;
    if (!this.#isRunning) this.#run();
    try {
      return await promise;
    } finally {
      this.#waits[wait] -= 1;
    }
  }

  /** Something has come from the node. */
  heard() {
    if (this.#quiet <= 0) this.#stepMs = Math.max(MIN_STEP_MS, this.#stepMs / 2);
    this.#beginRound(0);
  }

  /** A house that is not calm has no time for questions. */
  #mayJudge() {
    return load.state === 'calm' && this.#waits.transfer === 0;
  }

  /** @param {number} firstStep */
  #beginRound(firstStep) {
    this.#quiet = firstStep;
    this.#round = {};
  }

  async #run() {
    this.#isRunning = true;
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve, this.#stepMs));
      if (this.#waits.call === 0) break;
      this.#elapsedMs += this.#stepMs;
      if (this.#mayJudge()) this.#step();
      else this.#beginRound(0);
    }
    this.#isRunning = false;
  }

  #step() {
    const quiet = ++this.#quiet;
    const { other } = this.#round;
    if (other) {
      if (quiet === other.leaveAt) this.#leave(other.places);
    } else if (quiet === ASK_AT) {
      this.#askNode();
    } else if (ASK_OTHERS_AT.includes(quiet)) {
      this.#askOther(ASK_OTHERS_AT.indexOf(quiet) + 1);
    }
  }

  /** An answer shows that the call is only slow. A slow answer shows a slow network or node, which get more time. */
  async #askNode() {
    const askedMs = this.#elapsedMs;
    if ((await this.#ask(0).catch(() => undefined)) === undefined) return;
    this.#stepMs = Math.min(Math.max((this.#elapsedMs - askedMs) / 2, MIN_STEP_MS), MAX_STEP_MS);
    this.#beginRound(-ASK_AT);
  }

  /** @param {number} places */
  async #askOther(places) {
    const round = this.#round;
    const askedAt = this.#quiet;
    if (!(await this.#ask(places).catch(() => false))) return;
    round.other ??= { places, leaveAt: this.#quiet + Math.max(LAST_CHANCE, 2 * (this.#quiet - askedAt)) };
  }
}
