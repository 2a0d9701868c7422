// What a player says about two orchestrators: the figures under them, and the title of one that is behind.
/** @import {Figures} from "../model/comparison.js" */
/** @import {Recording} from "../model/recording.js" */
/** @typedef {{recording: Recording, state?: {figures?: Figures, missed?: string[], beside?: string}}} Other */
import {comparisonAt, inOrder} from "../model/comparison.js";
import {wordsOf} from "../orchestrators/table.js";
import {SECOND, clockText} from "../ui/format.js";
import {FigureTable} from "./figures.js";

/** A side that is less behind is shown as if it were not. */
const TOLERATED = 2 * SECOND;

/**
 * Returns what follows the name of a side whose recording ends before the time in view.
 *
 * @param {Recording} recording
 * @param {number} t
 * @param {{beside?: boolean, state?: object}} other only a live side has a state
 */
export function lagText(recording, t, other) {
  if (recording.end >= t - TOLERATED) return "";
  const end = clockText(recording.end, 0);
  return other.beside ? `, catching up: ${end} of ${clockText(t, 0)}` : other.state ? `, only at ${end}` : `, whose run ended at ${end}`;
}

export class SplitFigures {
  #table = new FigureTable();
  element = this.#table.element;

  /**
   * The figures of each twin from when it last had the swarm's time.
   *
   * @type {WeakMap<Other, {figures: Figures, t: number}>}
   */
  #latest = new WeakMap();

  /**
   * @param {Recording} recording
   * @param {Other | null} other null unless it is another orchestrator
   * @param {number} t the time in view
   */
  draw(recording, other, t) {
    this.element.toggleAttribute("hidden", !other);
    if (!other) return;
    const {figures, missed, beside} = other.state ?? {}, {end} = other.recording;
    if (missed?.length) return this.#table.draw(null, "", `No figures to compare: ${missed[0]}`);
    if (beside !== "twin") {
      const until = Math.min(t, end);
      return this.#table.draw(comparisonAt(inOrder([{recording}, other]).map(side => side.recording), until), "Since the last fault");
    }
    if (figures) this.#latest.set(other, {figures, t: end});
    const known = this.#latest.get(other), title = known ? `Until ${clockText(known.t, 0)}` : "";
    if (known && (figures || end >= recording.end - TOLERATED)) return this.#table.draw(known.figures, title);
    const text = `${wordsOf(other.recording).name} is catching up: ${clockText(end, 0)} of ${clockText(recording.end, 0)}. The figures follow when both have the same time.`;
    this.#table.draw(known?.figures ?? null, title, text, Math.min(1, end / Math.max(1, recording.end)));
  }
}
