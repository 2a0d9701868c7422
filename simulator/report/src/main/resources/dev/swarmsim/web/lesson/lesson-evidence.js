// Draws what a lesson's actions showed: output, edits, listings, sentences about the quorum, and charts.
/** @import {Chart, Evidence} from "./state.js" */
import {html} from "../ui/dom.js";
import {commandView, editView, outputView} from "../ui/transcript.js";
import {chartView} from "./chart.js";

/**
 * @param {Evidence} shown
 * @returns {HTMLElement}
 */
export function evidenceView(shown) {
  const {kind, title, lines, failed, node, command = ""} = shown;
  switch (kind) {
    case "picture":
      return html("p", {class: "lesson-note"}, lines.join(" "));
    case "chart":
      return html("figure", {}, html("figcaption", {}, title), chartView(/** @type {Chart} */ (shown)),
        html("p", {class: "lesson-note"}, lines.at(-1)), folded("The numbers", lines.slice(0, -1)));
    case "listing":
      return folded(title, lines);
    case "edit":
      return html("div", {class: "lesson-edit"}, editView(title, lines));
    default:
      return html("div", {class: "lesson-output"}, node ? commandView(`${node} $`, command, true) : html("div", {class: "lesson-label"}, title),
        lines.length > 0 && outputView(lines.join("\n"), failed ? "error" : undefined));
  }
}

/**
 * @param {string} title
 * @param {string[]} lines
 */
function folded(title, lines) {
  return html("details", {}, html("summary", {}, title), html("pre", {class: "lesson-output wide", tabindex: 0}, lines.join("\n")));
}
