// Opens a scenario as a branch, and advances it to a time in pieces, so that the user sees it move and can stop it.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Banner} from "./banner.js" */
/** @import {Link} from "./link.js" */
import {request} from "../live/feed.js";
import {SECOND, clockText} from "../ui/format.js";
import {describeDifference} from "./link.js";

/** The real time that a piece should take. */
const PIECE_MILLIS = 250;
const PIECE = {min: SECOND / 10, first: 5 * SECOND, max: 120 * SECOND};
/** Further from the start and the goal, the page does not fetch every heartbeat, which would cost nearly as much as simulating it. */
const NEAR = 180 * SECOND;
/** Without a time, a scenario starts this long before its first step. */
const LEAD = 2 * SECOND;

export class Playback {
  #page;
  #banner;
  #version;
  #latest = {stopped: false};
  /** The branch whose pause the banner explains; 0 for none. */
  #paused = 0;

  /**
   * @param {LivePage} page
   * @param {Banner} banner
   * @param {string} version that of swarmsim
   */
  constructor(page, banner, version) {
    this.#version = version;
    this.#page = page;
    this.#banner = banner;
    page.onChange(() => {
      if (!this.#paused || page.branch === this.#paused && Number(page.state.speed) === 0) return;
      this.#paused = 0;
      banner.hide();
    });
  }

  /**
   * Returns why the scenario cannot be opened; empty if it is in view.
   *
   * @param {Link} link
   */
  async open(link) {
    const page = this.#page, {scenario, at} = link;
    this.#latest.stopped = true;
    this.#paused = 0;
    const run = this.#latest = {stopped: false};
    this.#banner.show("Starting the scenario's cluster…", {});
    const {ok, text} = await request("POST", "scenario?paused=true", 1, scenario);
    if (run !== this.#latest) return "";
    this.#banner.hide();
    document.body.classList.remove("opening-link");
    if (!ok) return text;

    const {id, notes, firstStep} = JSON.parse(text);
    await page.showBranch(id);
    for (const panel of /** @type {const} */ (["timeline", "events"])) page.panels.open(panel);
    const reached = await this.#advance(id, at ?? Math.max(0, firstStep - LEAD), run);
    if (run !== this.#latest) return "";
    if (!reached || at !== undefined) this.#paused = id;
    if (!reached) {
      this.#banner.show(`Stopped before ${clockText(at ?? firstStep)}. Press Play to continue from here.`);
    } else if (at === undefined) {
      // The first note is the same for every scenario.
      if (notes.length > 1) this.#banner.show(notes.slice(1).join(" ")); else this.#banner.hide();
      page.notify("The page plays the steps. To test the expectations, choose Scenarios, then Check.");
      await page.player.resume();
    } else {
      const {same, text} = await this.#arrival(id, at, link);
      if (run === this.#latest) this.#banner[same ? "show" : "warn"]([text, ...notes.slice(1)].join(" "));
    }
    return "";
  }

  /**
   * @param {number} branch
   * @param {number} at
   * @param {Link} link
   */
  async #arrival(branch, at, link) {
    if (!link.hash || link.hash === this.#page.state.hash) {
      return {same: true, text: `This is the ${link.hash ? "shared run" : "scenario"} at ${clockText(at)}. Press Play to continue, or go back in the timeline.`};
    }
    this.#banner.show("Comparing this run with the link…", {});
    const own = link.outcome ? await request("GET", `link?at=${at}us`, branch) : null;
    return describeDifference(link, own?.ok ? JSON.parse(own.text).outcome : undefined, this.#version);
  }

  /**
   * Returns whether the branch has reached the time, and is still in view.
   *
   * @param {number} branch
   * @param {number} goal
   * @param {{stopped: boolean}} run
   */
  async #advance(branch, goal, run) {
    const feed = /** @type {any} */ (this.#page.player.feed);
    let time = 0, piece = PIECE.first;
    do {
      this.#banner.show(`Running to ${clockText(goal)}…`, {Stop: () => { run.stopped = true; }});
      time = Math.min(goal, Math.round(time + piece));
      feed.seldom = Math.min(time, goal - time) > NEAR;
      const started = performance.now(), {ok} = await request("POST", `skip?until=${time}us`, branch);
      feed.seldom = false;
      if (!ok) return false;
      piece = Math.max(PIECE.min, Math.min(PIECE.max, piece * Math.min(2, PIECE_MILLIS / (performance.now() - started))));
    } while (time < goal && !run.stopped);
    await feed.refresh();
    return time === goal && this.#page.branch === branch;
  }
}
