// The operator, and the latest command: it travels to a machine, and commits or bounces off.
/** @import {Command, Frame, Tone} from "../model/types.js" */
/** @import {Box, Point} from "./geometry.js" */
import {outcomeOf} from "../model/facts.js";
import {splitCommand} from "../orchestrators/table.js";
import {differs, html, setChildren, svg} from "../ui/dom.js";
import {glyph} from "../ui/icons.js";
import {centredOn, linePath} from "./geometry.js";

const TRIP_MILLIS = 600;
const GLYPHS = /** @type {const} */ ({good: "check", tight: "wait", bad: "cross", none: "cross"});

export class Operator {
  #state = html("div", {class: "actor-state"});
  #icon = html("div", {class: "actor-icon"});
  element = html("div", {}, this.#icon, html("b", {}, "Operator"), this.#state);
  bubble = html("div");
  lines = svg("g");
  #mark = html("span", {class: "command-mark"});
  #dot = html("span", {class: "command-dot"});
  overlay = html("div", {class: "overlay", "aria-hidden": "true"}, this.#mark, this.#dot);

  /** @type {Command | null} */
  #command = null;
  /** @type {Tone} */
  #tone = "none";
  #started = false;
  #bounced = false;

  /**
   * Returns whether the layout may have changed.
   *
   * @param {Frame} frame
   * @param {boolean} spoilers
   */
  draw(frame, spoilers) {
    const {command, quorum, t} = frame;
    const [tone, text] = !spoilers || !quorum ? ["none", ""] : !quorum.writable || quorum.blocked ? ["bad", "can change nothing"]
      : quorum.leader ? ["good", "can make changes"] : ["tight", "waits for a leader"];
    if (differs(this.#state, tone)) {
      this.element.className = `actor operator tone-${tone}`;
      setChildren(this.#icon, glyph("operator"), tone === "bad" && glyph("lock"));
      setChildren(this.#state, text);
    }
    const outcome = command && outcomeOf(command, t);
    if (!differs(this.bubble, command?.t, command?.line, outcome)) return false;
    this.#started = command !== this.#command;
    this.#bounced = outcome?.tone === "bad";
    this.#command = command;
    this.#tone = outcome?.tone ?? "none";
    this.bubble.className = `command tone-${this.#tone}`;
    this.bubble.title = command ? `On ${command.node}: ${command.line}` : "";
    // The bubble is the target while there is one: a lesson then points at the command.
    for (const part of [this.element, this.bubble]) delete part.dataset.target;
    (command ? this.bubble : this.element).dataset.target = "operator";
    setChildren(this.bubble, command && outcome && [
      html("code", {}, splitCommand(command.line).rest), html("span", {}, glyph(GLYPHS[outcome.tone]), outcome.text)]);
    return true;
  }

  /**
   * Draws the way from the command to its machine.
   *
   * @param {Box | null} bubble null if the layer is hidden
   * @param {(machine: string) => Box | undefined} cardOf
   * @param {number} em
   * @param {boolean} animated
   */
  connect(bubble, cardOf, em, animated) {
    const card = bubble && this.#command && cardOf(this.#command.node);
    this.overlay.hidden = !card;
    if (!card) return setChildren(this.lines);
    const x = card.left + .9 * em, end = {x, y: card.top - .7 * em};
    const points = x < bubble.right - em ? [{x, y: bubble.bottom}, end] : [{x: bubble.right, y: bubble.y}, {x, y: bubble.y}, end];
    setChildren(this.lines, svg("path", {class: `command-way tone-${this.#tone}`, d: linePath(points)}));
    this.overlay.className = `overlay tone-${this.#tone}`;
    setChildren(this.#mark, glyph(GLYPHS[this.#tone])).style.transform = centredOn(end);
    if (animated) this.#fly(points);
    this.#started = this.#bounced = false;
  }

  /**
   * Most commands take milliseconds, so the trip is shown in real time.
   *
   * @param {Point[]} points
   */
  #fly(points) {
    const way = [...this.#started ? points : [], ...this.#bounced ? points.toReversed() : []];
    if (way.length) this.#dot.animate(way.map(point => ({transform: centredOn(point), opacity: 1})), TRIP_MILLIS * way.length / points.length);
  }
}
