// Shows the lesson of the branch in view. The lesson is part of that swarm; the page knows only how
// far the learner has read. The server computes a step at once, and the page then plays it back.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {State} from "./state.js" */
/** @import {Button} from "./lesson-panel.js" */
import {lessonAfter} from "../course/map.js";
import {savePlace} from "../course/progress.js";
import {host} from "../live/host.js";
import {Director} from "./director.js";
import {LessonPicker} from "./lesson-picker.js";

/** A running step and a task end without a move, and so does a guess that waits for the teacher. */
const POLL_MILLIS = {running: 300, waiting: 1000};
const SLOW_MILLIS = 700;
const REWINDS = ["undo", "retry", "back"];

class LiveLesson {
  #page;
  #picker;
  #director;
  /** @type {State | null} */
  #state = null;
  #world = "";
  #timer = 0;
  #requests = 0;
  /** Until the new swarm is in view, a second click would act on the old one. */
  #rewinding = false;

  /**
   * Moves in progress. A double click counts once; the next move may come before the response.
   *
   * @type {Set<string>}
   */
  #moving = new Set();

  /** @param {LivePage} page */
  constructor(page) {
    const {player} = page;
    this.#page = page;
    this.#picker = new LessonPicker(page, () => this.#director.restartLesson());
    this.#director = new Director(player, /** @type {HTMLElement} */ (page.panel), {
      live: true,
      move: (move, index) => this.#move(move, index),
      follow: () => player.returnToNow(),
      leavePresent: () => { player.following = false; },
      endButtons: state => this.#endButtons(state),
    });
  }

  /** @returns {{speed: number, state: {world: string, clients: boolean}, refresh: () => Promise<void>}} */
  get #feed() {
    return /** @type {any} */ (this.#page.player.feed);
  }

  async refresh() {
    clearTimeout(this.#timer);
    if (this.#rewinding) return;
    const {world} = this.#feed.state, request = ++this.#requests;
    // A world gets its lesson at its start or never.
    if (world === this.#world && !this.#state) return;
    const {ok, text} = await this.#page.get("lesson");
    if (request !== this.#requests) return;
    if (ok) this.#accept(JSON.parse(text), world);
    const {phase, held, mistake} = this.#state ?? {};
    // Docker clients expect real time.
    const computes = phase === "running" && !mistake && !this.#feed.state.clients;
    if (computes && await this.#send("skip")) return this.#catchUp();
    if (request !== this.#requests) return;
    const millis = phase === "running" ? POLL_MILLIS.running : phase === "task" || held !== undefined ? POLL_MILLIS.waiting : 0;
    if (millis && !mistake) this.#timer = setTimeout(() => this.refresh(), computes ? POLL_MILLIS.waiting : millis);
  }

  /**
   * @param {State | Record<string, never>} reply
   * @param {string} world
   */
  #accept(reply, world) {
    const state = reply.phase ? /** @type {State} */ (reply) : null;
    if (world !== this.#world) this.#director.followPresent();
    this.#world = world;
    this.#state = state;
    const paused = this.#feed.speed === 0 && state?.phase === "task" && !!state.task?.goal && !state.mistake;
    this.#director.show(state, paused ? "Time is paused. Press Play to let the cluster react." : "");
    if (host.lessonPosition) this.#director.position = host.lessonPosition;
    host.lessonPosition = null;
    // The branch bar follows the panel.
    this.#page.player.draw();
  }

  /** @returns {Promise<void>} */
  async #catchUp() {
    await this.#feed.refresh();
    await this.refresh();
  }

  /**
   * Returns the response's text; null if the move failed or is in progress already.
   *
   * @param {string} move
   * @param {number} [index]
   */
  async #send(move, index) {
    if (this.#moving.has(move)) return null;
    this.#moving.add(move);
    // An experiment takes some seconds.
    let noticed = false;
    const slow = setTimeout(() => { noticed = true; this.#page.notify("Simulating…"); }, SLOW_MILLIS);
    const {ok, text} = await this.#page.post(index === undefined ? `lesson/${move}` : `lesson/${move}?n=${index}`);
    clearTimeout(slow);
    this.#moving.delete(move);
    if (noticed || !ok) this.#page.notify(ok ? "" : text);
    return ok ? text : null;
  }

  /**
   * @param {string} move
   * @param {number} [index]
   */
  async #move(move, index) {
    if (move === "share") return host.openLesson?.(this.#state?.name ?? "", "#share");
    if (move === "pick") return this.#picker.open();
    if (move === `start ${this.#state?.name}`) savePlace(move.slice("start ".length), {moves: []});
    if (move.startsWith("start ")) return this.#picker.start(move.slice("start ".length));
    if (this.#rewinding) return;
    if (REWINDS.includes(move)) await this.#rewind(move); else await this.#send(move, index);
    await this.#catchUp();
  }

  /** @param {string} move */
  async #rewind(move) {
    this.#rewinding = true;
    this.#requests++;
    const text = await this.#send(move), id = text && JSON.parse(text).id;
    if (id) await (id === this.#page.branch ? this.#feed.refresh() : this.#page.showBranch(id));
    if (id && move !== "undo") this.#director.restartStep();
    this.#rewinding = false;
  }

  /**
   * @param {State} state
   * @returns {Button[]}
   */
  #endButtons({name, points, maxPoints}) {
    const {chapters} = this.#picker, next = lessonAfter(chapters, name), again = points < maxPoints;
    if (!chapters.length) return [];
    return [
      ...again ? [{move: `start ${name}`, label: "Try again", primary: true}] : [],
      ...next ? [{move: `start ${next.name}`, label: `Next: ${next.title}`, primary: !again}] : [],
      ...host.openLesson ? [{move: "share", label: "Share your result"}] : [],
      {move: "pick", label: "All lessons"},
    ];
  }

  async install() {
    await this.#picker.install();
    this.#page.onChange(() => this.refresh());
  }
}

/** @param {LivePage} page */
export function installLessons(page) {
  page.addStyle("web/lesson/lesson.css");
  return new LiveLesson(page).install();
}
