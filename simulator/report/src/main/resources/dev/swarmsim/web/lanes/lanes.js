// Swim lanes of a player's recording, with details of what is picked, and a log. Start reading here.
// The player owns the time; the lanes follow it, and grow with a live recording.
/** @import {Line} from "../model/types.js" */
/** @import {Player} from "../player/player.js" */
/** @import {Cause} from "./causes.js" */
/** @import {Verdict} from "./run.js" */
import {wordsOf} from "../orchestrators/table.js";
import {html, setChildren, setText, svg} from "../ui/dom.js";
import {clockText} from "../ui/format.js";
import {causesOf, drawCauses} from "./causes.js";
import {detailsOf} from "./details.js";
import {AXIS_HEIGHT, drawAxis, drawCalls, drawChances, drawClients, drawFaults} from "./event-lanes.js";
import {listenToPointer, listenToWheel} from "./gestures.js";
import {Log} from "./log.js";
import {drawManagers, drawQuorum, drawWorkers} from "./machine-lanes.js";
import {drawMessages} from "./messages.js";
import {Overview} from "./overview.js";
import {Run} from "./run.js";
import {Sheet} from "./sheet.js";
import {drawTasks} from "./task-lanes.js";
import {View} from "./view.js";

/** While the player plays, the cursor follows at the first interval, and a growing recording at the second. */
const FOLLOW_MILLIS = 120;
const GROW_MILLIS = 500;

/** @type {Record<string, string>} */
const KEYS = {
  ArrowLeft: "previous", ArrowRight: "next", Home: "first", End: "last", v: "failure", c: "causes",
  "+": "in", "=": "in", "-": "out", 0: "all", m: "messages", h: "heartbeats", Escape: "close",
};

/**
 * @param {string} id
 * @param {string} [transform]
 */
const stripes = (id, transform) => svg("pattern",
  {id, width: 6, height: 6, patternUnits: "userSpaceOnUse", patternTransform: transform},
  svg("rect", {width: 6, height: 6}), svg("path", {d: "M1 0v6"}));

/** @type {(action: string, text: string, title: string) => HTMLElement} */
const button = (action, text, title) => html("button", {"data-action": action, title}, text);

