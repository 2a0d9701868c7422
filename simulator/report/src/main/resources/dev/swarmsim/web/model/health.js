// The health of each workload: how many of its units are ready, why the others are not, and what happens next.
/** @import {Machine, Outlook, State, Tone, Unit, Workload} from "./types.js" */
import {byName, isAre, nodeList, plural} from "../ui/format.js";
import {ensure} from "./recording.js";
import {unreachable} from "./sentence.js";

/**
 * @typedef {object} Health
 * @property {string} name
 * @property {string} group its namespace or stack; empty for none
 * @property {string} label its name within the group
 * @property {string} mode empty if it is deleted
 * @property {number} desired
 * @property {number} ready
 * @property {Unit[]} units the worst first
 * @property {Tone} tone
 * @property {string} reason a clause; empty if nothing is wrong
 * @property {Outlook | null} outlook
 */

/** The states that the colour of a unit shows, the worst first. */
export const CONDITIONS = /** @type {const} */ (["failing", "lost", "waiting", "ending", "ready"]);

/** @type {Record<Unit["state"], typeof CONDITIONS[number]>} */
const CONDITION_OF = {
  failing: "failing", lost: "lost", pending: "waiting", starting: "waiting", unready: "waiting", obsolete: "ending", terminating: "ending", running: "ready",
};

/** @type {Record<string, string>} */
const UPDATES = {
  "updating": "is under way", "rollback-started": "is being rolled back", "paused": "is paused", "rollback-paused": "is paused in its rollback",
  "late": "has missed its deadline",
};

const TONES = ["bad", "tight", "good", "none"];

/** @type {WeakMap<Machine[], Health[]>} */
const known = new WeakMap();

/**
 * A container that runs is ready only once that is reported, since its health check may not have passed yet.
 *
 * @param {Unit} unit
 */
export const conditionOf = ({state, reported}) => state === "running" && !reported ? "waiting" : CONDITION_OF[state];

/** @type {(a: Unit, b: Unit) => number} */
export const worstFirst = (a, b) => CONDITIONS.indexOf(conditionOf(a)) - CONDITIONS.indexOf(conditionOf(b));

/**
 * Returns the machines of the cluster that are silent, or still count as that.
 *
 * @param {State} state
 */
export const lostMachines = ({machines, orchestrator}) =>
  machines.filter(machine => (machine.status || machine.manager) && (unreachable(machine, orchestrator) || machine.status === "down"));

/**
 * Returns all workloads, the worst first.
 *
 * @param {State} state
 */
export function healthOf(state) {
  const all = known.get(state.machines) ?? examineAll(state);
  known.set(state.machines, all);
  return all;
}

/** @param {State} state */
function examineAll(state) {
  const stored = new Map(state.workloads.map(workload => [workload.name, workload]));
  const lost = new Map(lostMachines(state).map(machine => [machine.name, machine]));
  // Units may outlast their workload.
  const unitsOf = new Map(state.workloads.map(({name}) => [name, /** @type {Unit[]} */ ([])]));
  for (const units of [state.unplaced, ...state.machines.map(machine => machine.units)]) {
    for (const unit of units) ensure(unitsOf, unit.workload, () => /** @type {Unit[]} */ ([])).push(unit);
  }
  /** @param {Health} health */
  const share = ({ready, desired}) => ready < desired ? ready / desired : 1;
  const blocked = (!state.quorum?.writable || !!state.quorum.blocked || state.orchestrator.controlTrouble(state)?.[0] === "bad")
    && {brief: "not replaced", text: `Nothing is replaced until the ${state.words.manager}s work again.`};
  return [...unitsOf].map(([name, units]) => examine(state, lost, name, units.sort(worstFirst), stored.get(name)))
    .map(health => blocked && health.ready < health.desired ? {...health, outlook: blocked} : health)
    .sort((a, b) => TONES.indexOf(a.tone) - TONES.indexOf(b.tone) || share(a) - share(b) || byName(a.name, b.name));
}

/**
 * @param {State} state
 * @param {Map<string, Machine>} lost
 * @param {string} name
 * @param {Unit[]} units
 * @param {Workload} [workload]
 * @returns {Health}
 */
