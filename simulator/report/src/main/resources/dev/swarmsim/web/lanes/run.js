// A recording as the lanes need it: not the state at one time, but spans of time for each thing.
// A span that has not ended goes to Infinity, so it stays right while a live recording grows.
/** @import {Recording} from "../model/recording.js" */
/** @import {Change} from "../model/types.js" */
import {ensure, indexAt} from "../model/recording.js";
import {orchestratorOf, splitCommand} from "../orchestrators/table.js";
import {Messages} from "./messages.js";

/**
 * @typedef {{t: number, to: number}} Span
 * @typedef {{t: number, role: string, term: number, leader: string}} Role
 * @typedef {Span & {state: string, role: string, term: number}} MachineSpan
 *
 * @typedef {object} Lane a machine
 * @property {string} name
 * @property {boolean} manager whether it ever was one
 * @property {Role[]} roles each change of its member's role, term or leader
 * @property {number[]} starts when its member started
 * @property {MachineSpan[]} spans
 *
 * @typedef {Span & {key: string, id: string, text: string, nodes: string[], lasts: boolean, effects: string[]}} Fault
 * @typedef {Span & {key: string, node: string, line: string, good: boolean, fate: string, output: string}} Call
 * @typedef {Span & {key: string, client: number, what: string, request: string, outcome: string,
 *   answer: string, node: string, attempts: number}} Operation
 * @typedef {Span & {state: string, node: string}} TaskSpan
 * @typedef {Span & {id: string, name: string, service: string, image: string, ending: string, spans: TaskSpan[]}} Task
 *
 * @typedef {object} Election see DiagramReasons.java
 * @property {number} t
 * @property {string} candidate
 * @property {number} term
 * @property {boolean} preVote
 * @property {string} cause
 * @property {number} need
 * @property {[t: number, voter: string, granted: boolean, reason: string][]} votes
 * @property {string[]} silent
 * @property {[t: number, won: boolean, how: string]} [outcome]
 *
 * @typedef {object} Verdict what a report knows besides its recording
 * @property {{t: number, text: string}} [failure]
 * @property {{avoidable?: number, inevitable: number, points: [t: number, failed: number, runs: number][]}} [chances]
 */

/**
 * Ends the last span and begins another, unless both have the same values.
 *
 * @template {object} T
 * @param {(Span & T)[]} spans
 * @param {number} t
 * @param {T} values
 */
function extend(spans, t, values) {
  const last = spans.at(-1);
  if (last && Object.entries(values).every(([name, value]) => Reflect.get(last, name) === value)) return;
  if (last) last.to = t;
  spans.push({t, to: Infinity, ...values});
}

/**
 * @template {{t: number}} T
 * @param {T[]} items
 * @param {number} t
 * @returns {T | undefined} the last one up to t
 */
export const lastAt = (items, t) => items[indexAt(items, t)];

export class Run {
  /** @type {Map<string, Lane>} */
  machines = new Map();
  /** @type {(Span & {reach: number, voters: number, need: number})[]} */
  quorum = [];
  /** @type {number[]} when the highest commit index grew */
  commits = [];
  /** @type {Map<string, Fault>} */
  faults = new Map();
  /** @type {Call[]} docker commands and requests */
  calls = [];
  /** @type {Operation[]} */
  operations = [];
  /** @type {Map<string, Task>} */
  tasks = new Map();
  /** @type {Change[]} the lines that query steps printed */
  answers = [];
  #committed = 0;
  /** @type {Messages | undefined} */
  #messages;

  /**
   * @param {Recording} recording
   * @param {Verdict} verdict
   */
  constructor(recording, {failure, chances}) {
    this.recording = recording;
    this.failure = failure;
    this.chances = chances;
    this.version = Run.versionOf(recording);
    for (const name of recording.value("names", "", Infinity) ?? []) {
      this.machines.set(name, {name, manager: false, roles: [], starts: [], spans: []});
    }
    for (const change of recording.changes) this.#read(change);
    this.#readCommands();
    this.managers = [...this.machines.values()].filter(machine => machine.manager);
    this.workers = [...this.machines.values()].filter(machine => !machine.manager);
  }

  /**
   * Returns a value that changes whenever more than heartbeats were recorded.
   *
   * @param {Recording} recording
   */
  static versionOf({changes, lines, commands}) {
    const ended = commands.filter(command => command.end < Infinity);
    return changes.length + lines.length + commands.length + ended.length;
  }

