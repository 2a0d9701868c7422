// The lanes of the quorum, the managers and the workers.
/** @import {Recording} from "../model/recording.js" */
/** @import {Lane, MachineSpan} from "./run.js" */
/** @import {Sheet} from "./sheet.js" */
import {wordsOf} from "../orchestrators/table.js";
import {capital} from "../ui/format.js";
import {crossPath} from "./sheet.js";
import {spanText} from "./view.js";

const MAX_WORKERS = 24;

/** @type {(recording: Recording, state: string) => string} */
export const stateText = (recording, state) => state === "killed" ? wordsOf(recording).killed : state === "off" ? "no power" : state;

/** @param {{reach: number, need: number}} quorum */
export const quorumTone = ({reach, need}) => reach < need ? "bad" : reach === need ? "tight" : "good";

/** @param {Sheet} sheet */
export function drawQuorum(sheet) {
  const {run, view} = sheet, height = 34;
  if (!run.managers.length) return;
  sheet.heading("Quorum");
  const {y} = sheet;
  for (const span of run.quorum.filter(({t, to, voters}) => voters && view.has(t, to))) {
    const tone = quorumTone(span), count = `${span.reach} of ${span.voters}`, filled = height * span.reach / span.voters;
    const remark = {bad: ": no quorum", tight: ": may lose none", good: ""}[tone];
    const title = `${count} ${wordsOf(sheet.run.recording).voter}s are up and connected; needed: ${span.need}`;
    sheet.bar(span, y, height, {look: "lane-empty", pick: `quorum:${span.t}`, title});
    sheet.bar(span, y + height - filled, filled, {look: `lane-level tone-${tone}`});
    sheet.bar(span, y + height - 14, 12, {look: "lane-clear", labels: [count + remark, count, `${span.reach}`]});
    const needed = y + height - height * span.need / span.voters;
    sheet.add("path", {d: `M${view.clippedX(span.t)} ${needed}H${view.clippedX(span.to)}`, class: `lane-need tone-${tone}`});
  }
  sheet.label("connected", y + 13, true);
  sheet.label("writes", y + height + 10, true);
  sheet.ticks(run.commits, y + height + 3, "lane-commits", "entries were committed");
  sheet.y += height + 16;
}

/**
 * Draws the time in which a machine or its Engine was off.
 *
 * @param {Sheet} sheet
 * @param {Lane} machine
 * @param {MachineSpan} span
 * @param {number} y
 */
function drawGap(sheet, machine, span, y) {
  const {view} = sheet, left = view.clippedX(span.t), right = view.clippedX(span.to), words = stateText(sheet.run.recording, span.state);
  sheet.add("path", {d: `M${left} ${y}H${right}`, class: "lane-gap"});
  if (right - left > 90) sheet.text(words, left + 14, y - 3, {class: "lane-inside lane-soft"});
  if (span === machine.spans[0] || !view.has(span.t)) return;
  const title = `${machine.name}: ${words} ${spanText(span)}`;
  sheet.add("path", {d: crossPath(left, y, 5), class: "lane-cross", "data-pick": `node:${machine.name}`}, title);
}

/**
 * @param {Sheet} sheet
 * @param {Lane} machine
 * @param {number} middle
 * @param {number} tallest the height of a leader's or candidate's bar
 */
function drawMachine(sheet, machine, middle, tallest) {
  const {name} = machine;
  sheet.label(name, middle + 4);
  for (const span of machine.spans.filter(({t, to}) => to > t && sheet.view.has(t, to))) {
    const {state, role, term} = span;
    if (state === "off" || state === "killed") {
      drawGap(sheet, machine, span, middle);
      continue;
    }
    const height = !role ? 8 : role === "follower" ? 16 : tallest, y = middle - height / 2;
    sheet.bar(span, y, height, role ? {
      look: `lane-${role}`,
      pick: `member:${name}@${span.t}`,
      title: `${name}: ${role} in term ${term}, ${spanText(span)}`,
      labels: [`${role === "follower" ? "" : `${role}, `}term ${term}`, `term ${term}`, `t${term}`],
    } : {look: "lane-up", pick: `node:${name}`, title: `${name} is ${state} ${spanText(span)}`});
    if (state === "paused") sheet.bar(span, y, height, {look: "lane-paused"});
  }
}

/**
 * @param {Sheet} sheet
 * @param {boolean} roomy whether to leave room for messages between the lanes
 */
export function drawManagers(sheet, roomy) {
  const {managers} = sheet.run, height = roomy ? 22 : 26;
  if (!managers.length) return;
  sheet.heading(`${capital(wordsOf(sheet.run.recording).manager)}s`);
  for (const machine of managers) {
    sheet.middles.set(machine.name, sheet.y + height / 2);
    drawMachine(sheet, machine, sheet.y + height / 2, height);
    sheet.y += roomy ? Math.max(44, 190 / Math.max(3, managers.length)) : 32;
  }
}

/**
 * Of many workers, draws those to which something happened.
 *
 * @param {Sheet} sheet
 */
export function drawWorkers(sheet) {
  const {workers} = sheet.run, many = workers.length > MAX_WORKERS;
  if (!workers.length) return;
  sheet.heading(`${capital(wordsOf(sheet.run.recording).worker)}s`);
  if (many) sheet.fold("workers", workers.length);
  const troubled = workers.filter(({spans}) => spans.slice(1).some(({state}) => state !== "up"));
  const shown = many && !sheet.unfolded.has("workers") ? troubled.slice(0, MAX_WORKERS) : workers;
  shown.forEach((machine, row) => drawMachine(sheet, machine, sheet.y + 9 + row * 19, 8));
  if (!shown.length) sheet.label("all up", sheet.y + 12, true);
  sheet.y += 19 * Math.max(1, shown.length) + 4;
}
