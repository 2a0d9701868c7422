// The managers in one line, with the latest command.
/** @import {Frame} from "../model/types.js" */
/** @import {Pick} from "../drawing/unit-list.js" */
import {clipped} from "../drawing/name.js";
import {machineState} from "../model/facts.js";
import {arrange, differs, html, setChildren, setText} from "../ui/dom.js";
import {capital} from "../ui/format.js";
import {glyph} from "../ui/icons.js";

export class ControlLine {
  element = html("div", {class: "control-line"});
  #title = html("b");
  #state = html("span");
  #command = html("span");
  /** @type {Map<string, HTMLElement>} */
  #buttons = new Map();
  #pick;

  /** @param {Pick} pick */
  constructor(pick) {
    this.#pick = pick;
  }

  /** @param {Frame} frame */
  draw(frame) {
    const {quorum, machines, orchestrator, words} = frame;
    this.element.hidden = !quorum;
    if (!quorum) return;
    this.#buttons = new Map(machines.filter(({manager}) => manager).map(machine => {
      const {name} = machine, role = machineState(machine, orchestrator);
      const tone = !quorum.reach.includes(name) ? "bad" : machine.processes.some(({state}) => state !== "up") ? "tight" : "good";
      /** @type {HTMLElement} */
      const button = this.#buttons.get(name)
        ?? html("button", {type: "button", "data-node": name, "data-target": `node:${name}`, "aria-haspopup": "menu", onclick: () => this.#pick({kind: "node", name}, button)});
      if (differs(button, role, tone)) {
        button.className = `tone-${tone}`;
        button.title = `${name}: ${role}`;
        setChildren(button, tone === "bad" ? glyph("cross") : role === "leader" && glyph("crown"), clipped(name, 5));
      }
      return [name, button];
    }));
    const trouble = !quorum.writable ? "No quorum." : quorum.blocked ? `${capital(quorum.blocked)}.`
      : !quorum.leader ? "No leader yet." : orchestrator.controlTrouble(frame)?.[1];
    setText(this.#title, `${capital(words.manager)}s`);
    setText(this.#state, `${trouble ?? "Working."} ${quorum.reach.length} of ${quorum.voters.length} present, ${quorum.need} needed.`);
    arrange(this.element, [this.#title, ...this.#buttons.values(), this.#state, this.#command]);
  }

  /** @param {Frame} frame */
  drawCommand({command, t}) {
    const [tone, text] = !command || command.end > t ? ["tight", "still running"] : command.exit ? ["bad", "failed"] : ["none", "has exited"];
    if (!differs(this.#command, command?.line, text)) return;
    this.#command.className = `last-command tone-${tone}`;
    setChildren(this.#command, command && [html("code", {}, command.line), html("b", {}, text)]);
  }
}
