// The processes of a machine that has several. One that every machine has is shown only while it does not run.
/** @import {Orchestrator} from "../orchestrators/types.js" */
/** @import {Machine} from "../model/types.js" */
/** @import {Pick} from "./unit-list.js" */
import {processState} from "../model/facts.js";
import {ensure} from "../model/recording.js";
import {programOf} from "../orchestrators/table.js";
import {arrange, differs, html, setChildren} from "../ui/dom.js";
import {glyph} from "../ui/icons.js";

export class ProcessList {
  element = html("div", {class: "processes"});
  /** @type {Map<string, HTMLElement>} */
  #chips = new Map();
  #pick;

  /** @param {Pick} pick */
  constructor(pick) {
    this.#pick = pick;
  }

  /**
   * @param {Machine} machine
   * @param {Orchestrator} orchestrator
   */
  draw({name: machine, state: power, processes, removed}, orchestrator) {
    if (!differs(this.element, processes, power, removed)) return;
    const shown = removed && power === "off" ? [] : processes.filter(({name, state}) => !programOf(orchestrator, name).everywhere || state !== "up" && power === "up");
    arrange(this.element, shown.map(process => {
      const {name, state, leads} = process;
      /** @type {HTMLElement} */
      const chip = ensure(this.#chips, name, () => html("button", {type: "button", "aria-haspopup": "menu", "data-process": `${machine} ${name}`,
        onclick: () => this.#pick({kind: "process", name, machine}, chip)}));
      chip.className = `process ${state} ${leads ? "leads" : ""}`;
      const program = programOf(orchestrator, name), {label, short = label} = program;
      chip.title = `${program.name} on ${machine}: ${processState(process, orchestrator)}`;
      return setChildren(chip, leads && glyph("crown"), html("span", {class: "long"}, label), html("span", {class: "short"}, short));
    }));
  }
}
