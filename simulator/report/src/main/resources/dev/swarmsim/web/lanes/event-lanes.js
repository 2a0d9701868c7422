// The axis, and the lanes of faults, of the failure's probability, of commands and of clients.
/** @import {Call, Fault} from "./run.js" */
/** @import {Sheet} from "./sheet.js" */
import {ensure} from "../model/recording.js";
import {splitCommand} from "../orchestrators/table.js";
import {SECOND, clockText} from "../ui/format.js";
import {CHARACTER_WIDTH, packRows} from "./sheet.js";
import {durationText} from "./view.js";

export const AXIS_HEIGHT = 34;
const TICK_PIXELS = 100;
const TICK_STEPS = [
  ...[1, 10, 100, 1e3, 1e4, 1e5].flatMap(power => [power, 2 * power, 5 * power]),
  ...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 6 * 3600, 24 * 3600].map(seconds => seconds * SECOND),
];
const MAX_LABELLED_ROWS = 12;
const MAX_COMMAND_PIXELS = 200;

/** @type {Record<string, string>} */
const OUTCOME_TONES = {ok: "good", fail: "bad", unknown: "tight"};

/** @param {Sheet} sheet */
export function drawAxis(sheet) {
  const {view} = sheet, least = view.perPixel * TICK_PIXELS;
  const step = TICK_STEPS.find(candidate => candidate >= least) ?? least;
  for (let t = Math.ceil(view.from / step) * step; t <= view.to; t += step) {
    sheet.add("line", {x1: view.x(t), x2: view.x(t), y1: AXIS_HEIGHT, y2: "100%", class: "lane-grid"});
    sheet.text(clockText(t, step >= SECOND ? 0 : step >= 1000 ? 3 : 6), view.x(t), 30, {class: "lane-time"});
  }
  for (const {t, to} of [...sheet.run.faults.values()].filter(fault => fault.lasts && view.has(fault.t, fault.to))) {
    const x = view.clippedX(t);
    sheet.add("rect", {x, y: AXIS_HEIGHT, width: view.clippedX(to) - x, height: "100%", class: "lane-shadow"});
  }
  sheet.y = AXIS_HEIGHT + 2;
}

/**
 * Places a fault's text inside its bar, or else after it, or near the right edge before it.
 *
 * @param {Sheet} sheet
 * @param {Fault} fault
 */
function placeFault({view}, fault) {
  const left = view.clippedX(fault.t), right = view.clippedX(fault.to), width = fault.text.length * CHARACTER_WIDTH + 16;
  if (right - left > width) return {fault, left, from: left, to: right, textX: left + 5};
  return right + width > view.width && left - width > view.left
    ? {fault, left, from: left - width, to: right + 6, textX: left - width + 6}
    : {fault, left, from: left - 6, to: right + width, textX: right + 9};
}

/** @param {Sheet} sheet */
export function drawFaults(sheet) {
  const {run, view} = sheet;
  if (!run.faults.size) return;
  sheet.heading("Faults");
  const placed = [...run.faults.values()].filter(({t, to}) => view.has(t, to)).map(fault => placeFault(sheet, fault));
  const {rows, count} = packRows(placed.map(({from, to}) => [from, to]));
  placed.forEach(({fault, left, textX}, index) => {
    const y = sheet.y + rows[index] * 22, pick = `fault:${fault.key}`, title = [fault.text, ...fault.effects].join("\n");
    if (fault.lasts) sheet.bar(fault, y, 18, {look: "lane-fault", pick, title});
    else sheet.add("path", {d: `M${left} ${y + 3}l5 6l-5 6l-5 -6z`, class: "lane-instant", "data-pick": pick}, title);
    sheet.text(fault.text, textX, y + 13, {"data-pick": pick});
  });
  sheet.y += Math.max(1, count) * 22 + 2;
}

/** @param {[number, number, number]} point */
export const chanceText = ([t, failed, runs]) => `Reseeded at ${clockText(t)}: the same failure in ${failed} of ${runs} runs.`;

/**
 * Draws the share of runs that still fail when they are reseeded at each time.
 *
 * @param {Sheet} sheet
 */
