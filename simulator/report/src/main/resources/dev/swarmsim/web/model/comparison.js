// How long each of two orchestrators needs to recover from the same fault.
/** @import {Span} from "./bands.js" */
/** @import {Recording} from "./recording.js" */
import {ORCHESTRATORS, orchestratorOf, wordsOf} from "../orchestrators/table.js";
import {SECOND} from "../ui/format.js";
import {bandsOf} from "./bands.js";

/** Trouble that starts again within this time counts as the same. */
const PAUSE = 2 * SECOND;

/** @param {number} micros */
function duration(micros) {
  const seconds = Math.round(micros / SECOND);
  if (micros < 10 * SECOND) return `${(micros / SECOND).toFixed(1)} s`;
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/**
 * Returns when the trouble that follows a time ends; that time itself if there is none.
 *
 * @param {Span[]} spans
 * @param {number} start
 */
function troubleEnd(spans, start) {
  return spans.filter(({tone}) => tone === "bad" || tone === "tight")
    .reduce((end, {from, to}) => from <= end + PAUSE && to > end ? to : end, start);
}

/**
 * Returns the sides in the order of the table of orchestrators.
 *
 * @template {{recording: Recording}} Side
 * @param {Side[]} sides
 */
export function inOrder(sides) {
  /** @param {Side} side */
  const rank = ({recording}) => ORCHESTRATORS.indexOf(orchestratorOf(recording));
  return sides.toSorted((a, b) => rank(a) - rank(b));
}

/** @type {(one: Recording, other: Recording) => boolean} */
export const haveOtherOrchestrators = (one, other) => orchestratorOf(one) !== orchestratorOf(other);

/**
 * Returns, for each band that was in trouble after the latest fault that did any harm, how long that has lasted by t.
 *
 * @param {Recording[]} recordings
 * @param {number} t
 * @returns {{label: string, sides: {name: string, text: string, ongoing: boolean}[]}[]}
 */
export function comparisonAt(recordings, t) {
  /** @type {[string, "quorum" | "replicas" | "visitors"][]} */
  const measures = [["No changes", "quorum"], ["Replicas missing", "replicas"], ["Visitors fail", "visitors"]];
  /** @type {(recording: Recording, band: (typeof measures)[number][1]) => Span[]} */
  const spansOf = (recording, band) => bandsOf(recording)[band].filter(({from}) => from <= t);
  /** @param {number} time */
  const beginsTrouble = time => measures.some(([, band]) => recordings.some(recording =>
    spansOf(recording, band).some(({from, tone}) => (tone === "bad" || tone === "tight") && from >= time && from <= time + PAUSE)));
  const start = recordings[0].faults.findLast(fault => fault.t <= t && beginsTrouble(fault.t))?.t;
  if (start === undefined) return [];
  return measures.flatMap(([label, band]) => {
    const ends = recordings.map(recording => troubleEnd(spansOf(recording, band), start));
    const sides = recordings.map((recording, i) => ({
      name: wordsOf(recording).name, text: ends[i] === start ? "not at all" : duration(Math.min(ends[i], t) - start), ongoing: ends[i] > t,
    }));
    return ends.some(end => end > start) ? [{label, sides}] : [];
  });
}
