// The drawing of a frame: a headline, the quorum's seats, the machines, the workloads and the logs.
/** @import {Frame, Picked} from "../model/types.js" */
/** @import {Direction} from "./layers.js" */
import {hasWorkloads, sentenceOf} from "../model/sentence.js";
import {differs, html, setChildren} from "../ui/dom.js";
import {withTerms} from "../ui/glossary.js";
import {Callout} from "./callout.js";
import {Floor} from "./floor.js";
import {LAYERS} from "./layers.js";
import {LogGrid} from "./log-grid.js";
import {Seats} from "./seats.js";
import {Workloads} from "./workloads.js";

/**
 * The scene is laid out in em, and gets the largest of these font sizes at which it fits.
 * Below the narrow size, cards rather get narrower.
 */
const FONT = {min: 9, narrow: 11.5, max: 19.5, step: .5};

/** Widths in em: the least for the machines, a manager and the actors; with the logs beside the floor, that of a card and of all else. */
const WIDTH = {min: 26, manager: 7.5, actors: 5, card: 9.4, beside: 38};

/** The logs go beside the floor only if the scene is then larger by this factor. */
const BESIDE_GAIN = 1.2;

const READING_MILLIS = 15_000;

/** @type {Record<string, number>} */
const ARROWS = {ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1};

export class Stage {
  /**
   * Called with what the user has clicked, and its button.
   *
   * @type {(picked: Picked, anchor: HTMLElement) => void}
   */
  onPick = () => {};
  /** @type {Frame | null} */
  frame = null;
  /** Whether the stage shares its room, and so omits the logs and networks unless a lesson asks for them. */
  compact = false;

  #sentence = html("p", {class: "stage-sentence", role: "status"});
  #seats = new Seats();
  #floor = new Floor((picked, anchor) => this.onPick(picked, anchor));
  #workloads = new Workloads((picked, anchor) => this.onPick(picked, anchor));
  #logs = new LogGrid();
  #callout = new Callout();
  #scene = html("div", {class: "scene"}, this.#floor.element, html("div", {class: "details"}, this.#workloads.element, this.#logs.element));
  #room = html("div", {class: "stage-room"}, this.#scene);

  /** @type {Direction} */
  #direction = {};
  /** @type {Set<string>} */
  #layers = new Set(LAYERS);
  /** @type {string[]} */
  #chosen = [];
  #font = FONT.min;

