// The steps that `explain quorum` prints, for the page's buttons. The page knows no command itself.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */

/** @typedef {{kind: string, goal: string, machine: string, lines: string[]}} RepairStep see RepairStep.java */
/** @typedef {{notes: string[], steps: RepairStep[]}} RepairWay */
/** @typedef {{first: RepairWay, ifGone: RepairWay}} RepairPlan */

/**
 * Returns the step that names a way: the one that risks the most.
 *
 * @param {RepairStep[]} steps
 */
export const mainStep = steps => steps.find(({kind}) => kind === "last-resort") ?? steps.find(({kind}) => kind === "membership") ?? steps[0];

/** Fetches the advice, once for each state. */
export class RepairAdvice {
  #page;
  #state = "";
  #details = "";
  #fetching = false;
  /** @type {RepairPlan | null} */
  #plan = null;

  /** @param {LivePage} page */
  constructor(page) {
    this.#page = page;
  }

  /** Drops the advice, after commands that may have outdated it. */
  forget() {
    this.#state = "";
  }

  /**
   * Returns the advice for a frame. That is null until it has arrived, and while an earlier time is in view.
   *
   * @param {Frame} frame
   */
  of({quorum, machines}) {
    if (!this.#page.player.following) return null;
    const state = JSON.stringify([this.#page.branch, quorum, machines.map(({state: power, cut}) => [power, cut.length])]);
    // The drawing does not show the files that the advice depends on, but only a command or a fault changes those.
    // Such details seldom change the advice, so its buttons stay while it is fetched again.
    /** @type {{commands: {end: number}[], faults: unknown[]}} */
    const {commands, faults} = this.#page.player.recording;
    const details = JSON.stringify([commands.filter(({end}) => end < Infinity).length, faults.length,
      machines.map(({processes, status, disk, staleCache}) => [processes, status, disk, staleCache])]);
    if (!this.#fetching && (state !== this.#state || details !== this.#details)) this.#fetch(state, details);
    return state === this.#state ? this.#plan : null;
  }

  /**
   * @param {string} state
   * @param {string} details
   */
  async #fetch(state, details) {
    this.#fetching = true;
    try {
      const {ok, text} = await this.#page.get("repair");
      this.#plan = ok ? JSON.parse(text) : null;
      this.#state = state;
      this.#details = details;
    } finally {
      this.#fetching = false;
    }
    this.#page.player.draw();
  }
}
