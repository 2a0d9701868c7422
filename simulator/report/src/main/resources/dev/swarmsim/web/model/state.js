// Reads machines, members, workloads and units from a recording.
/** @import {Recording} from "./recording.js" */
/** @import {Machine, Member, Quorum, State, Unit, Workload} from "./types.js" */
import {orchestratorOf} from "../orchestrators/table.js";
import {byName} from "../ui/format.js";
import {ensure} from "./recording.js";

const COLOURS = 8;
const NEUTRAL_COLOUR = 4;

/** The states of a unit whose container runs. */
const RUNNING = ["running", "obsolete", "unready"];

/**
 * @param {Recording} recording
 * @param {number} t
 * @returns {State}
 */
export function stateAt(recording, t) {
  /** @type {Quorum | null} */
  const quorum = recording.value("quorum", "", t);
  const machines = machinesAt(recording, quorum, t);
  const workloads = workloadsAt(recording, t);
  const orchestrator = orchestratorOf(recording);
  markSides(machines);
  const unplaced = placeUnits(recording, machines, workloads, t);
  /** @type {State} */
  const state = {
    quorum, machines, workloads, unplaced,
    orchestrator, words: orchestrator.words,
    routes: recording.entries("route", t).map(([, route]) => route),
    revisions: recording.value("revisions", "", t) ?? null,
    visits: recording.entries("visits", t).map(([, visits]) => visits),
    hasHadPort: recording.peak("visits") > 0,
    namedIndexes: recording.namedIndexes,
    entryName: (member, index) => recording.entryName(member.group, termAt(member, index), index),
    historyOf: subject => recording.value("history", subject, Infinity) ?? [],
  };
  return quorum ? state : withoutStore(state);
}

/**
 * Keeps only what runs. No member has a log, so the rows of stored objects are those of a store that is gone.
 *
 * @param {State} state
 * @returns {State}
 */
function withoutStore(state) {
  for (const machine of state.machines) {
    machine.units = machine.units.filter(unit => RUNNING.includes(unit.state)).map(unit => ({...unit, state: "running"}));
  }
  const workloads = state.workloads.filter(({running}) => running > 0).map(workload => ({...workload, reported: workload.running}));
  return {...state, workloads, unplaced: []};
}

/**
 * Returns a container that belongs to no workload, in the form of a unit.
 *
 * @param {string} machine
 * @param {string} name
 * @returns {Unit}
 */
const standalone = (machine, name) => ({
  id: `${machine} ${name}`, name, machine, standalone: true, state: "running", workload: name, slot: "", status: "", namespace: "", image: "", error: "",
  colour: NEUTRAL_COLOUR, versionColour: NEUTRAL_COLOUR, evicted: Infinity, patience: Infinity, hasDisk: false, requests: [0, 0], obstacle: null, reported: false,
});

/**
 * Returns the term of a member's entry; 0 if it has none there, or the entry is too old to be known.
 *
 * @param {Member} member
 * @param {number} index
 */
export function termAt({terms, last}, index) {
  return index > last ? 0 : terms.findLast(([first]) => first <= index)?.[1] ?? 0;
}

/**
 * @param {Recording} recording
 * @param {Quorum | null} quorum
 * @param {number} t
 * @returns {Machine[]}
 */
function machinesAt(recording, quorum, t) {
  const stored = new Map(quorum ? recording.entries("node", t).map(([, node]) => [node.name, node]) : []);
  /** @type {string[]} */
  const names = recording.value("names", "", t) ?? [];
  const spared = new Set(recording.value("spared", "", t));
  const stale = recording.value("revisions", "", t)?.machines ?? [];
  const locking = recording.value("autolock", "", t) ?? [];
  return names.map(name => {
    const {status = "", availability = "", zone = "", capacity = [0, 0], role} = stored.get(name) ?? {};
    const votes = !!quorum?.voters.includes(name), last = memberAt(recording, name, quorum, t);
    // A manager that was demoted while it was off still has its log, but is a worker.
    const member = last?.running || votes || role !== "worker" ? last : null;
    return {
      name, member, status, availability, zone, capacity,
      spared: spared.has(name),
      state: recording.value("machine", name, t) ?? "off",
      manager: !!member || votes,
      removed: !!quorum && !!member && !member.running && !votes,
      autolock: locking.includes(name),
      staleCache: stale.includes(name),
      processes: recording.value("processes", name, t) ?? [],
      cut: recording.value("cut", name, t) ?? [],
      slow: recording.value("slow", name, t) ?? [],
      disk: recording.value("disk", name, t) ?? "",
      side: null,
      cutOff: false,
      units: [],
      containers: (recording.value("standalone", name, t) ?? []).map((/** @type {string} */ container) => standalone(name, container)),
    };
  });
}

/**
 * @param {Recording} recording
 * @param {string} name
 * @param {Quorum | null} quorum
 * @param {number} t
 * @returns {Member | null}
 */
