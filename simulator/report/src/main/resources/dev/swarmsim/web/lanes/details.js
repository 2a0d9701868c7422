// What is known about the thing that is picked in the lanes. A pick is "kind:key".
/** @import {Cause} from "./causes.js" */
/** @import {Election, Run} from "./run.js" */
import {wordsOf} from "../orchestrators/table.js";
import {outputView} from "../ui/transcript.js";
import {html} from "../ui/dom.js";
import {capital, clockText, plural} from "../ui/format.js";
import {roleChangeText} from "./causes.js";
import {chanceText, fateText} from "./event-lanes.js";
import {stateText} from "./machine-lanes.js";
import {messageText} from "./messages.js";
import {lastAt} from "./run.js";
import {durationText, spanText} from "./view.js";

/** @typedef {[t: number, what: string, why?: string]} Step */
/** @typedef {(run: Run, key: string, cursor: number) => any[] | undefined} Describe */

/** @param {string} words */
const title = words => html("h3", {}, words);
/** @param {string} words */
const line = words => html("p", {}, words);
/** @param {string} words */
const remark = words => html("p", {class: "lane-soft"}, words);

/** @param {Step} step */
const timed = ([t, what, why]) => [html("time", {}, clockText(t)), html("span", {}, what, why && html("em", {}, why))];
/** @param {Step[] | null} steps */
const history = steps => steps && html("ol", {}, steps.map(step => html("li", {}, timed(step))));

/**
 * @param {Election} election
 * @returns {Step[]}
 */
function electionSteps({t, candidate, term, preVote, cause, need, votes, silent, outcome}) {
  /** @type {Step[]} */
  const steps = [[t, `${candidate} ${preVote ? "asks whether it could win" : "starts an election for"} term ${term}`, cause]];
  for (const voter of silent) steps.push([t, `${voter} does not reply`]);
  for (const [at, voter, granted, reason] of votes) steps.push([at, `${voter} votes ${granted ? "yes" : "no"}`, reason]);
  if (outcome) steps.push([outcome[0], outcome[1] ? `won; it needed ${plural(need, "vote")}` : "lost", outcome[2]]);
  return steps;
}

/** @type {Describe} */
function node(run, name, cursor) {
  const {recording} = run, span = lastAt(run.machines.get(name)?.spans ?? [], cursor);
  const labels = Object.entries(recording.value("labels", name, Infinity) ?? {}).map(pair => pair.join("="));
  const [commit, last] = recording.value("log", name, cursor) ?? [0, 0], leader = recording.value("raft", name, cursor)?.leader;
  const follows = leader && leader !== name ? `, follows ${leader}` : "";
  const election = run.elections.findLast(({candidate, t}) => candidate === name && t <= cursor);
  return span && [
    title(name),
    remark([`at ${clockText(cursor)}: ${stateText(run.recording, span.state)}`, ...labels].join("; ")),
    span.role && line(`${span.role} in term ${span.term}${follows}; its log ends at entry ${last}, committed up to ${commit}`),
    election && html("h4", {}, "Its last election"),
    election && history(electionSteps(election)),
  ];
}

