// The damage to a large cluster in one sentence, and its worst case in another.
/** @import {Health} from "./health.js" */
/** @import {Frame, Machine, State, Summary} from "./types.js" */
import {SECOND, capital, isAre, listText, nodeList, plural} from "../ui/format.js";
import {healthOf, lostMachines} from "./health.js";
import {sentenceOf} from "./sentence.js";

const MAX_NAMED = 3;

/** @param {number} count */
const hasHave = count => count === 1 ? "has" : "have";

/**
 * Names some machines, by their zones where those are complete. Returns the words, and how many things they name.
 *
 * @param {State} state
 * @param {Machine[]} some
 * @returns {[string, number]}
 */
function placesOf({machines}, some) {
  const chosen = new Set(some), partial = new Set(machines.filter(machine => !chosen.has(machine)).map(({zone}) => zone));
  const zones = [...new Set(some.map(({zone}) => zone))].filter(zone => zone && !partial.has(zone));
  const others = some.filter(({zone}) => !zones.includes(zone));
  if (!zones.length) return [others.length > 1 ? capital(plural(others.length, "node")) : `Node ${nodeList(others)}`, others.length];
  const named = zones.length > MAX_NAMED ? plural(zones.length, "zone") : `Zone${zones.length > 1 ? "s" : ""} ${listText(zones)}`;
  return [named + (others.length ? ` and ${plural(others.length, "more node")}` : ""), zones.length + others.length];
}

/**
 * Says what has happened to machines; empty if nothing has.
 *
 * @param {State} state
 */
function causeOf(state) {
  const lost = lostMachines(state), closed = state.machines.filter(({availability}) => availability && availability !== "active");
  // Many clusters keep their managers drained.
  if (!lost.length && closed.every(({manager}) => manager)) return "";
  const [places, count] = placesOf(state, lost.length ? lost : closed);
  if (!lost.length) return `${places} ${isAre(count)} closed to new ${state.words.unit}s`;
  return `${places} ${lost.every(machine => machine.state === "off") ? `${hasHave(count)} no power`
    : `${isAre(count)} ${lost.every(machine => machine.cutOff) ? "cut off" : "not available"}`}`;
}

/**
 * Says what has happened to workloads; empty if each has enough units.
 *
 * @param {State} state
 */
function effectOf(state) {
  const {unit, workload} = state.words, lacking = healthOf(state).filter(({ready, desired}) => ready < desired);
  const down = lacking.filter(({ready}) => !ready).length, short = lacking.length - down;
  return [
    down && `${plural(down, workload)} ${isAre(down)} down`,
    short && `${down ? short : plural(short, workload)} ${hasHave(short)} too few ${unit}s`,
  ].filter(Boolean).join(", and ");
}

/**
 * Says how a workload is, why, and what happens next.
 *
 * @param {Health} health
 * @param {Frame} frame
 */
export function describe({name, ready, desired, tone, reason, outlook}, {words, t}) {
  const seconds = ((outlook?.at ?? 0) - t) / SECOND, wait = seconds < 45 ? "in less than a minute" : `in about ${plural(Math.round(seconds / 60), "minute")}`;
  const count = tone === "bad" ? "is down" : desired ? `has ${ready} of ${plural(desired, words.unit)} ready` : `needs no ${words.unit} now`;
  // A scheduler's message continues with what preemption has tried.
  const cause = reason && `${ready < desired ? ":" : ", and"} ${reason.replace(/\.( .*)?$/s, "")}`;
  return `${name} ${count}${cause}. ${outlook?.text.replace("{when}", wait) ?? ""}`.trim();
}

/**
 * @param {Frame} frame
 * @returns {Summary}
 */
export function damageOf(frame) {
  const usual = sentenceOf(frame), all = healthOf(frame), [worst] = all, {words} = frame;
  if (!frame.quorum) return usual;
  // A colon would blame the machines for a workload that has another problem.
  const related = lostMachines(frame).some(({units}) => units.some(unit => unit.workload === worst?.name));
  const cause = causeOf(frame), effect = effectOf(frame), damage = [cause, effect].filter(Boolean).join(related ? ": " : "; ");
  if (usual.tone === "bad") return {...usual, detail: damage ? `${damage}. ${usual.detail}` : usual.detail};
  if (effect) return {tone: worst.tone, headline: `${damage}.`, detail: describe(worst, frame)};
  if (!all.length) return usual;
  const whole = `Every ${words.workload} has enough ready ${words.unit}s.`, detail = worst.reason ? describe(worst, frame) : whole;
  if (cause) return {tone: "tight", headline: `${cause}.`, detail};
  if (usual.tone !== "good") return {...usual, detail};
  const ready = all.reduce((sum, health) => sum + health.ready, 0), nodes = frame.machines.filter(({status}) => status).length;
  return {tone: worst.reason ? "tight" : "good", headline: whole,
    detail: worst.reason ? detail : `${plural(all.length, words.workload)}, ${plural(ready, words.unit)}, ${plural(nodes, "node")}.`};
}
