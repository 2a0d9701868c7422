// The machines as cards, managers above workers, in regions by zone or by side of a partition;
// the operator and the visitors beside them; and the lines between them all.
/** @import {Frame, Machine} from "../model/types.js" */
/** @import {Box} from "./geometry.js" */
/** @import {ChipSize, Pick} from "./unit-list.js" */
import {machineState} from "../model/facts.js";
import {ensure} from "../model/recording.js";
import {arrange, differs, html, setText, svg} from "../ui/dom.js";
import {byName} from "../ui/format.js";
import {boxOf} from "./geometry.js";
import {Links} from "./links.js";
import {MachineCard} from "./machine-card.js";
import {Operator} from "./operator.js";
import {Visitors} from "./visitors.js";

/** @typedef {{key: string, label: string, machines: Machine[]}} Region */

const MAX_WORKERS = 200;
const MAX_ROOMY_WORKERS = 12;
const MAX_REGIONS = 6;
const MAX_GROUPS = 12;
const TIMER_MILLIS = 125;
const MOVE_MILLIS = 450;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * Returns at most max items in their order, preferring those in trouble.
 *
 * @template T
 * @param {T[]} items
 * @param {number} max
 * @param {(item: T) => boolean} inTrouble
 */
export function limited(items, max, inTrouble) {
  if (items.length <= max) return items;
  const kept = new Set([...items.filter(inTrouble), ...items.filter(item => !inTrouble(item))].slice(0, max));
  return items.filter(item => kept.has(item));
}

/**
 * @param {Machine[]} machines
 * @param {boolean} zones
 * @returns {Region[]}
 */
function regionsOf(machines, zones) {
  /** @type {((machine: Machine) => string)[]} */
  const groupings = [({zone}) => zones && zone ? `zone:${zone}` : "", ({side}) => side === null ? "" : `side:${side + 1}`];
  for (const keyOf of groupings) {
    const keys = [...new Set(machines.map(keyOf))].sort((a, b) => Number(!a) - Number(!b) || byName(a, b));
    if (keys[0] && keys.length <= MAX_REGIONS) {
      return keys.map(key => ({key, label: key.replace(":", " "), machines: machines.filter(machine => keyOf(machine) === key)}));
    }
  }
  return [{key: "", label: "", machines}];
}

/**
 * Returns a region's share of the width: its managers stand in one row, and its workers may wrap.
 *
 * @param {Region} region
 */
function widthOf({machines}) {
  const managers = machines.filter(machine => machine.manager).length, workers = machines.length - managers;
  return Math.max(managers, Math.min(workers, 2), workers / 2);
}

/**
 * Returns the width in em below which workers wrap into another row.
 *
 * @param {Machine[]} machines
 */
const cardWidth = machines => Math.min(10, Math.max(5.6, ...machines.map(({name}) => 1.6 + .7 * name.length)));

/**
 * Returns one size of chips for all cards, so that they can be compared.
 *
 * @param {Machine[]} machines
 * @returns {ChipSize}
 */
function chipSize(machines) {
  const most = Math.max(0, ...machines.map(({units, containers}) => units.length + containers.length)), crowded = machines.length > MAX_ROOMY_WORKERS + 3;
  const all = machines.flatMap(({units, containers}) => [...units, ...containers]), numbered = all.every(({slot, workload}) => /^\d+$/.test(slot) && workload === all[0].workload);
  if (crowded) return most <= 3 ? "numbers" : "dots";
  if (most <= 6) return "names";
  if (numbered) return most <= 16 ? "numbers" : "dots";
  return /** @type {const} */ (["workload", "namespace"])
    .find(key => (key === "workload" || all.some(({namespace}) => namespace !== all[0].namespace))
      && machines.every(({units}) => new Set(units.map(unit => unit[key])).size <= MAX_GROUPS)) ?? "dots";
}

export class Floor {
  /** How many cards stand side by side in all regions; 0 without regions. */
  columns = 0;
  #operator = new Operator();
  #visitors = new Visitors();
  #links;
  #arcs = html("div", {class: "arcs"});
  #rail = html("div", {class: "rail"});
  #regions = html("div", {class: "regions"});
  #omitted = html("p", {class: "omitted"});
  /** @type {Map<string, MachineCard>} */
  #cards = new Map();
  /** @type {Map<string, HTMLElement>} */
  #regionElements = new Map();
  /** @type {Map<string, Box>} */
  #places = new Map();
  #regrouped = false;
  #pick;

