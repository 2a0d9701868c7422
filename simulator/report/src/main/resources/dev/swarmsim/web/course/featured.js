// The exercise near the top of the front page, with a picture of its terminal.
/** @import {Entry} from "./map.js" */
import {html} from "../ui/dom.js";
import {addressOf} from "./map.js";

/**
 * As Previews.java writes it.
 *
 * @typedef {{name: string, about: string, machine: string, command: string, output: string}} Featured
 */

/**
 * @param {Featured} featured
 * @param {Entry[]} exercises all of the site
 * @returns {HTMLElement}
 */
export function featuredExercise({name, about, machine, command, output}, exercises) {
  const entry = /** @type {Entry} */ (exercises.find(exercise => exercise.name === name)), href = addressOf(entry);
  const prompt = () => html("b", {}, `${machine}$ `);
  return html("section", {id: "featured", class: "card"},
    html("div", {},
      html("small", {}, "Or repair a broken cluster"), html("h2", {}, entry.title), html("p", {}, about.replaceAll("`", "")),
      html("a", {class: "button", href}, "Try this exercise"),
      exercises.length > 1 && html("a", {href: "#exercises"}, `All ${exercises.length} exercises`)),
    html("a", {class: "featured-terminal", href, tabindex: -1, "aria-hidden": "true"},
      html("pre", {}, prompt(), html("b", {}, command), `\n${output.trimEnd()}\n`, prompt(), html("i"))));
}
