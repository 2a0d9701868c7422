// The view of a cluster that has outgrown the drawing: nodes by zone, and a table of workloads. Colour means state.
/** @import {Recording} from "../model/recording.js" */
/** @import {Frame} from "../model/types.js" */
/** @import {Pick} from "../drawing/unit-list.js" */
import {healthOf} from "../model/health.js";
import {differs, html} from "../ui/dom.js";
import {SECOND} from "../ui/format.js";
import {ControlLine} from "./control-line.js";
import {NodeMap} from "./node-map.js";
import {WorkloadPanel} from "./workload-panel.js";
import {WorkloadTable} from "./workload-table.js";

/** The most that the drawing shows legibly, by the kinds of their rows. */
const DRAWN = {machine: 15, service: 8, task: 100};

/**
 * Returns whether a cluster is too large for the drawing at any time, so that moving in time keeps the view.
 *
 * @param {Recording} recording
 */
export const needsDashboard = recording => Object.entries(DRAWN).some(([kind, most]) => recording.peak(kind) > most);

export class Dashboard {
  /**
   * Workloads with harm that no count shows, such as a hanging container, and a clause for each.
   *
   * @type {(frame: Frame) => Map<string, string>}
   */
  suspects = () => new Map();
  /**
   * Which workloads the table lists. The units of the others are grey in the map.
   *
   * @type {(name: string) => boolean}
   */
  concerns = () => true;
  #selected = "";
  /** @type {Frame | null} */
  #frame = null;
  #control;
  #map;
  #table;

  /** @param {Pick} pick */
  constructor(pick) {
    /** @param {string} workload */
    const toggle = workload => {
      this.#selected = workload === this.#selected ? "" : workload;
      this.#drawState();
      for (const part of this.element.querySelectorAll(".selected, .workload-panel")) part.scrollIntoView({block: "nearest"});
    };
    const close = () => {
      this.#table.focus(this.#selected);
      toggle("");
    };
    this.#control = new ControlLine(pick);
    this.#map = new NodeMap(pick, toggle);
    this.#table = new WorkloadTable(toggle, () => this.#drawState());
    this.panel = new WorkloadPanel(pick, close);
    /** @type {HTMLElement} */
    this.element = html("div", {class: "dashboard"}, this.#control.element, this.#map.element, html("div", {class: "dashboard-side"}, this.#table.element, this.panel.element));
    this.element.addEventListener("keydown", ({key}) => key === "Escape" && this.#selected && close());
  }

  /** @param {Frame} frame */
  draw(frame) {
    const changed = differs(this.element, [...this.suspects(frame)]) || frame.machines !== this.#frame?.machines;
    this.#frame = frame;
    this.#control.drawCommand(frame);
    if (changed) this.#drawState();
    else if (this.#selected && differs(this.panel, Math.floor(frame.t / SECOND))) this.panel.draw(this.#workloads(frame).find(({name}) => name === this.#selected), frame);
  }

  /** @param {Frame} frame */
  #workloads(frame) {
    const all = healthOf(frame), suspects = this.suspects(frame);
    return [
      ...all.filter(({name}) => suspects.has(name))
        .map(health => health.reason ? health : {...health, tone: /** @type {const} */ ("tight"), reason: suspects.get(health.name) ?? ""}),
      ...all.filter(({name}) => !suspects.has(name)),
    ];
  }

  #drawState() {
    const frame = this.#frame;
    if (!frame) return;
    const all = this.#workloads(frame), selected = all.find(({name}) => name === this.#selected);
    const passed = this.#table.draw(all.filter(({name}) => this.concerns(name)), this.#selected, frame.words), marked = selected ? [selected] : passed;
    this.#control.draw(frame);
    this.#map.draw(frame, marked.length < all.length ? new Set(marked.map(({name}) => name)) : null);
    this.panel.draw(selected, frame);
  }
}