  /** @param {Pick} pick */
  constructor(pick) {
    this.#pick = pick;
    this.#links = new Links(pick);
    const operator = this.#operator, visitors = this.#visitors;
    /** @type {HTMLElement} */
    this.element = html("div", {class: "floor"},
      this.#arcs, this.#rail, operator.element, operator.bubble, visitors.element, this.#regions, this.#omitted,
      svg("svg", {class: "wires", "aria-hidden": "true"}, visitors.lines, this.#links.lines, operator.lines),
      this.#links.element, visitors.dots, operator.overlay);
  }

  /**
   * Draws the cards, and returns a value that changes with their arrangement.
   *
   * @param {Frame} frame
   * @param {Set<string>} layers
   * @param {boolean} shy whether the operator and the visitors keep their places empty until they have something to say
   */
  draw(frame, layers, shy) {
    const managers = frame.machines.filter(machine => machine.manager), all = frame.machines.filter(machine => !machine.manager);
    const workers = limited(all, MAX_WORKERS, machine => machineState(machine, frame.orchestrator) !== frame.words.worker);
    const machines = [...managers, ...workers], size = chipSize(machines), regions = regionsOf(machines, layers.has("zones"));
    this.#cards = new Map(machines.map(({name}) => [name, this.#cards.get(name) ?? new MachineCard(name, this.#pick)]));
    for (const machine of machines) this.#cards.get(machine.name)?.draw(machine, size, layers, frame.orchestrator);
    this.#visitors.draw(frame);
    setText(this.#omitted, all.length > MAX_WORKERS ? `${all.length - MAX_WORKERS} more ${frame.words.worker}s are not drawn` : "");

    const arrangement = regions.map(({key, machines}) => [key, machines.map(({name, manager}) => manager ? [name] : name)]);
    if (differs(this.#regions, arrangement)) {
      arrange(this.#regions, regions.map(region => this.#drawRegion(region)));
      this.element.classList.toggle("crowded", workers.length > MAX_ROOMY_WORKERS);
      this.element.style.setProperty("--card", `${cardWidth(machines)}em`);
      this.element.classList.toggle("sided", regions[0].key.startsWith("side"));
      this.element.style.setProperty("--regions", regions.map(region => `minmax(min-content, ${widthOf(region)}fr)`).join(" "));
      this.element.style.setProperty("--arcs", String(Math.max(1.5, Math.min(managers.length, 6))));
      this.columns = regions.length > 1 ? regions.reduce((sum, region) => sum + widthOf(region), 0) : 0;
      this.#regrouped = true;
    }
    this.#visitors.element.hidden = !layers.has("visitors");
    this.#operator.element.hidden = this.#operator.bubble.hidden = !layers.has("operator");
    this.element.classList.toggle("no-visitors", shy && (!frame.hasHadPort || !frame.workloads.length && !frame.visits.length));
    this.element.classList.toggle("no-operator", shy && !frame.workloads.length && !frame.command && frame.quorum?.writable !== false && !frame.quorum?.blocked);
    return [arrangement, size];
  }

  /** Whether the cards overflow. The lines do not count: they may still be those of another size. */
  get tooWide() {
    return [...this.#regions.children].some(region => boxOf(region, this.element).right > this.element.offsetWidth + 1);
  }

  /** @param {Region} region */
  #drawRegion({key, label, machines}) {
    const element = ensure(this.#regionElements, key, () => html("div", {class: `region ${key.split(":")[0]}`, "data-target": key || false},
      html("div", {class: "managers"}), html("div", {class: "workers"}), html("span", {class: "region-label"}, label)));
    const rows = [true, false].map(manager => machines.filter(machine => machine.manager === manager));
    rows.forEach((row, i) => arrange(element.children[i], row.map(({name}) => this.#cards.get(name)?.element)));
    return element;
  }

  /**
   * Returns whether the command has changed, so that its line must be drawn again.
   *
   * @param {Frame} frame
   * @param {boolean} spoilers
   */
  drawCommand(frame, spoilers) {
    return this.#operator.draw(frame, spoilers);
  }

  /**
   * Measures the cards, and draws the lines between them.
   *
   * @param {Frame} frame
   */
  connect(frame) {
    /** @param {HTMLElement} element */
    const box = element => boxOf(element, this.element);
    /** @type {Map<string, [Machine, Box]>} */
    const cards = new Map();
    for (const machine of frame.machines) {
      const card = this.#cards.get(machine.name);
      if (card) cards.set(machine.name, [machine, box(card.element)]);
    }
    const em = parseFloat(getComputedStyle(this.element).fontSize), arcs = box(this.#arcs), rail = box(this.#rail);
    const visitors = this.#visitors.element, {bubble} = this.#operator;
    const start = visitors.hidden || this.element.matches(".no-visitors") ? null : box(visitors.firstElementChild), command = bubble.hidden ? null : box(bubble);
    this.#visitors.connect(frame, cards, {y: rail.y, start, em});
    this.#links.draw([...cards.values()].filter(([machine]) => machine.manager && !machine.removed).sort(([, a], [, b]) => a.x - b.x), arcs.bottom - arcs.top);
    this.#operator.connect(command, name => cards.get(name)?.[1], em, !reducedMotion.matches);
    this.#slide(new Map([...cards].map(([name, [, place]]) => [name, place])));
  }

  /**
   * Slides regrouped cards from their old places, so that the eye can follow them.
   *
   * @param {Map<string, Box>} places
   */
  #slide(places) {
    for (const [name, now] of this.#regrouped && !reducedMotion.matches ? places : []) {
      const before = this.#places.get(name) ?? now;
      this.#cards.get(name)?.element.animate({translate: [`${before.x - now.x}px ${before.y - now.y}px`, "0 0"]}, {duration: MOVE_MILLIS, easing: "ease-out"});
    }
    this.#places = places;
    this.#regrouped = false;
  }

  /**
   * Draws what moves.
   *
   * @param {Frame} frame
   * @param {Set<string>} layers
   * @param {boolean} playing whether more frames follow, so that small changes can wait
   */
  animate(frame, layers, playing) {
    if (!playing || differs(this.element, Math.floor(performance.now() / TIMER_MILLIS))) {
      for (const {name, manager} of frame.machines) if (manager) this.#cards.get(name)?.animate(name, frame);
    }
    this.#links.animate(frame, layers.has("raft"), playing);
    this.#visitors.animate(playing && !reducedMotion.matches);
  }
}
