// Shows commands with their output, and edits of files. The text is exact, and a copy of a command has no prompt.
import {html} from "./dom.js";

/** @typedef {["out" | "err", string][]} Parts */

/** The exit code after Ctrl-C. */
export const INTERRUPTED = 130;

/** Lines that a terminal overwrites while docker waits for a service. */
const PROGRESS = /^(overall progress: |\d+\/\d+: |verify: )/;
const HEADINGS = /^[A-Z][A-Z /%-]*\S {2,}[A-Z][A-Z /%()-]* *$/;

/** A line with aligned cells, or the border of a table. */
const COLUMNS = /\S {2,}\S+ {2,}\S|^\+--/;

/** The value of an option that only chooses columns. */
const FORMAT = /(?<= --format )('[^']*'|"[^"]*")/;

/**
 * @param {string} prompt empty for a line that is no command
 * @param {string} command
 * @param {boolean} brief whether a format is drawn as an ellipsis; a copy still has it
 * @returns {HTMLElement}
 */
export function commandView(prompt, command, brief = false) {
  return html("pre", {class: "typed", "data-prompt": prompt || false},
    (brief ? command.split(FORMAT) : [command]).map((text, i) => i % 2 ? html("span", {class: "elided", title: text}, text) : text));
}

/**
 * Text wraps; a table keeps its columns and scrolls sideways.
 *
 * @param {string} text
 * @returns {HTMLElement}
 */
export function outputView(text, classes = "docker-output") {
  const lines = text.replace(/\r?\n$/, "").split("\n").filter((line, i, all) => !PROGRESS.test(line) || !PROGRESS.test(all[i + 1] ?? ""));
  const headings = HEADINGS.test(lines[0]) ? lines[0] : "", aligned = !!headings || lines.some(line => COLUMNS.test(line));
  return html("pre", {class: `printed ${classes}${aligned ? " columns" : ""}`, tabindex: aligned && 0},
    headings && html("span", {class: "headings"}, headings), lines.join("\n").slice(headings.length));
}

/**
 * Returns the output of a command. Its standard error is an error only if it has failed; otherwise it is a note.
 *
 * @param {Parts} parts
 * @param {number} exit 0 while it runs
 * @returns {HTMLElement[]}
 */
export function resultViews(parts, exit) {
  const failed = exit !== 0 && exit !== INTERRUPTED, shown = parts.filter(([, text]) => text);
  if (exit === INTERRUPTED) shown.push(["err", "^C"]);
  if (failed && shown.every(([stream]) => stream === "out")) shown.push(["err", `exit code ${exit}`]);
  return shown.map(([stream, text]) => stream === "out" ? outputView(text) : outputView(text, failed ? "error" : "note"));
}

/**
 * Returns the changed lines of a file. A copy has neither the signs nor the removed lines.
 *
 * @param {string} title
 * @param {string[]} lines each begins with "+", "-" or a space
 * @returns {HTMLElement}
 */
export function editView(title, lines) {
  /** @type {Record<string, string | undefined>} */
  const tags = {"+": "ins", "-": "del"};
  return html("div", {class: "edit"}, html("div", {}, title),
    html("pre", {tabindex: 0}, lines.map(line => html(tags[line[0]] ?? "span", {"data-sign": line[0]}, `${line.slice(1)}\n`))));
}
