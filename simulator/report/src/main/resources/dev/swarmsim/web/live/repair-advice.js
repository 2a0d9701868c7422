// The steps that `explain quorum` prints, for the page's buttons. The page knows no command itself.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {SECOND} from "../ui/format.js";

/** @typedef {{kind: string, goal: string, machine: string, lines: string[]}} RepairStep see RepairStep.java */
/** @typedef {{notes: string[], steps: RepairStep[]}} RepairWay */
/** @typedef {{first: RepairWay, ifGone: RepairWay}} RepairPlan */

/** The drawing does not show each file that the advice depends on, so that is read again this often. */
const REFRESH = 10 * SECOND;

/**
 * Returns the step that names a way: the one that risks the most.
 *
 * @param {RepairStep[]} steps
 */
export const mainStep = steps => steps.find(({kind}) => kind === "last-resort") ?? steps.find(({kind}) => kind === "membership") ?? steps[0];

/** Fetches the advice for the present state. */
export class RepairAdvice {
  #page;
  #state = "";
  #fetchedAt = -Infinity;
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
  of({quorum, machines, t}) {
    if (!this.#page.player.following) return null;
    const state = JSON.stringify([this.#page.branch, quorum, machines.map(({state: power, cut}) => [power, cut.length])]);
    if (!this.#fetching && (state !== this.#state || t > this.#fetchedAt + REFRESH)) this.#fetch(state, t);
    return state === this.#state ? this.#plan : null;
  }

  /**
   * @param {string} state
   * @param {number} t
   */
  async #fetch(state, t) {
    this.#fetching = true;
    try {
      const {ok, text} = await this.#page.get("repair");
      this.#plan = ok ? JSON.parse(text) : null;
      this.#state = state;
      this.#fetchedAt = t;
    } finally {
      this.#fetching = false;
    }
    this.#page.player.draw();
  }
}
