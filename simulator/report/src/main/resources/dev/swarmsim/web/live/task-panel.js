// The task of the scenario in view: its goals with their present state, and for an exercise its hints and its cause.
/** @import {LivePage} from "./live-page.js" */
/** @import {Goal} from "./task-view.js" */
import {progressOf, saveProgress} from "../course/progress.js";
import {rich} from "../course/review.js";
import {differs, html, setChildren, setText} from "../ui/dom.js";
import {SECOND, clockText, plural} from "../ui/format.js";
import {goalView, taskHead} from "./task-view.js";

/**
 * An answer as it was handed in, whatever its reader types afterwards. Its time is in virtual microseconds.
 *
 * @typedef {{solved: boolean, lines: number, time?: number}} Received
 */

/**
 * As LiveTask.java writes it. Only an exercise has the fields from `title` on.
 *
 * @typedef {object} Task
 * @property {string} name
 * @property {string} about
 * @property {Goal[]} goals
 * @property {string} [title]
 * @property {number} stays how long all goals must be met
 * @property {number} [metFor]
 * @property {boolean} solved
 * @property {number} lines how many have been typed
 * @property {string[]} hints
 * @property {string[]} faults
 * @property {string[]} gone
 * @property {{by: string, hints: number}} [answer] the one that the scenario came with
 * @property {string} [cause]
 * @property {string[]} [steps] absent while the cause is hidden
 */

const POLL_MILLIS = 400;
/** An exercise pauses while the student reads or is away, since a reload and the marking repeat all its time. */
const IDLE_MILLIS = 120_000;
/** The wait for goals to stay met passes in such pieces. */
const PIECE = 6 * SECOND;

export class TaskPanel {
  /** @type {Task | null} */
  task = null;
  /** How many hints have been shown. */
  hints = 0;
  /** Called when a hint is opened. */
  onHint = () => {};
  /**
   * What the site adds for an exercise.
   *
   * @type {{share: () => unknown, restart: () => unknown, next: (name: string) => {label: string, href: string}} | null}
   */
  actions = null;
  /** Whether the page is still repeating a link or stored work, so that the goals are not yet those of its end. */
  repeating = false;
  /** @type {Received | null} */
  received = null;
  #page;
  #element = /** @type {HTMLElement} */ (document.getElementById("task"));
  #summary = html("div", {role: "status"});
  #head = html("header");
  #goals = html("ul", {class: "task-goals", "aria-label": "Goals"});
  #status = html("p", {class: "task-status", role: "status"});
  #hints = html("div", {class: "task-hints", "aria-live": "polite"});
  #next = html("p", {class: "task-next"});
  #past = html("div");
  #buttons = html("footer");
  #world = "";
  #receivedWorld = "";
  #timer = 0;
  #requests = 0;
  #activeMillis = performance.now();

