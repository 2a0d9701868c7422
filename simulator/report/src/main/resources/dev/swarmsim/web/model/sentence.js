// The state of the cluster in plain words.
/** @import {Orchestrator, Sentence} from "../orchestrators/types.js" */
/** @import {Machine, Quorum, State, Summary} from "./types.js" */
import {programOf} from "../orchestrators/table.js";
import {capital, clockText, isAre, nodeList, plural} from "../ui/format.js";

/** @param {State} state */
const missing = state => state.workloads.filter(({running, desired}) => running < desired);
/** @param {State} state */
const updating = state => state.workloads.filter(({update}) => update === "updating" || update === "rollback-started");
/** @type {(machine: Machine, orchestrator: Orchestrator) => boolean} */
export const unreachable = (machine, orchestrator) => machine.state !== "up" || machine.cutOff
  || machine.processes.some(({name, state}) => programOf(orchestrator, name).reports && state !== "up");
/** @param {State} state */
const unitsOf = state => state.machines.flatMap(({units}) => units);

/**
 * Returns when the orchestrator deletes the next unit of a lost node; Infinity for never.
 *
 * @param {State} state
 */
export const nextEviction = state => state.machines.reduce((before, {units}) => units.reduce((first, {evicted}) => Math.min(first, evicted), before), Infinity);

/**
 * Returns whether there are workloads and visitors to draw, or may be later.
 *
 * @param {State} state
 */
export const hasWorkloads = ({orchestrator, workloads}) => orchestrator.runsWorkloads || workloads.length > 0;

/**
 * Returns the share of all visitors that is served, from 0 to 100; null without a published port.
 *
 * @param {State} state
 */
export function servedPercent({visits}) {
  return visits.length ? Math.floor(visits.reduce((sum, {percent}) => sum + percent, 0) / visits.length) : null;
}

/**
 * Returns a headline with the facts, and a detail with what follows from them.
 *
 * @param {State} state
 * @returns {Summary}
 */
export function sentenceOf(state) {
  const {quorum} = state;
  if (!quorum) return noStore(state);
  /** @type {Sentence} */
  const [tone, headline, detail] = quorum.rival ? twoLeaders(state, quorum) : !quorum.writable ? noQuorum(state, quorum)
    : quorum.blocked ? ["bad", `Nothing can be changed: ${quorum.blocked}.`, hasWorkloads(state) ? "Running containers keep running." : ""]
    : quorum.leader ? withLeader(state, quorum) : noLeader(state, quorum);
  const stale = quorum.stale.map(name => ` ${name} does not know yet that it has lost its quorum.`).join("");
  return {tone, headline, detail: detail + stale};
}

/**
 * Units run only in a cluster that has existed, so they tell a lost store from one that is yet to come.
 *
 * @param {State} state
 * @returns {Summary}
 */
function noStore(state) {
  const {machines, orchestrator, words} = state, lost = unitsOf(state).length > 0;
  const hosts = machines.filter(({units, containers}) => units.length + containers.length > 0);
  const count = hosts.reduce((sum, {units, containers}) => sum + units.length + containers.length, 0);
  const detail = count ? `${plural(count, "container")} ${isAre(count)} running on ${nodeList(hosts)}.` : "";
  return lost ? {tone: "bad", headline: `No ${words.voter} has the ${words.cluster}'s data.`, detail} : {tone: "none", headline: orchestrator.unformed, detail};
}

/**
 * @param {State} state
 * @param {Quorum} quorum
 * @returns {Sentence}
 */
function twoLeaders({words}, {leader, rival, rivalIsOtherGroup, need, voters}) {
  return rivalIsOtherGroup
    ? ["bad", `Two ${words.cluster}s: ${leader} leads the new one, ${rival} the old one.`, "Each accepts changes that the other never sees."]
    : ["bad", `Split brain: ${leader} and ${rival} are both leaders.`, `${need} of ${voters.length} is not a majority, so both sides accept changes.`];
}

/**
 * @param {State} state
 * @param {Quorum} quorum
 * @returns {Sentence}
 */
function noQuorum(state, {up, reach, voters, need}) {
  const count = `${reach.length} of ${plural(voters.length, state.words.voter)}`;
  const cause = up.length > reach.length ? `the largest connected group has ${count}` : `${count} ${isAre(voters.length === 1 ? 1 : reach.length)} up`;
  const detail = servedPercent(state) === 100
    ? "The site stays up, but nothing can be changed."
    : `Nothing can be changed.${hasWorkloads(state) ? " Running containers keep running." : ""}`;
  return ["bad", `No quorum: ${cause}, ${need} ${isAre(need)} needed.`, `${detail} ${state.orchestrator.lossSymptom(state)}`.trim()];
}

/**
 * @param {State} state
 * @param {Quorum} quorum
 * @returns {Sentence}
 */
function noLeader({machines, words}, {reach, up}) {
  const asking = machines.filter(({name, member}) => reach.includes(name) && member?.role.endsWith("candidate"));
  const count = `${plural(reach.length, words.voter)} ${isAre(reach.length)} ${up.length > reach.length ? "connected" : "up"}`;
  const detail = asking.length
    ? `${nodeList(asking)} ${isAre(asking.length)} asking for votes.`
    : "The first one whose timeout runs out starts an election.";
  return ["tight", `${count}, but no leader is elected yet.`, detail];
}

/**
 * A wait of the control plane ends by itself, so it is the headline only if nothing else is wrong.
 *
 * @param {State} state
 * @param {Quorum} quorum
 * @returns {Sentence}
 */
