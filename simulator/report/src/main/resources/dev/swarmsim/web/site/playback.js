// Opens a scenario as a branch, and advances it to a time in pieces, so that the user sees it move and can stop it.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Banner} from "./banner.js" */
/** @import {Link} from "./link.js" */
/** @import {Work} from "./work.js" */
import {request} from "../live/feed.js";
import {SECOND, clockText} from "../ui/format.js";
import {describeDifference} from "./link.js";

/** @typedef {{stopped: boolean, branch: number, time: number, piece: number}} Run */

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
  /** @type {Run | null} */
  #latest = null;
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
    const page = this.#page, {run, refusal, notes, firstStep, exerciseAt} = await this.#begin(link.scenario);
    if (!run) return refusal;
    const isExercise = exerciseAt !== undefined, at = exerciseAt ?? link.at, began = run.time;
    if (page.task.task?.answer || !isExercise && (firstStep || at)) page.panels.open("timeline");
    if (!isExercise && (firstStep || at)) page.panels.open("events");
    const advanced = await this.#advance(run, at ?? Math.max(0, firstStep - LEAD)), reached = await this.#end(run) && advanced;
    if (run !== this.#latest) return "";
    if (reached && isExercise) page.task.receive(exerciseAt - began);
    if (!reached || at !== undefined) this.#paused = run.branch;
    if (!reached) {
      this.#banner.show(`Stopped before ${clockText(at ?? firstStep)}. Press Play to continue from here.`);
    } else if (at === undefined) {
      // The first note is the same for every scenario.
      if (notes.length > 1) this.#banner.show(notes.slice(1).join(" ")); else this.#banner.hide();
      await page.player.resume();
    } else if (isExercise && (!link.hash || link.hash === page.state.hash)) {
      this.#banner.hide();
    } else {
      const {same, text} = await this.#arrival(run.branch, at, link);
      if (run === this.#latest) this.#banner[same ? "show" : "warn"]([text, ...notes.slice(1)].join(" "));
    }
    return "";
  }

  /**
   * Repeats work that was stored before a reload. Returns whether all of it is in view again.
   *
   * @param {Work} work
   * @param {() => unknown} restart
   */
  async resume({scenario, requests, at, hints, received = null, version}, restart) {
    const page = this.#page, {run, refusal} = await this.#begin(scenario), actions = {"Start again": restart, "OK": () => this.#banner.hide()};
    if (!run) {
      if (refusal) this.#banner.show(`Your earlier work cannot be continued: ${refusal}`, {"Start again": restart});
      return false;
    }
    page.task.hints = Math.max(page.task.hints, hints);
    page.task.received = received;
    const handOvers = [];
    let reached = true;
    for (const input of requests) {
      // The last piece has the exact time, in which a microsecond would be too coarse.
      reached &&= await this.#advance(run, input.at, at) && (await request("POST", `skip?until=${input.nanos}ns`, run.branch)).ok;
      if (reached) handOvers.push(page.repeat(input, run.branch));
    }
    reached &&= await this.#advance(run, at);
    reached = await this.#end(run) && reached;
    if (run !== this.#latest) return false;
    for (const handOver of handOvers) handOver();
    this.#paused = run.branch;
    const changed = version === this.#version ? "" : " The site has been updated since, so it may have run differently.";
    this.#banner.show(reached ? `Your work continues where you left it.${changed}` : "Stopped before the end of your earlier work, which is still stored. Reload to continue it.", actions);
    return reached;
  }

  /**
   * Opens a scenario, and puts it in view. There is no run if that was refused, or if another has begun meanwhile.
   *
   * @param {string} scenario
   * @returns {Promise<{run?: Run, refusal: string, notes: string[], firstStep: number, exerciseAt?: number}>}
   */
  async #begin(scenario) {
    const page = this.#page, none = {notes: [], firstStep: 0};
    if (this.#latest) this.#latest.stopped = true;
    this.#paused = 0;
    const run = this.#latest = {stopped: false, branch: 0, time: 0, piece: PIECE.first};
    this.#banner.show("Starting the scenario's cluster…", {});
    const {ok, text} = await request("POST", "scenario?paused=true", 1, scenario);
    if (run !== this.#latest) return {...none, refusal: ""};
    if (ok) {
      run.branch = JSON.parse(text).id;
      page.task.hints = 0;
      page.task.received = null;
      page.task.repeating = true;
      await page.showBranch(run.branch);
      await page.task.refresh();
      run.time = page.player.recording.end;
    }
    this.#banner.hide();
    document.body.classList.remove("opening-link");
    return ok ? {...JSON.parse(text), run, refusal: ""} : {...none, refusal: text};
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
   * Returns whether the branch has reached a time.
   *
   * @param {Run} run
   * @param {number} until
   * @param {number} goal the time at which the whole run ends
   */
  async #advance(run, until, goal = until) {
    const feed = /** @type {any} */ (this.#page.player.feed);
    while (run.time < until && !run.stopped) {
      this.#banner.show(`Running to ${clockText(goal)}…`, {Stop: () => { run.stopped = true; }});
      run.time = Math.min(until, Math.round(run.time + run.piece));
      feed.seldom = Math.min(run.time, goal - run.time) > NEAR;
      const started = performance.now(), {ok} = await request("POST", `skip?until=${run.time}us`, run.branch);
      feed.seldom = false;
      if (!ok) return false;
      run.piece = Math.max(PIECE.min, Math.min(PIECE.max, run.piece * Math.min(2, PIECE_MILLIS / (performance.now() - started))));
    }
    return run.time >= until;
  }

  /**
   * Draws the time that a run has reached, and returns whether its branch is still in view.
   *
   * @param {Run} run
   */
  async #end(run) {
    await /** @type {any} */ (this.#page.player.feed).refresh();
    if (run === this.#latest) this.#page.task.repeating = false;
    await this.#page.task.refresh();
    return this.#page.branch === run.branch;
  }
}