  /** @param {LivePage} page */
  constructor(page) {
    this.#page = page;
    this.#element.append(this.#summary, this.#head, this.#goals, this.#status, this.#next, this.#past, this.#hints, this.#buttons);
    page.player.onFrame(() => this.#drawStatus());
    for (const type of ["pointerdown", "keydown"]) document.addEventListener(type, () => { this.#activeMillis = performance.now(); });
  }

  get isExercise() { return !!this.task?.title; }

  /**
   * Returns whether the item of a menu would work. The simulator enforces the same rules.
   *
   * @param {{fault?: string, explains?: boolean}} item
   * @param {string} subject the name of what the menu belongs to
   */
  allows({fault, explains}, subject) {
    const {task} = this;
    return !task?.title || (fault ? task.faults.includes(fault) && !task.gone.includes(subject) : !explains || !!task.steps);
  }

  /** Follows the branch in view. A world gets its task at its start or never. */
  async refresh() {
    const page = this.#page, {world, speed} = page.state, request = ++this.#requests;
    if (world === this.#world && !this.task) return;
    clearTimeout(this.#timer);
    const {ok, text} = await page.get("task");
    if (request !== this.#requests) return;
    if (ok) this.#accept(JSON.parse(text), world);
    if (!this.task || Number(speed) === 0) return;
    this.#timer = setTimeout(() => this.#moveClock().then(() => this.refresh()), POLL_MILLIS);
  }

  /**
   * Keeps the summary of the answer in view, if there is one. Call it when all its lines have been repeated.
   *
   * @param {number} time from the exercise's start until it was handed in
   */
  receive(time) {
    if (!this.task?.answer) return;
    this.#receivedWorld = this.#world;
    this.received = {solved: this.task.solved, lines: this.task.lines, time};
    this.#drawSummary(this.task);
  }

  async #moveClock() {
    const {task} = this, page = this.#page, {following, automatic} = page.player;
    if (!task?.title || Number(page.state.speed) === 0) return;
    if (task.metFor !== undefined && !task.solved) {
      if (following && automatic) await page.post(`skip?for=${PIECE}us`);
    } else if (performance.now() - this.#activeMillis > IDLE_MILLIS && !page.terminal.busy) {
      await page.post("pause");
    }
  }

  /**
   * @param {Task} task has no name if there is none
   * @param {string} world
   */
  #accept(task, world) {
    if (task.name !== this.task?.name) this.hints = 0;
    this.hints = Math.max(this.hints, task.answer?.hints ?? 0);
    this.#world = world;
    // A shared experiment asks for nothing: its expectations only repeat what its sender saw.
    this.task = task.about || task.goals?.length && task.name !== "experiment" ? task : null;
    if (task.solved && !task.answer) saveProgress(task.name, {...progressOf(task.name), done: true});
    // An answer also passes if waiting solves it.
    if (task.solved && world === this.#receivedWorld && task.lines === this.received?.lines) this.received.solved = true;
    this.#element.hidden = !this.task;
    document.body.classList.toggle("exercise", this.isExercise);
    if (this.task) this.#draw(this.task);
    this.#page.player.draw();
  }

  /** @param {Task} task */
  #draw(task) {
    const {name, title, about, goals, steps, cause} = task;
    this.#drawSummary(task);
    if (differs(this.#head, name, title, about)) setChildren(this.#head, taskHead(task));
    if (differs(this.#goals, goals)) setChildren(this.#goals, goals.map(goal => goalView(goal, !!title)));
    this.#drawStatus();
    if (differs(this.#past, name, steps, cause)) {
      setChildren(this.#past, cause && html("p", {}, html("b", {}, "The cause: "), rich(cause)),
        !!steps?.length && html("details", {}, html("summary", {}, "What has happened before"), html("ol", {}, steps.map(step => html("li", {}, step)))));
    }
    this.#drawHelp(task);
  }

  /** @param {Task} task */
  #drawSummary(task) {
    const {answer} = task, known = this.received ?? (this.repeating ? null : /** @type {Received} */ ({solved: task.solved, lines: task.lines}));
    if (!differs(this.#summary, answer, known)) return;
    /** @type {(label: string, value: string | number | undefined) => HTMLElement} */
    const figure = (label, value = "…") => html("div", {}, html("dt", {}, label), html("dd", {}, value));
    this.#summary.className = `task-summary tone-${!known ? "none" : known.solved ? "good" : "bad"}`;
    setChildren(this.#summary, answer && [
      html("p", {}, answer.by ? ["The answer of ", html("b", {}, answer.by)] : "An answer without a name"),
      html("strong", {}, !known ? "Being repeated…" : known.solved ? "Solved" : "Not solved"),
      html("dl", {}, figure("Lines", known?.lines), figure("Hints", `${answer.hints} of ${task.hints.length}`),
        known?.time !== undefined && figure("Simulated time", clockText(known.time, 0))),
      known?.solved === false && task.goals.every(({state}) => state !== "lost") && html("small", {}, "It also passes if waiting solves it. Press Play to find out.")]);
    if (answer) this.#element.scrollTop = 0;
  }

  #drawStatus() {
    const {task} = this, {player, state} = this.#page;
    const [tone, status] = !task?.title ? ["none", ""] : this.repeating ? ["none", "Repeating the typed lines…"]
      : !player.following ? ["none", "This is the past, and the goals are those of the present. A command that you type now continues from this time, in a new branch."]
        : statusOf(task, Number(state.speed) === 0, this.hints);
    if (differs(this.#status, tone)) this.#status.className = `task-status tone-${tone}`;
    setText(this.#status, status);
  }

  /** @param {Task} task */
  #drawHelp(task) {
    const {name, title, hints = [], solved, answer} = task, {actions} = this, shown = hints.slice(0, this.hints);
    if (differs(this.#hints, shown)) setChildren(this.#hints, shown.map((hint, index) => html("p", {}, html("b", {}, `Hint ${index + 1}: `), rich(hint))));
    if (!differs(this.#buttons, name, title, shown.length, hints.length, solved, !!answer, !!actions)) return;
    const next = solved && !answer && actions?.next(name);
    setChildren(this.#next, next && html("a", {id: "next-exercise", href: next.href}, next.label));
    /** @type {(id: string, label: string, onclick: () => unknown, primary?: boolean) => HTMLElement} */
    const button = (id, label, onclick, primary) => html("button", {type: "button", id, class: primary && "primary", onclick}, label);
    const hint = () => {
      this.hints++;
      this.#drawHelp(this.task ?? task);
      this.#hints.lastElementChild?.scrollIntoView({block: "nearest"});
      document.getElementById("hint")?.focus({preventScroll: true});
      this.onHint();
    };
    setChildren(this.#buttons,
      !solved && shown.length < hints.length && button("hint", `Hint ${shown.length + 1} of ${hints.length}`, hint),
      title && actions && button("start-again", answer ? "Try it yourself" : "Start again", actions.restart),
      title && actions && !answer && button("hand-in", "Hand in", actions.share, solved));
  }
}

/**
 * @param {Task} task
 * @param {boolean} paused
 * @param {number} hints how many have been shown
 * @returns {[tone: string, text: string]}
 */
function statusOf({goals, solved, metFor, stays, lines, answer}, paused, hints) {
  const count = `${goals.filter(({state}) => state === "met").length} of ${plural(goals.length, "goal")} met.`;
  if (solved) return ["good", answer ? "Solved." : `Solved with ${plural(lines, "line")} and ${hints ? plural(hints, "hint") : "no hint"}.`];
  if (goals.some(({state}) => state === "lost")) return ["bad", "A goal has failed for good. Go back in the timeline to before that, or start again."];
  if (metFor !== undefined) return ["tight", `All goals are met, and must stay so for ${Math.ceil((stays - metFor) / SECOND)} s more.${paused ? " Press Play." : ""}`];
  return ["none", paused ? `${count} Time stands still until you type or press Play.` : count];
}
