// The drawing of a frame: a headline, the quorum's seats, the machines, the workloads and the logs. A dashboard can replace all but the headline.
/** @import {Frame, Picked, Summary} from "../model/types.js" */
/** @import {Direction} from "./layers.js" */
import {Dashboard} from "../dashboard/dashboard.js";
import {damageOf} from "../model/damage.js";
import {hasWorkloads, sentenceOf, servedPercent} from "../model/sentence.js";
import {differs, html, setChildren} from "../ui/dom.js";
import {SECOND} from "../ui/format.js";
import {withTerms} from "../ui/glossary.js";
import {Floor} from "./floor.js";
import {LAYERS} from "./layers.js";
import {LogGrid} from "./log-grid.js";
import {Revisions} from "./revisions.js";
import {Seats} from "./seats.js";
import {Workloads} from "./workloads.js";

/**
 * The scene is laid out in em, and gets the largest of these font sizes at which it fits.
 * Below the narrow size, cards rather get narrower. Above the roomy size, each keeps a width at which its title is one line.
 */
const FONT = {min: 9, narrow: 11.5, roomy: 17, upright: 20, max: 27, step: .5};

/** Widths in em: the least for the machines, a manager and the actors; with the details beside the floor, a card and all else; a card that stands upright. */
const WIDTH = {min: 26, manager: 7.5, actors: 5, card: 9.4, beside: 38, upright: 6.6};

/** The details go beside the floor only if the scene is then larger by this factor. */
const BESIDE_GAIN = 1.12;

/** A room below this width in pixels has the operator above the machines and the visitors below, unless the scene shrinks by more. */
const UPRIGHT = {room: 620, loss: .8};

