// The menu items of zones, machines, links and units. Each is a scenario step or a command.
/** @import {Item, Menu} from "../orchestrators/types.js" */
/** @import {Frame, Machine, Picked, Process} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {whyRole} from "../model/facts.js";

/**
 * Quotes a name for YAML unless it is plain.
 *
 * @param {string} name
 */
const word = name => /^[a-z][\w./-]*$/i.test(name) ? name : JSON.stringify(name);

export class Actions {
  #page;
  #frame;

  /**
   * @param {LivePage} page
   * @param {Frame} frame
   */
  constructor(page, frame) {
    this.#page = page;
    this.#frame = frame;
  }

  /**
   * @param {Picked} picked
   * @param {(facts: string[], items: Item[]) => void} reopen shows another menu in the same place
   */
  itemsFor(picked, reopen = () => {}) {
    const items = picked.kind === "task" ? picked.standalone ? [] : this.#frame.orchestrator.unitItems(picked, this.#menu)
      : picked.kind === "link" ? this.#linkItems(this.#machine(picked.from), picked.to)
        : picked.kind === "process" ? this.#processItems(picked.machine, picked.name)
          : picked.kind === "zone" ? this.#zoneItems(picked.name)
            : this.#machineItems(this.#machine(picked.name), reopen);
    return items.filter(item => !!item);
  }

  /** @param {string} name */
  #machine(name) {
    return /** @type {Machine} */ (this.#frame.machines.find(machine => machine.name === name));
  }

  /** @type {Menu["step"]} */
  #step = (label, hint, step) => ({label, hint, fault: step.split(":")[0], both: !step.includes("process:"), run: () => this.#page.step(`{${step}}`)});

  /** @type {Menu} */
  #menu = {
    step: this.#step,
    command: (label, hint, ...lines) => {
      const {serverOf, clients: [{program}]} = this.#frame.orchestrator, server = serverOf(this.#frame);
      return !!server && {label, hint, run: async () => {
        for (const line of lines) await this.#page.run(program, server, line);
      }};
    },
    explain: (label, hint, subject) => ({label, hint, explains: true, run: () => this.#page.explain(subject)}),
    word,
  };

  #heal() {
    return this.#frame.machines.some(({cut, slow}) => cut.length || slow.length) && this.#step("Heal the network", "all links", "heal: all");
  }

  /**
   * @param {Machine} machine
   * @param {(facts: string[], items: Item[]) => void} reopen
   */
  #machineItems(machine, reopen) {
    const {state, manager, member} = machine, name = word(machine.name), up = state === "up";
    const count = this.#frame.machines.length, step = this.#step, {orchestrator, words} = this.#frame;
    const {faults = [], commands = [], explanations = []} = orchestrator.machineItems(machine, this.#menu);
    const stopped = machine.processes.some(process => process.state === "down");
    const elections = this.#menu.explain("All elections", "with each vote's reason", "elections");
    return [
      state === "paused" && step("Resume", words.resumed, `resume: ${name}`),
      (state === "off" || state === "killed" || stopped) && step("Restart", "with the data on its disk", `restart: ${name}`),
      state !== "off" && step("Crash", "the machine loses power", `crash: ${name}`),
      up && step(`Kill ${words.processes}`, "the machine stays on", `kill: ${name}`),
      ...faults,
      up && step("Pause", words.paused, `pause: ${name}`),
      up && !machine.cutOff && count > 1 && step("Cut off", "from all other nodes", `isolate: ${name}`),
      up && count > 2 && {label: "Partition…", hint: "choose its side", fault: "isolate", both: true, run: () => this.#page.partition.begin(machine.name)},
      this.#heal(),
      member?.running && member.role !== "leader" && step("Time out now", "it starts an election", `time-out: ${name}`),
      ...orchestrator.drainItems([machine], this.#menu),
      ...commands,
      step("Replace", "new machine, empty disk", `replace: ${name}`),
      manager && {label: "Why?", hint: "its role, explained", run: () => reopen(whyRole(this.#frame, machine), [elections])},
      ...explanations,
    ];
  }

  /** @param {string} name */
  #zoneItems(name) {
    const {machines, orchestrator} = this.#frame, own = machines.filter(({zone}) => zone === name);
    /** @type {(label: string, hint: string, fault: string, applies: (machine: Machine) => boolean) => Item | false} */
    const step = (label, hint, fault, applies) => own.some(applies)
      && this.#step(label, hint, `${fault}: [${own.filter(applies).map(machine => word(machine.name)).join(", ")}]`);
    return [
      step("Restart", "its stopped machines", "restart", ({state}) => state === "off" || state === "killed"),
      step("Crash", "all its machines lose power", "crash", ({state}) => state !== "off"),
      own.length < machines.length && step("Cut off", "from all other nodes", "isolate", ({state, cut}) => state === "up" && !cut.length),
      this.#heal(),
      ...orchestrator.drainItems(own, this.#menu),
    ];
  }

  /**
   * @param {string} machine
   * @param {string} program
   */
  #processItems(machine, program) {
    const {state: power, processes} = this.#machine(machine), {state} = /** @type {Process} */ (processes.find(({name}) => name === program));
    /** @type {(label: string, hint: string, fault: string) => Item} */
    const step = (label, hint, fault) => this.#step(label, hint, `${fault}: ${word(machine)}, process: ${program}`);
    return [
      state === "paused" && step("Resume", "it continues", "resume"),
      state === "down" && power !== "off" && step("Restart", "only this process", "restart"),
      state !== "down" && step("Kill", "only this process; it stays down", "kill"),
      state === "up" && step("Pause", "it freezes", "pause"),
    ];
  }

  /**
   * @param {Machine} from
   * @param {string} to
   */
  #linkItems({name, cut, slow}, to) {
    const open = !cut.includes(to);
    return [
      open && this.#step("Cut", "in both directions", `partition: [[${word(name)}], [${word(to)}]]`),
      open && !slow.includes(to) && this.#step("Slow down", "800 ms each way", `delay: ${word(name)}, to: ${word(to)}, by: 800ms`),
      this.#heal(),
    ];
  }
}

/**
 * Converts a step of these menus, such as {delay: m1, to: m2}, to the words that the terminal takes.
 *
 * @param {string} step
 */
export function faultArguments(step) {
  return step.replace(/, ([a-z-]+): /g, " --$1 ").replace(": ", " ").replaceAll("], [", " ").replaceAll(", ", ",").replace(/[[\]{}]/g, "");
}

/** @param {string[]} names */
export const isolateStep = names => `{isolate: [${names.map(word).join(", ")}]}`;