export class Lanes {
  view = new View();
  /** What is picked, as "kind:key"; empty for nothing. */
  picked = "";
  /** Called when something else is picked. */
  onPick = () => {};
  messages = html("input", {type: "checkbox", onchange: () => this.draw()});
  #heartbeats = html("input", {type: "checkbox", checked: true, onchange: () => this.draw()});
  /** For the buttons of the page. */
  tools = html("span", {class: "lane-tools"});
  #overview = new Overview();
  #plot = svg("svg", {"aria-hidden": "true"});
  #patterns = svg("defs", {}, stripes("lane-stripes"), stripes("lane-hatch", "rotate(45)"));
  #cursor = html("div", {class: "lane-cursor", "aria-hidden": "true"}, html("span"));
  board = html("div", {class: "lane-board", tabindex: 0, role: "slider", "aria-label": "Time in the run"}, this.#plot, this.#cursor);
  #hint = html("p", {class: "lane-hint"});
  element = html("section", {class: "lanes", "aria-label": "Lanes"},
    html("div", {class: "lane-top"},
      html("div", {class: "lane-toolbar"},
        html("span", {}, button("out", "−", "Zoom out (-)"), button("in", "+", "Zoom in (+)"), button("all", "All", "The whole run (0)")),
        html("label", {}, this.messages, "messages"), html("label", {}, this.#heartbeats, "heartbeats"), this.tools),
      this.#overview.element),
    this.board, this.#hint);
  #details = html("section", {class: "lane-details", tabindex: 0, "aria-label": "Details", hidden: true});
  #log = new Log(line => this.#goToLine(line));
  side = html("aside", {class: "lane-side", "aria-label": "Details and log"}, this.#details, this.#log.element);

  #player;
  #verdict;
  #run;
  /** @type {Cause[][]} */
  #causes = [];
  /** @type {Set<string>} */
  #unfolded = new Set();
  #followed = {time: NaN, millis: 0};
  #drawnMillis = 0;
  #scheduled = false;

  /** @type {Record<string, (shift?: boolean) => void>} */
  actions = {
    previous: shift => this.#step(-1, shift),
    next: shift => this.#step(1, shift),
    first: () => this.#player.scrub(this.view.first),
    last: () => this.#player.scrub(this.view.last),
    failure: () => this.#run.failure && this.#goTo(this.#run.failure.t, "failure:0"),
    causes: () => this.#showCauses(),
    in: () => this.#zoom(.5),
    out: () => this.#zoom(2),
    all: () => this.show(this.view.first, this.view.last),
    messages: () => this.messages.click(),
    heartbeats: () => this.#heartbeats.click(),
    close: () => this.pick(""),
  };

  /**
   * Append `element` and `side` to the page; they are drawn while they are visible.
   *
   * @param {Player} player one that has a recording
   * @param {Verdict} verdict
   */
  constructor(player, verdict = {}) {
    this.#player = player;
    this.#verdict = verdict;
    this.#run = new Run(player.recording, verdict);
    this.#log.load(this.#run);
    this.view.extend(player.recording.from, player.recording.end);
    this.#listen();
    player.onFrame(() => this.#follow());
    new ResizeObserver(() => this.board.clientWidth !== this.view.width && this.draw()).observe(this.board);
  }

  get run() { return this.#run; }
  get #time() { return Math.floor(this.#player.time); }

  #listen() {
    const {view} = this, whole = this.#overview.view;
    listenToPointer(this.board, (x, target) => {
      const pick = target.closest("[data-pick]")?.getAttribute("data-pick") ?? "";
      if (pick.startsWith("fold:")) return this.#fold(pick.slice("fold:".length));
      if (x >= view.left) this.#player.scrub(Math.min(view.to, view.timeAt(x)));
      this.pick(pick);
    }, startX => {
      const {from, to, perPixel} = view;
      return x => this.show(from + (startX - x) * perPixel, to + (startX - x) * perPixel);
    });
    listenToPointer(this.#overview.element, x => this.#player.scrub(whole.timeAt(x)),
      startX => x => this.show(whole.timeAt(Math.min(startX, x)), whole.timeAt(Math.max(startX, x))));
    listenToWheel(this.board, (factor, x) => this.#zoom(factor, view.timeAt(x)),
      pixels => this.show(view.from + pixels * view.perPixel, view.to + pixels * view.perPixel));
    /** @param {Event} event */
    const onClick = event => {
      const {action, t, pick} = /** @type {Element} */ (event.target).closest("button")?.dataset ?? {};
      if (action) this.actions[action]();
      if (t) this.#goTo(Number(t), pick ?? this.picked);
    };
    for (const part of [this.element, this.side]) part.addEventListener("click", onClick);
  }

  /**
   * Handles a key of the lanes, and returns whether it is one.
   *
   * @param {KeyboardEvent} event
   */
  onKey(event) {
    const action = KEYS[event.key], typing = /** @type {Element} */ (event.target).matches("[type=search], select, .columns");
    if (!action || typing || event.ctrlKey || event.metaKey || event.altKey) return false;
    event.preventDefault();
    this.actions[action](event.shiftKey);
    return true;
  }

  /** @param {string} picked */
  pick(picked) {
    this.picked = picked;
    this.#causes = causesOf(this.#run, picked);
    this.#drawDetails();
    this.draw();
    this.onPick();
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  show(from, to) {
    this.view.show(from, to);
    this.draw();
  }

  /**
   * @param {number} t
   * @param {string} picked
   */
  #goTo(t, picked) {
    this.#player.scrub(t);
    this.pick(picked);
  }

  /** @param {Line} line */
  #goToLine({t, node, topic}) {
    const isMember = (topic === "raft" || topic === "vote") && this.#run.machines.get(node)?.manager;
    const isFailure = topic === "check" && t === this.#run.failure?.t;
    this.#goTo(t, isMember ? `member:${node}@${t}` : isFailure ? "failure:0" : this.picked);
  }

  /**
   * @param {number} direction
   * @param {boolean} [far] by a tenth of the view, instead of to the next event
   */
  #step(direction, far) {
    const times = this.#run.eventTimes(), now = this.#time;
    const event = direction > 0 ? times.find(t => t > now) : times.findLast(t => t < now);
    this.#player.scrub(far ? now + direction * this.view.span / 10 : event ?? now);
  }

  /** @param {number} factor */
  #zoom(factor, around = this.view.has(this.#time) ? this.#time : this.view.from + this.view.span / 2) {
    this.view.zoom(factor, around);
    this.draw();
  }

  /** @param {string} group */
  #fold(group) {
    if (!this.#unfolded.delete(group)) this.#unfolded.add(group);
    this.draw();
  }

  #showCauses() {
    const times = this.#causes.flat().flatMap(({t, message}) => message ? [message.t, message.arrived] : [t]);
    const from = Math.min(...times), to = Math.max(...times), margin = Math.max(2000, (to - from) * .08);
    if (times.length) this.show(from - margin, to + margin);
  }

  // ---- Drawing

  #isStale() {
    const {recording} = this.#player;
    return recording !== this.#run.recording || Run.versionOf(recording) !== this.#run.version;
  }

  #follow() {
    const {view} = this, {playing, recording} = this.#player, time = this.#time, millis = performance.now();
    if (!this.board.isConnected || playing && millis - this.#followed.millis < FOLLOW_MILLIS) return;
    const moved = time !== this.#followed.time, grown = recording.end > view.last || this.#isStale();
    this.#followed = {time, millis};
    if (moved && !grown && !view.has(time)) this.show(time - view.span / 2, time + view.span / 2);
    else if (grown ? !playing || millis - this.#drawnMillis > GROW_MILLIS : moved && this.messages.checked) this.draw();
    this.#drawCursor();
  }

  /** Draws the lanes before the next frame. */
  draw() {
    if (this.#scheduled) return;
    this.#scheduled = true;
    requestAnimationFrame(() => {
      this.#scheduled = false;
      if (this.board.clientWidth) this.#drawNow();
    });
  }

  #drawNow() {
    const {view} = this, {recording} = this.#player;
    if (this.#isStale()) {
      this.#run = new Run(recording, this.#verdict);
      this.#causes = causesOf(this.#run, this.picked);
      this.#log.load(this.#run);
    }
    view.width = this.board.clientWidth;
    view.extend(recording.from, recording.end);
    const run = this.#run, sheet = new Sheet(run, view, this.picked, this.#unfolded);
    for (const lane of [drawAxis, drawFaults, drawChances, drawQuorum]) lane(sheet);
    drawManagers(sheet, this.messages.checked);
    const counted = this.messages.checked && drawMessages(sheet, this.#time, this.#heartbeats.checked);
    drawCauses(sheet, this.#causes.flat());
    for (const lane of [drawWorkers, drawCalls, drawClients, drawTasks]) lane(sheet);
    if (run.failure && view.has(run.failure.t)) {
      const d = `M${view.x(run.failure.t)} ${AXIS_HEIGHT}V${sheet.y + 14}`;
      sheet.add("path", {d, class: "lane-cross lane-late", "data-pick": "failure:0"}, "a check failed here");
    }
    this.#plot.setAttribute("height", `${sheet.y + 14}`);
    setChildren(this.#plot, this.#patterns, sheet.element);
    this.#overview.draw(run, view);
    setText(this.#hint, counted || `${clockText(view.from)} to ${clockText(view.to)}. Click anything to read about it.`);
    this.#drawnMillis = performance.now();
    this.#drawCursor();
  }

  #drawCursor() {
    const {view, board} = this, time = this.#time, x = view.x(Math.min(time, view.last));
    const quorum = this.#run.recording.value("quorum", "", time);
    const state = quorum && `, ${quorum.reach.length} of ${quorum.voters.length} ${wordsOf(this.#run.recording).voter}s, ${quorum.leader || "nobody"} leads`;
    this.#cursor.hidden = x < view.left - 1 || x > view.right + 1;
    this.#cursor.style.left = `${x}px`;
    this.#cursor.classList.toggle("lane-at-edge", x > view.width - 50);
    setText(this.#cursor.children[0], clockText(time));
    board.ariaValueMin = `${Math.floor(view.first / 1000)}`;
    board.ariaValueMax = `${Math.floor(view.last / 1000)}`;
    board.ariaValueNow = `${Math.floor(time / 1000)}`;
    board.ariaValueText = clockText(time) + (state ?? "");
    this.#overview.moveCursor(Math.min(time, view.last));
    this.#log.follow(time);
    this.#drawDetails();
  }

  /** Replaces only the parts that differ, so that the focus and a selection stay. */
  #drawDetails() {
    const facts = detailsOf(this.#run, this.picked, this.#time, this.#causes).filter(Boolean);
    const close = html("button", {"data-action": "close", class: "lane-close", "aria-label": "Close"}, "×");
    const parts = [close, ...facts], shown = [...this.#details.children];
    this.#details.hidden = !facts.length;
    if (parts.length !== shown.length) setChildren(this.#details, parts);
    else parts.forEach((part, i) => part.isEqualNode(shown[i]) || shown[i].replaceWith(part));
  }
}