  /** @param {HTMLElement} parent */
  constructor(parent) {
    /** @type {HTMLElement} */
    this.element = html("div", {class: "stage"},
      html("div", {class: "stage-head"}, this.#sentence, this.#seats.element), this.#room, this.#callout.element);
    this.#floor.element.addEventListener("keydown", event => this.#moveFocus(event));
    parent.append(this.element);
    new ResizeObserver(() => requestAnimationFrame(() => this.#redraw())).observe(this.#room, {box: "border-box"});
  }

  /**
   * @param {Frame} frame
   * @param {boolean} playing whether more frames follow, so that small changes can wait
   */
  draw(frame, playing = false) {
    const omitted = [...this.compact ? ["log", "networks"] : [], ...hasWorkloads(frame) ? [] : ["visitors"]];
    const layers = this.#direction.layers ?? LAYERS.filter(layer => !omitted.includes(layer));
    const changed = differs(this.#scene, layers) || frame.machines !== this.frame?.machines;
    if (changed) this.#layers = new Set(layers);
    this.frame = frame;
    const commanded = this.#floor.drawCommand(frame, this.#direction.spoilers !== false);
    if (changed || commanded) this.#drawState(frame);
    this.#floor.animate(frame, this.#layers, playing);
  }

  /**
   * Lets a lesson choose what is drawn and pointed at. An empty direction ends that.
   *
   * @param {Direction} direction
   */
  direct(direction) {
    if (!differs(this.element, direction)) return;
    this.#direction = direction;
    this.#redraw();
    this.#keepVisitorsMoving(direction, performance.now() + READING_MILLIS);
  }

  /**
   * A lesson stops the time while the learner reads, but a site with frozen visitors would look dead.
   *
   * @param {Direction} direction
   * @param {number} untilMillis
   */
  #keepVisitorsMoving(direction, untilMillis) {
    const shown = direction === this.#direction && direction.callout && this.#layers.has("visitors") && this.frame?.visits.length;
    if (!shown || performance.now() > untilMillis || !this.#floor.moveVisitors()) return;
    requestAnimationFrame(() => this.#keepVisitorsMoving(direction, untilMillis));
  }

  /**
   * Marks the machines that the user has chosen.
   *
   * @param {string[]} names
   */
  highlight(names) {
    this.#chosen = names.map(name => `node:${name}`);
    this.#point();
  }

  #redraw() {
    const {frame} = this;
    this.frame = null;
    if (frame) this.draw(frame);
  }

  /** @param {Frame} frame */
  #drawState(frame) {
    const layers = this.#layers, room = this.#room;
    this.#drawSentence(frame);
    this.#seats.draw(layers.has("quorum") ? frame.quorum : null);
    this.#logs.element.hidden = !layers.has("log") || !frame.machines.some(machine => machine.member);
    this.#logs.element.classList.toggle("termless", !layers.has("raft"));
    const structure = [this.#floor.draw(frame, layers), this.#workloads.draw(frame, layers), [...layers], room.offsetWidth, room.offsetHeight];
    this.#drawLogs(frame);
    // The scene grows again only with a new structure; otherwise every new task would make it jump.
    const restructured = differs(room, structure);
    if (restructured || this.#font > FONT.min && !this.#fits()) this.#fit(frame, restructured ? FONT.max : this.#font);
    this.#floor.connect(frame);
    this.#point();
  }

  /** @param {Frame} frame */
  #drawLogs(frame) {
    if (!this.#logs.element.hidden) this.#logs.draw(frame, this.#font);
  }

  /** @param {Frame} frame */
  #drawSentence(frame) {
    const {tone, headline, detail} = sentenceOf(frame);
    // With one leader, the detail is mostly about the quorum's margin.
    const aside = !this.#layers.has("quorum") && !!frame.quorum?.leader && !frame.quorum.rival && detail.startsWith(tone === "good" ? "" : `${frame.quorum.leader} is `);
    const detailed = this.#direction.spoilers !== false && !aside;
    // A drawing without any layer of Raft has not introduced leaders yet.
    const plain = tone === "good" && !["quorum", "raft", "log"].some(layer => this.#layers.has(layer));
    if (!differs(this.#sentence, headline, detail, detailed, plain)) return;
    this.element.className = `stage tone-${tone}`;
    setChildren(this.#sentence, html("strong", {}, plain ? "Healthy." : withTerms(headline)), " ", html("span", {}, detailed && withTerms(detail)));
  }

  #fits() {
    return this.#scene.offsetHeight <= this.#room.offsetHeight && !this.#floor.tooWide;
  }

  /**
   * @param {Frame} frame
   * @param {number} max
   */
  #fit(frame, max) {
    const width = this.#room.offsetWidth, managers = frame.machines.filter(machine => machine.manager).length;
    const cards = Math.max(managers, Math.min(frame.machines.length - managers, 5), 3);
    this.#room.classList.remove("scrolls");
    const actors = this.#layers.has("visitors") || this.#layers.has("operator") ? WIDTH.actors : 0;
    const below = this.#largestFont(false, Math.min(max, width / (WIDTH.min + actors), Math.max(FONT.narrow, width / (managers * WIDTH.manager + actors))));
    const widest = this.#logs.element.hidden ? 0 : Math.min(max, width / (WIDTH.beside + cards * WIDTH.card));
    const beside = widest > below * BESIDE_GAIN ? this.#largestFont(true, widest) : 0;
    this.#font = beside > below * BESIDE_GAIN ? beside : below;
    this.#scene.classList.toggle("beside", this.#font === beside);
    this.#scene.style.fontSize = `${this.#font}px`;
    this.#room.classList.toggle("scrolls", !this.#fits());
    this.#drawLogs(frame);
  }

  /**
   * @param {boolean} beside
   * @param {number} max
   */
  #largestFont(beside, max) {
    let low = FONT.min, high = max;
    this.#scene.classList.toggle("beside", beside);
    for (let size = high; high - low > FONT.step; size = (low + high) / 2) {
      this.#scene.style.fontSize = `${size}px`;
      if (this.#fits()) low = size; else high = size;
    }
    return low;
  }

  #point() {
    const {targets = [], callout} = this.#direction, marked = [...targets, ...this.#chosen, ...callout ? [callout.target] : []];
    /** @param {string} target */
    const find = target => [...this.element.querySelectorAll(`[data-target="${CSS.escape(target)}"]`)].filter(element => element.checkVisibility());
    const elements = marked.flatMap(find);
    for (const element of this.element.querySelectorAll(".highlighted")) element.classList.toggle("highlighted", elements.includes(element));
    for (const element of elements) element.classList.add("highlighted");
    if (elements.length && this.#room.matches(".scrolls") && differs(this.#callout.element, marked)) elements[0].scrollIntoView({block: "nearest", inline: "nearest"});
    this.#callout.draw(callout?.text ?? "", (callout && find(callout.target)[0]) ?? this.#sentence, this.element);
  }

  /**
   * Left and right move between machines; up and down also visit units and links.
   *
   * @param {KeyboardEvent} event
   */
  #moveFocus(event) {
    if (!ARROWS[event.key]) return;
    const buttons = [...this.#floor.element.querySelectorAll("button")]
      .filter(button => /Up|Down/.test(event.key) || button.dataset.node || button === event.target);
    buttons.at((buttons.findIndex(button => button === event.target) + ARROWS[event.key]) % buttons.length)?.focus();
    event.preventDefault();
    event.stopPropagation();
  }
}