/** Heights in em: what stays free for further rows of units, so that they move nothing, and the most that an upright scene is stretched. */
const HEIGHT = {reserve: 1.8, stretch: 11};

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
  /**
   * The layers that the page shows elsewhere, unless a lesson asks for them.
   *
   * @type {string[]}
   */
  omitted = [];
  /** Whether it shows the dashboard, unless a lesson directs it. */
  prefersDashboard = false;
  dashboard = new Dashboard((picked, anchor) => this.onPick(picked, anchor));
  /**
   * Lets a page that knows more than the recording replace the headline.
   *
   * @type {((own: Summary, t: number) => Summary) | null}
   */
  caption = null;

  #sentence = html("p", {class: "stage-sentence", role: "status"});
  /** Stands in for the drawing where there is room for only one of two. */
  #summary = html("p", {class: "stage-summary"});
  #seats = new Seats();
  #floor = new Floor((picked, anchor) => this.onPick(picked, anchor));
  #workloads = new Workloads((picked, anchor) => this.onPick(picked, anchor));
  #revisions = new Revisions();
  #logs = new LogGrid();
  #scene = html("div", {class: "scene"}, this.#floor.element, html("div", {class: "details"}, this.#revisions.element, this.#workloads.element, this.#logs.element));
  #room = html("div", {class: "stage-room"}, this.#scene);

  /** @type {Direction} */
  #direction = {};
  /** @type {Set<string>} */
  #layers = new Set(LAYERS);
  /** @type {string[]} */
  #chosen = [];
  #font = FONT.min;
  /** The height of the scene when it was last fitted. */
  #fitted = 0;

  /** @param {HTMLElement} parent */
  constructor(parent) {
    /** @type {HTMLElement} */
    this.element = html("div", {class: "stage"},
      html("div", {class: "stage-head"}, this.#sentence, this.#summary, this.#seats.element), this.#room);
    this.#floor.element.addEventListener("keydown", event => this.#moveFocus(event));
    parent.append(this.element);
    new ResizeObserver(() => requestAnimationFrame(() => this.#redraw())).observe(this.#room, {box: "border-box"});
  }

  get showsDashboard() {
    return this.prefersDashboard && !Object.keys(this.#direction).length;
  }

  /**
   * @param {Frame} frame
   * @param {boolean} playing whether more frames follow, so that small changes can wait
   */
  draw(frame, playing = false) {
    const view = this.showsDashboard ? this.dashboard.element : this.#room;
    if (this.element.lastChild !== view) {
      this.element.lastChild?.replaceWith(view);
      this.element.toggleAttribute("data-dashboard", this.showsDashboard);
      this.frame = null;
    }
    if (this.showsDashboard) this.#drawDashboard(frame); else this.#drawScene(frame, playing);
  }

  /** @param {Frame} frame */
  #drawDashboard(frame) {
    // The headline counts down to the next replacement.
    const changed = differs(this.dashboard, Math.floor(frame.t / SECOND)) || frame.machines !== this.frame?.machines;
    this.frame = frame;
    this.dashboard.draw(frame);
    if (changed || this.caption) this.#write(damageOf(frame), frame.t);
    if (!changed) return;
    this.#drawSummary(frame);
    this.#seats.draw(null);
    this.#point();
  }

  /**
   * @param {Frame} frame
   * @param {boolean} playing
   */
  #drawScene(frame, playing) {
    const omitted = [...this.omitted, ...this.compact ? ["log", "networks"] : [], ...hasWorkloads(frame) ? [] : ["visitors"]];
    const layers = this.#direction.layers ?? LAYERS.filter(layer => !omitted.includes(layer));
    const changed = differs(this.#scene, layers) || frame.machines !== this.frame?.machines;
    if (changed) this.#layers = new Set(layers);
    this.frame = frame;
    const commanded = this.#floor.drawCommand(frame, this.#direction.spoilers !== false);
    if (changed || commanded) this.#drawState(frame);
    else if (this.caption) this.#drawSentence(frame);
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
    this.#drawSummary(frame);
    this.#seats.draw(layers.has("quorum") ? frame.quorum : null);
    this.#logs.element.hidden = !layers.has("log") || !frame.machines.some(machine => machine.member);
    this.#logs.element.classList.toggle("termless", !layers.has("raft"));
    const structure = [this.#floor.draw(frame, layers, !this.#direction.layers), [...layers], !frame.revisions, room.offsetWidth, room.offsetHeight];
    this.#revisions.draw(frame);
    this.#workloads.draw(frame, layers);
    this.#drawLogs(frame);
    // The scene grows again only with a new structure, or when much has left it; otherwise every new task would make it jump.
    const restructured = differs(room, structure) || this.#scene.offsetHeight < this.#fitted * .8;
    if (restructured || !room.matches(".scrolls") && !this.#fits()) this.#fit(frame, restructured ? FONT.max : this.#font);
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
    this.#write({tone, headline: plain ? "Healthy." : headline, detail: detailed ? detail : ""}, frame.t);
  }

  /**
   * @param {Summary} own
   * @param {number} t
   */
  #write(own, t) {
    const {tone, headline, detail} = this.caption?.(own, t) ?? own;
    if (!differs(this.#sentence, tone, headline, detail)) return;
    this.element.className = `stage tone-${tone}`;
    setChildren(this.#sentence, html("strong", {}, withTerms(headline)), " ", html("span", {}, withTerms(detail)));
  }

  /** @param {Frame} frame */
  #drawSummary(frame) {
    const percent = servedPercent(frame), [first] = frame.workloads;
    if (!differs(this.#summary, percent, first?.running, first?.desired)) return;
    setChildren(this.#summary, percent !== null && html("span", {}, html("b", {}, `${percent} %`), " served"),
      first && html("span", {}, html("b", {}, `${first.running}/${first.desired}`), " running"));
  }

  /** Returns the free height below the scene, in pixels. */
  #free() {
    return this.#room.offsetHeight - this.#scene.offsetTop - this.#scene.offsetHeight;
  }

  #fits(reserve = 0) {
    return this.#free() >= reserve && !this.#floor.tooWide;
  }

  /**
   * Chooses the layout and the font size, and fixes the scene's top, so that it grows only downwards.
   *
   * @param {Frame} frame
   * @param {number} max
   */
  #fit(frame, max) {
    const width = this.#room.offsetWidth, {style, dataset} = this.#scene, managers = frame.machines.filter(machine => machine.manager).length;
    const cards = Math.max(managers, Math.min(frame.machines.length - managers, 5), this.#floor.columns, 3);
    const actors = this.#layers.has("visitors") || this.#layers.has("operator") ? WIDTH.actors : 0;
    // A lesson's sentences are worth a small move; its drawing gets all of the room.
    const reserve = this.#direction.layers ? .5 : HEIGHT.reserve;
    /** @type {(layout: string, limit: number, least: number) => {layout: string, font: number} | false} */
    const attempt = (layout, limit, least) => {
      const font = limit > least ? this.#largestFont(layout, Math.min(max, limit), reserve) : 0;
      return font > least && {layout, font};
    };
    this.#room.classList.remove("scrolls");
    style.cssText = "";
    const below = this.#largestFont("below", Math.min(max, width / (WIDTH.min + actors),
      Math.max(FONT.roomy, width / (cards * WIDTH.card + actors)), Math.max(FONT.narrow, width / (managers * WIDTH.manager + actors))), reserve);
    const {layout, font} = width < UPRIGHT.room && attempt("upright", Math.min(FONT.upright, width / (Math.max(managers, 3) * WIDTH.upright + 2)), Math.max(FONT.min, below * UPRIGHT.loss))
      || attempt("beside", width / (WIDTH.beside + cards * WIDTH.card), below * BESIDE_GAIN) || {layout: "below", font: below};
    this.#font = font;
    dataset.layout = layout;
    style.fontSize = `${font}px`;
    // With room to spare, an empty column balances that of the actors.
    if (layout === "below" && actors) style.setProperty("--balance", `${Math.max(0, Math.min(WIDTH.actors + 2, width / font - cards * 13 - 10))}em`);
    if (layout === "upright") style.setProperty("--stretch", `${Math.max(0, Math.min(HEIGHT.stretch, this.#free() / font - reserve - 1))}em`);
    this.#drawLogs(frame);
    style.marginTop = `${Math.floor(Math.max(0, this.#free() - reserve * font) / 2)}px`;
    this.#room.classList.toggle("scrolls", !this.#fits());
    this.#fitted = this.#scene.offsetHeight;
  }

  /**
   * @param {string} layout
   * @param {number} max
   * @param {number} reserve in em
   */
  #largestFont(layout, max, reserve) {
    let low = FONT.min, high = max;
    this.#scene.dataset.layout = layout;
    for (let size = high; high - low > FONT.step; size = (low + high) / 2) {
      this.#scene.style.fontSize = `${size}px`;
      if (this.#fits(size > FONT.narrow ? reserve * size : 0)) low = size; else high = size;
    }
    return low;
  }

  #point() {
    const marked = [...this.#direction.targets ?? [], ...this.#chosen];
    const elements = marked.flatMap(target => [...this.element.querySelectorAll(`[data-target="${CSS.escape(target)}"]`)]).filter(element => element.checkVisibility());
    for (const element of this.element.querySelectorAll(".highlighted")) element.classList.toggle("highlighted", elements.includes(element));
    for (const element of elements) element.classList.add("highlighted");
    const scrolls = elements.length > 0 && this.#room.matches(".scrolls");
    if (differs(this.#floor, marked, scrolls && this.#room.offsetWidth) && scrolls) elements[0].scrollIntoView({block: "nearest", inline: "nearest"});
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
