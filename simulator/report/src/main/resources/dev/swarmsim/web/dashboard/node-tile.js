// One node: its state, what is requested of it, and a square for each unit.
/** @import {Machine, State, Unit} from "../model/types.js" */
/** @import {Pick} from "../drawing/unit-list.js" */
import {clipped} from "../drawing/name.js";
import {machineState, requestsOf} from "../model/facts.js";
import {conditionOf, worstFirst} from "../model/health.js";
import {differs, html, setChildren, setText, styled} from "../ui/dom.js";

/** Kubernetes allows 110 pods on a node by default. */
export const MAX_SQUARES = 250;
const NEARLY_FULL = 90;

/**
 * Returns whether a node takes precedence where not all fit.
 *
 * @param {Machine} machine
 * @param {boolean} lost
 * @param {Set<string> | null} marked
 */
export const isOfInterest = ({units}, lost, marked) => marked ? units.some(({workload}) => marked.has(workload)) : lost;

/** Squares for units, the worst first. The keyboard and screen readers find the units in the panel of their workload. */
export class Squares {
  /** @type {HTMLElement} */
  element = html("div", {class: "squares", "aria-hidden": "true"});
  /** @type {Unit[]} */
  #units = [];

  /** @param {(workload: string) => void} select */
  constructor(select) {
    /** @param {Event} event */
    const unitOf = ({target}) => this.#units[[...this.element.children].findIndex(square => square === target)];
    this.element.onclick = event => {
      if (unitOf(event)) select(unitOf(event).workload);
    };
    this.element.onpointerover = event => {
      const unit = unitOf(event);
      this.element.title = unit ? `${unit.name} of ${unit.workload}: ${conditionOf(unit)}` : "";
    };
  }

  /**
   * @param {Unit[]} units
   * @param {Set<string> | null} marked the workloads that stand out; null for all
   */
  draw(units, marked) {
    const {element} = this, {children} = element;
    this.#units = units.toSorted(worstFirst).slice(0, MAX_SQUARES);
    while (children.length > this.#units.length) element.lastChild?.remove();
    while (children.length < this.#units.length) element.append(document.createElement("i"));
    this.#units.forEach((unit, i) => {
      const look = `square is-${conditionOf(unit)}${!marked || marked.has(unit.workload) ? "" : " dimmed"}`;
      if (children[i].className !== look) children[i].className = look;
      const name = unit.workload.slice(unit.workload.indexOf("/") + 1);
      if (children[i].getAttribute("data-name") !== name) children[i].setAttribute("data-name", name);
    });
    const more = units.length > MAX_SQUARES ? `+${units.length - MAX_SQUARES}` : "";
    if (element.dataset.more !== more) element.dataset.more = more;
  }
}

export class NodeTile {
  #state = html("small");
  #gauges = html("div", {class: "gauges"});
  #squares;

  /**
   * @param {string} name
   * @param {Pick} pick
   * @param {(workload: string) => void} select
   */
  constructor(name, pick, select) {
    this.#squares = new Squares(select);
    // The domain of a host name is the same for all.
    const host = /^[\d.]+$/.test(name) ? name : name.split(".")[0];
    /** @type {HTMLElement} */
    const button = html("button", {type: "button", tabindex: -1, title: name, "data-node": name, "aria-haspopup": "menu", onclick: () => pick({kind: "node", name}, button)},
      html("b", {}, clipped(host, 5)), " ", this.#state);
    /** @type {HTMLElement} */
    this.element = html("div", {"data-target": `node:${name}`}, button, this.#gauges, this.#squares.element);
  }

  /**
   * @param {Machine} machine
   * @param {boolean} lost
   * @param {Set<string> | null} marked
   * @param {State} state
   */
  draw(machine, lost, marked, {orchestrator, words}) {
    const {availability} = machine, closed = !!availability && availability !== "active", requests = requestsOf(machine);
    const own = machine.state === "off" ? "off" : machineState({...machine, manager: false}, orchestrator);
    const word = own !== words.worker ? own : lost ? "silent" : machine.manager ? words.manager : "";
    this.#squares.draw(machine.units, marked);
    const first = isOfInterest(machine, lost, marked);
    if (differs(this.element, word, lost, closed, first)) {
      this.element.className = `tile tone-${lost ? "bad" : closed ? "tight" : "none"}${first ? " first" : ""}`;
      setText(this.#state, word);
    }
    if (!differs(this.#gauges, requests)) return;
    setChildren(this.#gauges, requests.map(({label, percent, text}) => html("div", {class: percent >= NEARLY_FULL && "full", role: "img", title: text},
      html("span", {}, `${label} ${percent}%`), html("div", {}, styled(html("i"), {width: `${Math.min(100, percent)}%`})))));
  }
}