function examine(state, lost, name, units, workload) {
  const {group = units[0]?.namespace ?? "", mode = "", update = "", error = ""} = workload ?? {}, {words} = state;
  const kept = units.filter(unit => conditionOf(unit) !== "ending"), ready = kept.filter(unit => conditionOf(unit) === "ready").length;
  // A job is not down while its next unit starts.
  const desired = workload && !mode.endsWith("job") ? workload.desired : kept.filter(unit => conditionOf(unit) !== "waiting" || unit.state === "pending" && unit.error).length;
  const [reason, outlook] = unitTrouble(state, lost, ready < desired ? units : kept, workload ?? {})
    ?? [error || (ready < desired ? `${plural(desired - ready, words.unit)} ${isAre(desired - ready)} not created`
      : Object.hasOwn(UPDATES, update) ? `the ${words.update} ${UPDATES[update]}` : ""), null];
  return {
    name, group, mode, desired, ready, units, reason, outlook,
    label: group && [`${group}/`, `${group}_`].some(prefix => name.startsWith(prefix)) ? name.slice(group.length + 1) : name,
    tone: desired && !ready ? "bad" : reason ? "tight" : desired ? "good" : "none",
  };
}

/**
 * Corrects the outlook of lost units by what the scheduler says about their replacements.
 *
 * @param {Outlook | null} outlook
 * @param {Unit[]} units
 * @returns {Outlook | null}
 */
function withObstacles(outlook, units) {
  const obstacles = units.flatMap(({obstacle}) => obstacle ?? []);
  if (!obstacles.length) return outlook;
  const [{text}] = obstacles;
  if (units.every(({obstacle}) => obstacle?.certain)) return {brief: "no node fits", text: `Waiting does not help, because a replacement will find no node: ${text}.`};
  return {...outlook, brief: "may not fit", text: `${outlook?.text ?? ""} Not all replacements will find a node: ${text}.`};
}

/**
 * Returns the main reason why some of these units are not ready.
 *
 * @param {State} state
 * @param {Map<string, Machine>} lost
 * @param {Unit[]} units
 * @param {Partial<Workload>} workload
 * @returns {[string, Outlook | null] | null}
 */
function unitTrouble({words, orchestrator}, lost, units, workload) {
  const unready = units.filter(unit => conditionOf(unit) !== "ready");
  if (!unready.length) return null;
  /** @type {(some: Unit[], what: string) => string} */
  const are = (some, what) => `${plural(some.length, words.unit)} ${isAre(some.length)} ${what}`;
  const kept = unready.filter(unit => conditionOf(unit) !== "ending"), unplaced = kept.filter(({state, error}) => state === "pending" && error);
  if (unplaced.length) {
    return [are(unplaced, `without a node: ${unplaced[0].obstacle?.text ?? unplaced[0].error}`), {brief: "needs a node", text: "That lasts until a suitable node is available."}];
  }
  const failing = kept.filter(({state, machine}) => state === "failing" && !lost.has(machine));
  if (failing.length) return [are(failing, `failing: ${failing[0].status}`), {brief: "retried", text: `${words.name} keeps trying, with growing pauses.`}];
  // A unit that is ending matters only while it has no replacement.
  const stranded = (kept.length ? kept : unready).filter(({machine}) => lost.has(machine));
  if (stranded.length) {
    const machines = [...new Set(stranded.flatMap(({machine}) => lost.get(machine) ?? []))];
    const next = stranded.reduce((a, b) => b.evicted < a.evicted ? b : a);
    const place = `on ${machines.length === 1 ? "node " : ""}${nodeList(machines)}`;
    const reason = units.length === 1 ? `its only ${words.unit} was ${place}` : are(stranded, `lost, ${place}`);
    return [reason, withObstacles(orchestrator.outlook(next, /** @type {Machine} */ (lost.get(next.machine)), workload), stranded)];
  }
  const same = unready.filter(({state}) => state === unready[0].state), [{state, error, hasDisk}] = same;
  const what = !kept.length ? "still ending" : state === "lost" ? "stopped" : state === "unready" ? "not ready" : "starting";
  const why = what !== "starting" ? "" : error ? `: ${error}` : hasDisk ? ", or waiting for a volume" : "";
  return [are(same, what + why), null];
}
