// The parts of a task that are drawn both beside a running cluster and before the simulator has loaded.
import {rich} from "../course/review.js";
import {html, spoken} from "../ui/dom.js";
import {clockText, listText} from "../ui/format.js";
import {glyph} from "../ui/icons.js";

/** @typedef {{text: string, state: keyof typeof LOOKS, values: string, why?: string, always?: boolean, at?: number}} Goal */

const LOOKS = /** @type {const} */ ({
  met: ["good", "check", "met"], open: ["none", "wait", "not met yet"], lost: ["bad", "cross", "failed"],
  untested: ["tight", "wait", "not tested"], unknown: ["none", "wait", "not known yet"]});

/**
 * Returns the title and the description, and for an exercise its rules.
 *
 * @param {{name: string, title?: string, about: string, faults?: string[], gone?: string[]}} task
 */
export function taskHead({name, title, about, faults = [], gone = []}) {
  return [title && html("small", {}, "Exercise"), html("h2", {}, title ?? name), html("p", {}, rich(about)),
    title && html("p", {class: "task-note"}, "Type the commands of a real cluster into the terminal.",
      faults.length > 0 && ` You may also use ${faults.length > 1 ? "the faults" : "the fault"} ${listText(faults)}.`,
      gone.length > 0 && ` ${listText(gone)} cannot come back.`)];
}

/**
 * @param {Goal} goal
 * @param {boolean} ofExercise
 */
export function goalView({text, state, values, why, always, at}, ofExercise) {
  const [tone, icon, word] = LOOKS[state], facts = values.replace(/^.*?: /, "");
  // The author of an exercise has said it in words, so the facts would only repeat that as code.
  const shown = ofExercise || state === "met" ? why ?? "" : state === "untested" ? `Not tested: ${values}` : facts;
  const note = state === "lost" ? `Failed at ${clockText(at ?? 0)}. ${shown}` : state === "met" && always ? "so far" : shown;
  return html("li", {class: `tone-${tone}`, "data-state": state, title: ofExercise && facts}, glyph(icon),
    html("span", {}, ofExercise ? rich(text) : text, spoken(`: ${word}.`), note && html("small", {}, note)));
}