export function drawChances(sheet) {
  const {run: {chances, failure}, view} = sheet, height = 40;
  if (!chances?.points.length || !failure) return;
  sheet.heading("Failure comes");
  const {points, inevitable} = chances, bottom = sheet.y + height;
  const levels = points.map(([, failed, runs]) => bottom - height * failed / runs);
  const steps = points.map(([t], i) => `V${levels[i]}H${view.clippedX(points[i + 1]?.[0] ?? Math.max(t, failure.t))}`);
  sheet.label("always", sheet.y + 9, true);
  sheet.label("never", bottom, true);
  sheet.add("path", {d: `M${view.clippedX(points[0][0])} ${bottom}${steps.join("")}V${bottom}`, class: "lane-chances"});
  points.forEach((point, i) => view.has(point[0]) && sheet.add("circle",
    {cx: view.x(point[0]), cy: levels[i], r: 3.5, class: "lane-instant", "data-pick": `chance:${i}`}, chanceText(point)));
  if (view.has(inevitable)) {
    const x = view.x(inevitable);
    sheet.add("path", {d: `M${x} ${sheet.y - 4}v${height + 8}`, class: "lane-cross"});
    sheet.text("inevitable from here on", x < view.width - 160 ? x + 6 : x - 150, bottom - 5);
  }
  sheet.y += height + 10;
}

/** @param {Call} call */
export const fateText = ({t, to, fate}) => to === Infinity ? "has not ended" : `${fate} after ${durationText(to - t)}`;

/**
 * Draws docker commands and requests; if they are too many, without their texts.
 *
 * @param {Sheet} sheet
 */
export function drawCalls(sheet) {
  const {run, view} = sheet;
  if (!run.calls.length) return;
  sheet.heading("Commands");
  const placed = run.calls.filter(({t, to}) => view.has(t, to)).map(call => {
    const words = `${call.node}$ ${splitCommand(call.line).rest}`, left = view.clippedX(call.t);
    return {call, words, left, right: Math.max(left + 3, view.clippedX(call.to))};
  });
  const labelled = packRows(placed.map(({words, left, right}) =>
    [left, right + 12 + Math.min(MAX_COMMAND_PIXELS, words.length * CHARACTER_WIDTH)]));
  const crowded = labelled.count > MAX_LABELLED_ROWS, drawn = new Set();
  const {rows, count} = crowded ? packRows(placed.map(({call}) => [call.t, call.to])) : labelled;
  placed.forEach(({call, words, left, right}, index) => {
    const y = sheet.y + rows[index] * 19, pick = `command:${call.key}`;
    const tone = call.to === Infinity ? "tight" : call.good ? "good" : "bad", spot = `${y} ${tone} ${Math.round(right)}`;
    if (drawn.has(spot) && pick !== sheet.picked) return;
    drawn.add(spot);
    const inside = right - left > 120, x = inside ? left + 5 : right + 4;
    sheet.add("rect", {x: left, y, width: right - left, height: 15, "data-pick": pick,
      class: `lane-bar tone-${tone} ${inside ? "lane-outlined" : "lane-solid"}`}, `${call.node}$ ${call.line}\n${fateText(call)}`);
    const pixels = inside ? right - x : crowded ? 0 : Math.min(MAX_COMMAND_PIXELS, view.width - x);
    const room = Math.floor(pixels / 6.7), shown = words.length > room ? `${words.slice(0, room - 1)}…` : words;
    if (room > 4) sheet.text(shown, x, y + 11.5, {class: "lane-code", "data-pick": pick});
  });
  sheet.y += Math.max(1, count) * 19 + 4;
}

/** @param {Sheet} sheet */
export function drawClients(sheet) {
  const {run, view} = sheet;
  if (!run.operations.length) return;
  sheet.heading("Clients");
  /** @type {Map<number, typeof run.operations>} */
  const clients = new Map();
  for (const operation of run.operations) ensure(clients, operation.client, () => []).push(operation);
  for (const [client, operations] of [...clients].sort(([a], [b]) => a - b)) {
    sheet.label(`client ${client}`, sheet.y + 11, true);
    let last = {right: -1, outcome: ""};
    for (const operation of operations.filter(({t, to}) => view.has(t, to))) {
      const {t, to, what, node, outcome} = operation, right = view.x(to), pick = `operation:${operation.key}`;
      if (right < last.right + 1.2 && outcome === last.outcome && pick !== sheet.picked) continue;
      last = {right, outcome};
      const title = `client ${client}: ${what}${node && ` at ${node}`}, ${outcome} after ${durationText(to - t)}`;
      const look = `lane-outlined tone-${OUTCOME_TONES[outcome]}${outcome === "unknown" ? " lane-late" : ""}`;
      sheet.bar(operation, sheet.y + 1, 14, {look, pick, title, labels: [what]});
    }
    sheet.y += 18;
  }
  sheet.y += 4;
}
