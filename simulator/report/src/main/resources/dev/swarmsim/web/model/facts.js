// Words for single machines, links, units and commands.
/** @import {Orchestrator} from "../orchestrators/types.js" */
/** @import {Command, Machine, Picked, Process, State, Tone} from "./types.js" */
import {CLIENTS, programOf} from "../orchestrators/table.js";
import {clockText, nodeList, plural} from "../ui/format.js";
import {INTERRUPTED} from "../ui/transcript.js";

export const UNIT_STATES = {
  running: "running",
  starting: "starting",
  pending: "waiting for a node",
  lost: "listed as running, but its container is gone",
  obsolete: "still running, but no longer desired",
  unready: "running, but not ready, so services send it nothing",
  failing: "failing, and tried again after a pause",
  terminating: "deleted, and listed until its node confirms that",
};

const RESOURCES = [{label: "CPU", unit: "CPUs", scale: 1000}, {label: "Mem", unit: "GiB of memory", scale: 2 ** 30}];

/** @type {[RegExp, string][]} */
const FAILURES = [
  ...CLIENTS.flatMap(({failures}) => failures),
  [/lost leader|deadline exceeded|DeadlineExceeded/i, "not confirmed"],
  [/allotted timeout|Client.Timeout/, "no answer"],
  [/timed out waiting|progress deadline/, "gave up"],
  [/timed out/i, "not confirmed"],
  [/Cannot connect|Unable to connect|was refused/, "no connection"],
];

/**
 * Returns a machine's state in a word or two.
 *
 * @param {Machine} machine
 * @param {Orchestrator} orchestrator
 */
export function machineState(machine, {words, workerState}) {
  const {state, manager, member, removed} = machine;
  if (removed) return "removed";
  if (state !== "up") return {off: "no power", killed: words.killed, paused: "paused"}[state];
  if (!manager) return workerState(machine);
  return !member?.running ? words.noMember : member.stale ? "stale leader" : member.separate ? "other cluster" : member.role;
}

/**
 * @param {Process} process
 * @param {Orchestrator} orchestrator
 */
export function processState({name, state, leads}, orchestrator) {
  if (state !== "up") return state === "down" ? "not running" : state;
  if (programOf(orchestrator, name).elected) return leads ? "holds the lease, and does the work" : "stands by until the lease is free";
  return leads ? "leader" : "running";
}

/**
 * Returns how a command stands at t.
 *
 * @param {Command} command
 * @param {number} t
 * @returns {{tone: Tone, text: string}}
 */
export function outcomeOf({end, exit, output, committed}, t) {
  const interrupted = end <= t && exit === INTERRUPTED, failed = end <= t && exit !== 0 && !interrupted;
  if (committed <= t) return failed ? {tone: "tight", text: "committed, then failed"} : {tone: "good", text: "committed"};
  if (interrupted) return {tone: "none", text: "interrupted"};
  if (failed) return {tone: "bad", text: FAILURES.find(([pattern]) => pattern.test(output))?.[1] ?? "failed"};
  return end <= t ? {tone: "good", text: "answered"} : {tone: "tight", text: "waiting"};
}

/**
 * Returns what the units of some machines request of their CPUs and memory.
 *
 * @param {Machine[]} machines
 */
export function requestsOf(...machines) {
  return RESOURCES.flatMap(({label, unit, scale}, i) => {
    const total = machines.reduce((sum, {capacity}) => sum + capacity[i], 0);
    const used = machines.flatMap(({units}) => units).reduce((sum, {requests}) => sum + requests[i], 0);
    const [part, whole] = [used, total].map(amount => Number((amount / scale).toFixed(2)));
    return total ? [{label, percent: Math.round(used / total * 100), text: `${part} of ${whole} ${unit} requested`}] : [];
  });
}

/**
 * Returns the lines that describe what a user has clicked.
 *
 * @param {State} state
 * @param {Picked} picked
 */