  get messages() {
    if (this.#messages?.size !== this.recording.size) this.#messages = new Messages(this.recording);
    return this.#messages;
  }

  /** @returns {Election[]} */
  get elections() {
    return this.recording.entries("election", Infinity).map(([, value]) => value).sort((a, b) => a.t - b.t);
  }

  /** @param {Change} change */
  #read(change) {
    const {t, kind, key, value} = change;
    switch (kind) {
      case "machine":
      case "raft":
      case "member":
        return this.#readMachine(change);
      case "quorum":
        return extend(this.quorum, t, {reach: value?.reach.length ?? 0, voters: value?.voters.length ?? 0, need: value?.need ?? 0});
      case "log":
        if (value[0] > this.#committed) this.commits.push(t);
        this.#committed = Math.max(this.#committed, value[0]);
        return;
      case "fault": {
        const [id, text, nodes, lasts] = value;
        return this.faults.set(`${key}`, {key: `${key}`, t, to: lasts ? Infinity : t, id, text, nodes, lasts, effects: []});
      }
      case "effect":
        return this.faults.get(`${key}`)?.effects.push(value);
      case "over":
        return Object.assign(this.faults.get(`${key}`) ?? {}, {to: t});
      case "task":
        return this.#readTask(change);
      case "ended":
        return Object.assign(this.tasks.get(key) ?? {}, {ending: value});
      case "request":
        return this.#readRequest(change);
      case "operation": {
        const [from, what, request, outcome, answer, node, attempts] = value;
        const operation = {t: from, to: t, client: Number(key), what, request, outcome, answer, node, attempts};
        return this.operations.push({...operation, key: `${this.operations.length}`});
      }
      case "answer":
        return this.answers.push(change);
    }
  }

  /** @param {Change} change */
  #readMachine({t, kind, key, value}) {
    const machine = this.machines.get(key), {recording} = this;
    if (!machine) return;
    if (kind === "member" && value) machine.starts.push(t);
    const state = recording.value("machine", key, t) ?? "off";
    const raft = recording.value("member", key, t) && recording.value("raft", key, t);
    extend(machine.spans, t, {state, role: raft?.role ?? "", term: raft?.term ?? 0});
    if (!raft) return;
    machine.manager = true;
    const {role, term, leader} = raft, last = machine.roles.at(-1);
    const restarted = kind === "member" && last?.t !== t;
    if (restarted || !last || last.role !== role || last.term !== term || last.leader !== leader) {
      machine.roles.push({t, role, term, leader});
    }
  }

  /** @param {Change} change */
  #readTask({t, key, value}) {
    if (!value) {
      const task = this.tasks.get(key);
      if (task) task.to = task.spans[task.spans.length - 1].to = t;
      return;
    }
    const {service, slot, image, state, node, pod} = value;
    // The slot of a global service's task is the id of its node.
    const name = pod ?? `${service}.${this.recording.value("node", slot, t)?.name ?? slot}`;
    const task = ensure(this.tasks, key, () => ({id: key, name, service, image, t, to: Infinity, ending: "", spans: []}));
    // A new leader or a forced new cluster may bring a task back.
    task.to = Infinity;
    extend(task.spans, t, {state, node});
    task.spans[task.spans.length - 1].to = Infinity;
  }

  /** @param {Change} change */
  #readRequest({t, key, value: [from, line, status, output = ""]}) {
    const fate = status ? `status ${status}` : "connection closed", to = status === undefined ? Infinity : t;
    const good = status > 0 && status < 400;
    this.calls.push({key: `r${this.calls.length}`, t: from, to, node: key, line, good, fate, output});
  }

  #readCommands() {
    // A change through the Engine API is also a command, but requests and operations say more about it.
    const detailed = this.calls.length + this.operations.length > 0 && orchestratorOf(this.recording).clients.length > 0;
    this.recording.commands.forEach(({t, end, node, line, exit, output}, index) => {
      if (detailed && !splitCommand(line).client) return;
      this.calls.push({key: `${index}`, t, to: end, node, line, good: exit === 0, fate: `exit code ${exit}`, output});
    });
    this.calls.sort((a, b) => a.t - b.t);
  }

  /** Returns the sorted times of all events but messages. */
  eventTimes() {
    const {from, end, lines} = this.recording;
    const spans = [...this.faults.values(), ...[...this.machines.values()].flatMap(machine => machine.spans)];
    const times = [...lines, ...this.managers.flatMap(machine => machine.roles)].map(({t}) => t);
    const all = new Set([from, end, ...times, ...spans.flatMap(({t, to}) => [t, to])]);
    return [...all].filter(t => t <= end).sort((a, b) => a - b);
  }
}
