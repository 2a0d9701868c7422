// The selected workload: its state and its place in a few sentences, and its units. The long explanation opens on a click.
/** @import {Health} from "../model/health.js" */
/** @import {Frame, Unit} from "../model/types.js" */
/** @import {Pick} from "../drawing/unit-list.js" */
import {describe} from "../model/damage.js";
import {conditionOf} from "../model/health.js";
import {arrange, differs, html, setChildren, setText} from "../ui/dom.js";
import {byName, clockText, listText, plural} from "../ui/format.js";
import {rove} from "../ui/roving.js";

/** @typedef {(health: Health, frame: Frame) => string | Promise<string>} Explain */

const MAX_UNITS = 200;
const MAX_HISTORY = 12;
const MAX_ZONES = 3;

/**
 * Returns the recorded history of a workload and of its worst unit, up to the frame's time.
 *
 * @type {Explain}
 */
export function recordedHistory({name, units}, {historyOf, t}) {
  return [[name, `service:${name}`], ...units.slice(0, 1).map(unit => [unit.name, `task:${unit.id}`])].flatMap(([title, key]) => {
    const lines = historyOf(key).filter(([time]) => time <= t).slice(-MAX_HISTORY).map(([time, what, why]) => `  ${clockText(time)}  ${what}${why && ": "}${why}`);
    return lines.length ? [title, ...lines] : [];
  }).join("\n");
}

/**
 * Says where the ready units of a workload run.
 *
 * @param {Health} health
 * @param {Frame} frame
 */
function placeOf({units}, {machines, words}) {
  const names = new Set(units.filter(unit => conditionOf(unit) === "ready").map(({machine}) => machine));
  const used = machines.filter(({name}) => names.has(name));
  if (!used.length) return "";
  if (used.length === 1) return `Only node ${used[0].name} has a ready ${words.unit} of it.`;
  const zones = [...new Set(used.map(({zone}) => zone))].sort(byName);
  const where = !zones.every(Boolean) ? "" : zones.length === 1 ? `, all in zone ${zones[0]}` : ` in ${zones.length > MAX_ZONES ? plural(zones.length, "zone") : `the zones ${listText(zones)}`}`;
  return `Its ready ${words.unit}s run on ${plural(used.length, "node")}${where}.`;
}

export class WorkloadPanel {
  explain = recordedHistory;
  #title = html("strong");
  #sentence = html("p");
  #units = html("div", {class: "panel-units"});
  #more = html("p");
  #explanation = html("pre");
  #history = html("details", {}, html("summary", {}, "History and explanation"), this.#explanation);
  /** @type {Map<string, HTMLElement>} */
  #buttons = new Map();
  #keepTabStop = rove(this.#units);
  /** @type {[Health, Frame] | null} */
  #unexplained = null;
  #explaining = false;
  #name = "";
  #pick;

  /**
   * @param {Pick} pick
   * @param {() => void} close
   */
  constructor(pick, close) {
    this.#pick = pick;
    /** @type {HTMLElement} */
    this.element = html("div", {class: "workload-panel", role: "group", "aria-label": "Selection", hidden: true},
      html("header", {}, this.#title, html("button", {type: "button", onclick: close}, "Close")),
      html("div", {tabindex: 0}, this.#sentence, this.#units, this.#more, this.#history));
    this.#history.addEventListener("toggle", () => this.#fetchExplanation());
  }

  /**
   * @param {Health | undefined} health
   * @param {Frame} frame
   */
  draw(health, frame) {
    this.element.hidden = !health;
    if (this.#name !== health?.name) setText(this.#explanation, "");
    this.#name = health?.name ?? "";
    const changed = differs(this.element, health);
    if (!health) return;
    setText(this.#sentence, `${describe(health, frame)} ${placeOf(health, frame)}`.trim());
    if (!changed) return;
    const {name, mode, units} = health;
    setChildren(this.#title, name, " ", html("small", {}, mode));
    this.#buttons = new Map(units.slice(0, MAX_UNITS).map(unit => [unit.id, this.#button(unit)]));
    arrange(this.#units, [...this.#buttons.values()]);
    setText(this.#more, units.length > MAX_UNITS ? `${plural(units.length - MAX_UNITS, `more ${frame.words.unit}`)}, none of them worse` : "");
    this.#keepTabStop();
    this.#unexplained = [health, frame];
    this.#fetchExplanation();
  }

  /** @param {Unit} unit */
  #button(unit) {
    const button = this.#buttons.get(unit.id) ?? html("button", {type: "button", tabindex: -1, "aria-haspopup": "menu", "data-task": unit.name});
    const condition = conditionOf(unit);
    button.onclick = () => this.#pick({...unit, kind: "task"}, button);
    if (!differs(button, condition, unit.machine)) return button;
    return setChildren(button, html("i", {class: `square is-${condition}`}), html("b", {}, unit.name), " ", html("span", {}, condition, unit.machine && ` on ${unit.machine}`));
  }

  /** One request at a time, each for the latest state. */
  async #fetchExplanation() {
    if (this.#explaining || !this.#history.hasAttribute("open")) return;
    this.#explaining = true;
    while (this.#unexplained) {
      const [health, frame] = this.#unexplained;
      this.#unexplained = null;
      const text = await this.explain(health, frame);
      if (health.name === this.#name) setText(this.#explanation, text);
    }
    this.#explaining = false;
  }
}