function withLeader(state, quorum) {
  const control = state.orchestrator.controlTrouble(state), usual = working(state, quorum);
  if (!control) return usual;
  return control[0] === "bad" || usual[0] === "good" ? control : [usual[0], usual[1], `${control[1]} ${control[2]}`];
}

/**
 * @param {State} state
 * @param {Quorum} quorum
 * @returns {Sentence}
 */
function working(state, quorum) {
  const {leader, reach, need, voters} = quorum, spare = reach.length - need, {words} = state, eviction = nextEviction(state);
  const margin = spare > 0 ? `The ${words.cluster} can lose ${plural(spare, `more ${words.manager}`)}.` : `Losing a ${words.manager} now would end the quorum.`;
  const rule = need * 2 <= voters.length ? ` The quorum rule is unsafe: ${need} of ${voters.length} is not a majority.` : "";
  const trouble = workloadTrouble(state) || machineTrouble(state, quorum) || routeTrouble(state) || visitorTrouble(state) || toleranceTrouble(state, quorum);
  const leads = `${leader} is ${words.leader}.`;
  const obstacle = unitsOf(state).find(unit => unit.machine && unit.obstacle?.certain)?.obstacle;
  if (trouble && obstacle) return ["tight", trouble, `A replacement will find no node: ${obstacle.text}.`];
  if (trouble && eviction < Infinity) {
    const one = state.machines.filter(({status}) => status === "down").length <= 1;
    return ["tight", trouble, `${words.name} waits for the ${one ? "node" : "nodes"} until ${clockText(eviction, 0)}, and then ${one ? "replaces its" : "begins to replace their"} ${words.unit}s.`];
  }
  const unnoticed = state.machines.filter(machine => !machine.manager && machine.status && machine.status !== "down" && unreachable(machine, state.orchestrator));
  if (trouble && unnoticed.length) return ["tight", trouble, `${nodeList(unnoticed)} ${isAre(unnoticed.length)} silent, but ${words.name} has not noticed that yet.`];
  return trouble ? ["tight", trouble, `${leads} ${margin}${rule}`] : ["good", `Healthy. ${leads}`, margin + rule];
}

/** @param {State} state */
function workloadTrouble(state) {
  const short = missing(state), [changing] = updating(state), waiting = state.unplaced.length;
  const paused = state.workloads.find(({update}) => update.endsWith("paused")), late = state.workloads.find(({update}) => update === "late");
  const {unit, workload, update} = state.words, failing = unitsOf(state).find(one => one.state === "failing");
  if (late) return `The ${update} of ${late.name} has missed its deadline.`;
  if (failing) return failing.workload === changing?.name ? `The ${update} of ${changing.name} is stuck: ${failing.status}.` : `A ${unit} of ${failing.workload} fails: ${failing.status}.`;
  if (changing) return `${changing.name} is being ${changing.update === "updating" ? "updated" : "rolled back"}.`;
  if (short.length > 1) return `${capital(unit)}s are missing in ${short.length} ${workload}s.`;
  if (short.length) return `${capital(unit)}s are missing: ${short[0].name} runs ${short[0].running} of ${short[0].desired}.`;
  if (waiting) return `${plural(waiting, unit)} ${isAre(waiting)} waiting for a node.`;
  return paused ? `The ${update} of ${paused.name} is paused.` : "";
}

/** @param {State} state */
function routeTrouble({routes}) {
  const empty = routes.find(({endpoints}) => !endpoints);
  return empty ? `The service ${empty.name} has no endpoints.` : "";
}

/**
 * Reports requests that fail although the managers see nothing wrong, as behind a firewall.
 *
 * @param {State} state
 */
function visitorTrouble(state) {
  const served = servedPercent(state) ?? 100;
  return served < 100 && state.workloads.every(({running}) => running > 0) ? "Not all visitors are served." : "";
}

/**
 * Reports a repair that is not finished: members were removed, and too few have taken their place.
 *
 * @param {State} state
 * @param {Quorum} quorum
 */
function toleranceTrouble({machines, words}, {voters, need}) {
  return voters.length === need && machines.some(({removed}) => removed) ? `The ${words.cluster} works, but has only ${plural(voters.length, words.voter)}.` : "";
}

/**
 * @param {State} state
 * @param {Quorum} quorum
 */
function machineTrouble({machines: all, orchestrator, words}, {voters, reach}) {
  const machines = all.filter(({removed}) => !removed);
  const away = machines.filter(machine => machine.status && (unreachable(machine, orchestrator) || machine.status === "down")
    || voters.includes(machine.name) && !reach.includes(machine.name));
  const word = away.every(machine => machine.state === "off") ? "down" : "not available";
  const [stopped] = machines.filter(({state}) => state !== "off").flatMap(({name, processes}) => processes.filter(({state}) => state !== "up")
    .map(process => `${programOf(orchestrator, process.name).subject} on ${name} is ${process.state}`));
  const partly = away.every(machine => machine.state === "up" && !machine.cutOff);
  const problem = partly && stopped || away.length > 0 && `${nodeList(away)} ${isAre(away.length)} ${word}`;
  return problem ? `The ${words.cluster} works, but ${problem}.` : "";
}

/**
 * Returns whether the cluster has yet to react to something, usually after a timeout.
 *
 * @param {State} state
 */
export function isSettling(state) {
  const {quorum, machines, orchestrator} = state;
  if (!quorum) return false;
  if (quorum.stale.length) return true;
  if (!quorum.writable) return machines.some(({member}) => member?.running && member.leader);
  return !quorum.leader || orchestrator.controlTrouble(state)?.[0] === "tight" || missing(state).length > 0 || updating(state).length > 0
    || machines.some(machine => machine.status && unreachable(machine, orchestrator) !== (machine.status === "down"));
}
