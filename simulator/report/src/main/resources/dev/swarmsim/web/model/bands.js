// The bands of the timeline: when there was a leader, when replicas were missing, and when visitors failed.
/** @import {Recording} from "./recording.js" */
/** @import {Quorum, Tone} from "./types.js" */
/** @import {Words} from "../orchestrators/types.js" */
import {wordsOf} from "../orchestrators/table.js";

/** @typedef {{from: number, to: number, tone: Tone, text: string}} Span */

/** @type {WeakMap<Recording, Bands>} */
const all = new WeakMap();

/**
 * Returns the spans of each band. Reads only the changes that are new since the last call.
 *
 * @param {Recording} recording
 */
export function bandsOf(recording) {
  const bands = all.get(recording) ?? new Bands();
  all.set(recording, bands);
  bands.read(recording);
  return bands;
}

/**
 * @param {Span[]} spans
 * @param {number} t
 * @param {[Tone, string]} look
 */
function extend(spans, t, [tone, text]) {
  if (spans.at(-1)?.from === t) spans.pop();
  const last = spans.at(-1), same = last?.tone === tone && last.text === text;
  if (last) last.to = same ? Infinity : t;
  if (!same) spans.push({from: t, to: Infinity, tone, text});
}

/**
 * @param {Quorum | null} quorum
 * @param {Words} words
 * @returns {[Tone, string]}
 */
function quorumLook(quorum, words) {
  if (!quorum) return ["none", words.unformed];
  if (quorum.rival) return ["bad", "two leaders"];
  if (!quorum.writable) return ["bad", "no quorum"];
  if (quorum.blocked) return ["bad", "writes fail"];
  return quorum.leader ? ["good", `${quorum.leader} leads`] : ["tight", "no leader"];
}

/**
 * @param {Set<string>} set
 * @param {string} key
 * @param {boolean} included
 */
function include(set, key, included) {
  if (included) set.add(key); else set.delete(key);
}

class Bands {
  /** @type {Span[]} */
  quorum = [];
  /** @type {Span[]} */
  replicas = [];
  /** @type {Span[]} */
  visitors = [];

  #read = 0;
  #desired = new Set();
  #short = new Set();
  /** @type {Map<string, number>} */
  #percents = new Map();

  /** @param {Recording} recording */
  read(recording) {
    const {changes} = recording;
    for (; this.#read < changes.length; this.#read++) {
      const {t, kind, key, value} = changes[this.#read];
      if (kind === "quorum") extend(this.quorum, t, quorumLook(value, wordsOf(recording)));
      if (kind === "workload") extend(this.replicas, t, this.#replicasLook(key, value ?? [0, 0, 0]));
      if (kind === "visits") extend(this.visitors, t, this.#visitorsLook(key, value?.percent));
    }
  }

  /**
   * @param {string} workload
   * @param {number[]} counts
   * @returns {[Tone, string]}
   */
  #replicasLook(workload, [desired, , running]) {
    include(this.#desired, workload, desired > 0);
    include(this.#short, workload, running < desired);
    return this.#short.size ? ["tight", "some missing"] : this.#desired.size ? ["good", "all running"] : ["none", ""];
  }

  /**
   * @param {string} port
   * @param {number | undefined} percent
   * @returns {[Tone, string]}
   */
  #visitorsLook(port, percent) {
    // A port counts from when it first serves everybody: before that, its service is still starting.
    if (percent === undefined) this.#percents.delete(port);
    else if (percent === 100 || this.#percents.has(port)) this.#percents.set(port, percent);
    const percents = [...this.#percents.values()];
    if (!percents.length) return ["none", ""];
    if (percents.every(one => one === 100)) return ["good", "all served"];
    return percents.some(one => one > 0) ? ["tight", "some fail"] : ["bad", "all fail"];
  }
}