/** @type {Record<string, Describe>} */
const KINDS = {
  node,
  member(run, key, cursor) {
    const [name, t] = key.split("@"), machine = run.machines.get(name);
    const change = machine && roleChangeText(machine, Number(t));
    const [heading, ...rest] = node(run, name, cursor) ?? [];
    return [change ? title(change) : heading, ...rest];
  },
  quorum(run, key) {
    const quorum = run.recording.value("quorum", "", Number(key)), span = lastAt(run.quorum, Number(key));
    return quorum && span && [
      title(quorum.writable ? "Quorum" : "No quorum"),
      remark(spanText(span)),
      line(`Up and connected: ${quorum.reach.join(", ") || "none"}. Needed: ${quorum.need} of ${quorum.voters.join(", ")}.`),
      ...quorum.blocked ? [line(`Writes fail: ${quorum.blocked}.`)] : [],
    ];
  },
  fault(run, key) {
    const fault = run.faults.get(key);
    return fault && [
      title(fault.text),
      remark(`${fault.id}, ${fault.lasts ? spanText(fault) : `at ${clockText(fault.t)}`}`),
      fault.nodes.length > 0 && line(`Targets: ${fault.nodes.join(", ")}`),
      ...fault.effects.map(line),
    ];
  },
  command(run, key) {
    const call = run.calls.find(each => each.key === key);
    return call && [
      html("h3", {}, html("code", {}, call.line)),
      remark(`on ${call.node} at ${clockText(call.t)}; ${fateText(call)}`),
      call.output && outputView(call.output),
    ];
  },
  operation(run, key) {
    const operation = run.operations[Number(key)];
    if (!operation) return;
    const {client, what, request, outcome, answer, attempts} = operation;
    const doubt = outcome === "unknown" ? ": it may have taken effect, or may still" : "";
    return [
      title(what),
      remark(`client ${client}, ${spanText(operation)}; ${plural(attempts, "request")}${operation.node && `, the last to ${operation.node}`}`),
      request && line(`Request: ${request}`),
      line(`${outcome}${doubt}${answer && `: ${answer}`}`),
    ];
  },
  task(run, id, cursor) {
    const task = run.tasks.get(id);
    if (!task) return;
    const place = (lastAt(task.spans, cursor) ?? task.spans[0]).node;
    return [
      title(`${capital(wordsOf(run.recording).unit)} ${task.name}`),
      remark(`id ${id.slice(0, 12)}, ${task.image}${place && `, on ${place}`}`),
      history(run.recording.value("history", `task:${id}`, Infinity)),
    ];
  },
  service: (run, name) => [title(`${capital(wordsOf(run.recording).workload)} ${name}`), history(run.recording.value("history", `service:${name}`, Infinity))],
  message(run, key) {
    const message = run.messages.find(`message:${key}`);
    return message && [
      title(`Message: ${message.kind.toLowerCase().replaceAll("_", " ")}`),
      remark(`sent at ${clockText(message.t)} in term ${message.term}`),
      line(messageText(message)),
    ];
  },
  failure: ({failure}) => failure && [title(failure.text.split("\n")[0]), remark(`at ${clockText(failure.t)}`)],
  chance({chances, failure}, key) {
    const point = chances?.points[Number(key)];
    if (!chances || !point || !failure) return;
    const {avoidable, inevitable} = chances, lead = durationText(Math.max(0, failure.t - inevitable));
    const before = avoidable !== undefined ? `It was avoidable until ${clockText(avoidable)}.`
      : inevitable > 0 ? "Whether it was ever avoidable is not known." : "It does not depend on the seed.";
    return [
      title("How likely the failure was"),
      line(chanceText(point)),
      remark(`${before} It was inevitable from ${clockText(inevitable)}, ${lead} before it was detected.`),
    ];
  },
};

/**
 * Returns the subject of GET /reasons that has the reasons for a pick; empty if it needs none.
 *
 * @param {string} picked
 */
export function reasonsFor(picked) {
  if (/^(task|service):/.test(picked)) return picked;
  return /^(node|member|message):/.test(picked) ? "elections" : "";
}

/**
 * Describes a pick; empty if the recording has no such thing.
 * Each cause is a button with `data-t`, and with `data-pick` if it can be picked itself.
 *
 * @param {Run} run
 * @param {string} picked
 * @param {number} cursor
 * @param {Cause[][]} chains
 */
export function detailsOf(run, picked, cursor, chains) {
  const [, kind = "", key = ""] = picked.match(/^(\w+):(.*)$/) ?? [];
  const facts = Object.hasOwn(KINDS, kind) && KINDS[kind](run, key, cursor) || [];
  if (!chains.length) return facts;
  const {detailsFrom} = run.recording;
  return [
    ...facts,
    html("h4", {}, "What led to this ", html("button", {"data-action": "causes", title: "Zoom to all of it (c)"}, "Show")),
    chains.flat().some(({t}) => t < detailsFrom) && remark(`Only votes are kept before ${clockText(detailsFrom)}.`),
    ...chains.map(chain => html("ol", {class: "lane-causes"}, chain.map(({t, text, why, pick}) =>
      html("li", {}, html("button", {"data-t": t, "data-pick": pick}, timed([t, text, why])))))),
  ];
}