function memberAt(recording, name, quorum, t) {
  const raft = recording.value("raft", name, t);
  const [commit, last] = recording.value("log", name, t) ?? [0, 0];
  return raft && {
    ...raft, commit, last,
    running: !!recording.value("member", name, t) && recording.value("machine", name, t) === "up",
    stale: !!quorum?.stale.includes(name),
    separate: !!quorum && raft.role === "leader" && ![quorum.leader, quorum.rival, ...quorum.stale].includes(name)
      && quorum.voters.some(voter => (recording.value("raft", voter, t) ?? raft).group !== raft.group),
    terms: recording.value("terms", name, t) ?? [],
  };
}

/**
 * Numbers the sides of a partition, and marks the machines that reach no other manager.
 *
 * @param {Machine[]} machines
 */
function markSides(machines) {
  if (machines.every(machine => !machine.cut.length)) return;
  const cuts = new Map(machines.map(machine => [machine, new Set(machine.cut)]));
  /** @type {(a: Machine, b: Machine) => boolean} */
  const connected = (a, b) => !cuts.get(a)?.has(b.name) && !cuts.get(b)?.has(a.name);
  const managers = machines.filter(machine => machine.manager), left = new Set(managers);
  /** @type {Machine[][]} */
  const sides = [];
  for (const first of left) {
    const side = [first];
    left.delete(first);
    for (const member of side) side.push(...[...left].filter(other => connected(member, other) && left.delete(other)));
    sides.push(side);
  }
  for (const machine of machines) {
    const reached = sides.filter(side => side.some(manager => connected(manager, machine)));
    const peers = managers.filter(manager => manager !== machine);
    machine.side = sides.length > 1 && reached.length === 1 ? sides.indexOf(reached[0]) : null;
    machine.cutOff = peers.length > 0 && peers.every(manager => !connected(manager, machine));
  }
}

/**
 * @param {Recording} recording
 * @param {number} t
 * @returns {Workload[]}
 */
function workloadsAt(recording, t) {
  return recording.entries("service", t).map(([, service]) => {
    const [desired, reported, running] = recording.value("workload", service.name, t) ?? [0, 0, 0];
    const versions = new Map([[service.image, {colour: recording.version(service.name, service.image) % COLOURS, running: 0}]]);
    return {...service, desired, reported, running, versions, colour: recording.firstVersion(service.name) % COLOURS};
  });
}

/**
 * Joins the managers' tasks with the containers that really run. Returns the units without a machine.
 *
 * @param {Recording} recording
 * @param {Machine[]} machines
 * @param {Workload[]} workloads
 * @param {number} t
 */
function placeUnits(recording, machines, workloads, t) {
  const unitsOf = new Map(machines.map(machine => [machine.name, machine.units]));
  const versionsOf = new Map(workloads.map(workload => [workload.name, workload.versions]));
  const containers = new Map(recording.entries("containers", t)), obstacles = new Map(recording.entries("obstacle", t));
  /** @type {Unit[]} */
  const unplaced = [];

  /** @type {(id: string, task: Record<string, any>, state: Unit["state"]) => void} */
  const place = (id, task, state) => {
    const {service, slot, node, image = "", error = "", pod, status = "", namespace = "", evicted = Infinity, patience = Infinity, hasDisk = false, requests = [0, 0]} = task;
    const colour = recording.firstVersion(service) % COLOURS, versions = versionsOf.get(service);
    const versionColour = image ? recording.version(service, image) % COLOURS : colour;
    const name = pod ?? `${service}.${/^\d+$/.test(slot) ? slot : node}`;
    if (versions && image && RUNNING.includes(state)) {
      ensure(versions, image, () => ({colour: versionColour, running: 0})).running++;
    }
    (unitsOf.get(node) ?? unplaced).push({id, name, workload: service, slot, machine: node, state, status, evicted, namespace, image, error, colour, versionColour,
      patience, hasDisk, requests, obstacle: obstacles.get(id) ?? null, reported: task.state === "running"});
  };

  // Of two tasks in one slot and on one machine, the container belongs to the one that was reported running.
  const tasks = recording.entries("task", t).sort(([, a], [, b]) => Number(b.state === "running") - Number(a.state === "running"));
  for (const [id, task] of tasks) {
    const key = `${task.node} ${task.service}.${task.slot}`, runs = containers.get(key) > 0;
    if (runs) containers.set(key, containers.get(key) - 1);
    if (runs) place(id, task, !task.desired ? "obsolete" : task.unready ? "unready" : "running");
    else if (task.desired) place(id, task, task.state === "running" ? "lost" : task.state);
    else if (task.pod) place(id, task, "terminating");
  }
  const {strayName} = orchestratorOf(recording);
  for (const [key, count] of containers) {
    const [, node, service, slot] = key.match(/^(\S+) (.*)\.([^.]*)$/) ?? [];
    const pod = strayName(service, slot);
    for (let copy = 0; node && copy < count; copy++) place(`${key} ${copy}`, {node, service, slot, pod}, "obsolete");
  }
  for (const units of unitsOf.values()) units.sort((a, b) => byName(a.name, b.name));
  return unplaced;
}