export function factsOf({machines, quorum, orchestrator, words}, picked) {
  /** @param {string} name */
  const named = name => /** @type {Machine} */ (machines.find(machine => machine.name === name));
  if (picked.kind === "task") {
    const {state, image, machine, status, error, evicted} = picked;
    return [
      picked.standalone ? "a standalone container, which belongs to no " + words.workload : UNIT_STATES[state], [image, machine].filter(Boolean).join(" on "), status && `STATUS: ${status}`, error === status ? "" : error,
      evicted < Infinity ? `It tolerates its lost node until ${clockText(evicted, 0)}.` : "",
    ].filter(Boolean);
  }
  if (picked.kind === "process") {
    const process = /** @type {Process} */ (named(picked.machine).processes.find(({name}) => name === picked.name));
    return [processState(process, orchestrator), programOf(orchestrator, picked.name).job ?? ""].filter(Boolean);
  }
  if (picked.kind === "zone") {
    const own = machines.filter(({zone}) => zone === picked.name), managers = own.filter(({manager}) => manager).length;
    return [plural(own.length, "node") + (managers ? `, including ${plural(managers, words.manager)}` : ""), ...requestsOf(...own).map(({text}) => text)];
  }
  if (picked.kind === "link") {
    const ends = [named(picked.from), named(picked.to)];
    return [ends, ends.toReversed()].map(([from, to]) => `${from.name} → ${to.name}: ${linkState(from, to)}`);
  }
  const machine = named(picked.name), {member, status, availability} = machine;
  return [
    (member?.running ? words.role : "") + machineState(machine, orchestrator) + (member ? ` in term ${member.term}${member.vote && ", voted for " + member.vote}` : ""),
    member ? `log: ${member.last} entries, ${member.commit} committed` : "",
    status && `${quorum?.leader ? words.reports : "last known"}: ${status === "down" ? words.down : status}, ${availability}`,
    ...requestsOf(machine).filter(({percent}) => percent).map(({text}) => text),
  ].filter(Boolean);
}

/**
 * Returns the state of a link in one direction.
 *
 * @param {Machine} from
 * @param {Machine} to
 */
export function linkState(from, to) {
  return from.cut.includes(to.name) ? "cut" : from.slow.includes(to.name) ? "slow" : "open";
}

/**
 * Says in two sentences why a manager has its role.
 *
 * @param {State} state
 * @param {Machine} machine
 */
export function whyRole({machines, quorum, orchestrator, words}, machine) {
  const {name, member} = machine;
  if (machine.removed) return [`${name} was removed from the ${words.voter}s.`, "It has no vote, and the quorum does not count it."];
  if (!member?.running || !quorum) {
    return [`${name} cannot vote: ${machineState(machine, orchestrator)}.`, `It counts towards the number of ${words.voter}s until it is ${words.leaves}.`];
  }
  if (member.separate) return [`${name} leads a separate cluster, with other data.`, "Its vote does not count for the cluster that is shown."];
  const needed = `${member.need} of ${quorum.voters.length} ${words.voter}s`;
  if (member.stale) {
    return [`${name} no longer reaches ${needed}, so it can commit nothing.`, "It steps down when it has had no replies for an election timeout."];
  }
  if (member.role === "leader") {
    const voters = machines.filter(other => other.member?.term === member.term && other.member.vote === name);
    return [
      `${name} won the election for term ${member.term}, with the ${voters.length > 1 ? "votes" : "vote"} of ${nodeList(voters)}.`
        + (member.term === 2 ? " That was the first one: a new cluster starts in term 1, without a leader." : ""),
      `It stays leader while ${needed}, itself included, receive its heartbeats and reply.`,
    ];
  }
  const chance = quorum.reach.includes(name) && quorum.writable ? `A candidate needs ${needed}.` : `It cannot win: it does not reach ${needed}.`;
  if (member.role !== "follower") return [`${name} had no heartbeat until its election timeout ran out, and asks for votes.`, chance];
  return member.leader
    ? [`${name} follows ${member.leader}, the leader of term ${member.term}.`, "Each heartbeat resets its timeout. If that runs out, it starts an election."]
    : [`${name} knows no leader, and starts an election when its timeout runs out.`, chance];
}
