// One machine: its name and role, its Raft member's term and timer, its processes, and its units.
/** @import {Orchestrator} from "../orchestrators/types.js" */
/** @import {Machine, Motion} from "../model/types.js" */
/** @import {ChipSize, Pick} from "./unit-list.js" */
import {machineState} from "../model/facts.js";
import {differs, html, setChildren, setText, spoken} from "../ui/dom.js";
import {SECOND} from "../ui/format.js";
import {glyph} from "../ui/icons.js";
import {clipped} from "./name.js";
import {ProcessList} from "./process-list.js";
import {UnitList} from "./unit-list.js";

/** A timer below this share of its timeout has missed a heartbeat. */
const OVERDUE = .85;

/**
 * @param {Machine} machine
 * @param {string} state
 * @param {Orchestrator} orchestrator
 */
function lookOf({manager, member, removed, state: power, cutOff, status}, state, {words}) {
  if (removed) return "removed";
  if (power !== "up" || manager && !member?.running) return power === "off" ? "off" : "stopped";
  if (manager) return member?.stale ? "stale" : member?.separate ? "apart" : state.replace("pre-", "");
  return cutOff || state === words.markedDown ? "apart" : !status ? "outside" : "";
}

export class MachineCard {
  #term = html("span");
  #progress = html("span", {class: "progress"});
  #timer = html("i");
  #raft = html("div", {class: "raft"}, this.#progress, this.#term, html("div", {class: "timer"}, this.#timer));
  #need = 0;
  #units;
  #processes;

  /**
   * @param {string} name
   * @param {Pick} pick
   */
  constructor(name, pick) {
    /** @type {HTMLElement} */
    this.button = html("button", {type: "button", "data-node": name, "aria-haspopup": "menu", onclick: () => pick({kind: "node", name}, this.button)});
    this.#units = new UnitList(pick);
    this.#processes = new ProcessList(pick);
    /** @type {HTMLElement} */
    this.element = html("div", {"data-target": `node:${name}`}, this.button, this.#raft, this.#processes.element, this.#units.element);
  }

  /**
   * @param {Machine} machine
   * @param {ChipSize} size
   * @param {Set<string>} layers
   * @param {Orchestrator} orchestrator
   */
  draw(machine, size, layers, orchestrator) {
    const {name, manager, member, availability} = machine, state = machineState(machine, orchestrator), look = lookOf(machine, state, orchestrator);
    const roles = layers.has("raft") || layers.has("quorum") || layers.has("log");
    const {words, glossary, explainsRoles} = orchestrator, title = words.manager;
    const badge = [machine.status === "down" && words.downBadge, machine.staleCache && "stale cache", machine.disk && `disk ${machine.disk}`].filter(Boolean).join(" · ");
    const word = manager && !roles && member?.running ? title : state;
    const notes = [
      manager && availability !== "active" && availability, !manager && machine.slow.length > 0 && "slow",
    ].filter(Boolean);
    this.#processes.draw(machine, orchestrator);
    this.#units.draw([...machine.units, ...machine.containers], size, layers.has("versions"));
    this.#raft.hidden = !manager || !layers.has("raft");
    this.#need = member?.need ?? 0;
    setText(this.#term, member ? `term ${member.term}` : "");
    if (!differs(this.element, manager, machine.state, word, look, notes, badge, title)) return;
    this.element.className = `machine ${manager ? "manager" : "worker"} ${word === title ? "follower" : look}`;
    this.button.title = glossary[word] && (explainsRoles || !roles) ? `${name} is a ${word}. ${glossary[word]}` : `${name}: ${word}`;
    setChildren(this.button, spoken(manager ? `${title} ` : "node "), html("b", {}, clipped(name, 3)), " ",
      html("small", {class: word === words.worker && !notes.length && "plain"},
        machine.state === "off" && glyph("power"), word.endsWith("leader") && glyph("crown"), html("span", {}, [word, ...notes].join(" · "))),
      badge && badge !== state && html("span", {class: "badge"}, " ", badge));
  }

  /**
   * @param {string} name
   * @param {Motion} motion
   */
  animate(name, {timers, votes}) {
    const timer = timers.get(name), count = votes.get(name), overdue = !!timer && timer.share < OVERDUE;
    const share = (timer?.share ?? 0).toFixed(2);
    if (differs(this.#timer, share)) {
      this.#timer.style.transform = `scaleX(${share})`;
      this.#timer.classList.toggle("overdue", overdue);
    }
    const countdown = !overdue ? "" : timer.left < SECOND ? `${Math.ceil(timer.left / 1000)} ms` : `${Math.ceil(timer.left / SECOND)} s`;
    setText(this.#progress, count ? `votes ${"●".repeat(count).padEnd(this.#need, "○")}` : countdown);
    if (differs(this.#progress, !count && overdue)) this.#progress.classList.toggle("countdown", !count && overdue);
  }
}
