// The parts of the page around the cluster. Each appears when it has something to say, unless the user has chosen otherwise.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {LogGrid} from "../drawing/log-grid.js";
import {differs, html} from "../ui/dom.js";
import {store, stored} from "../ui/stored.js";

/** @typedef {"invitation" | "terminal" | "logs" | "timeline" | "events"} Panel */

/** @type {[Panel, string, string][]} */
const BUTTONS = [
  ["terminal", "Terminal", "Type commands and faults (/)"],
  ["logs", "Raft logs", "The changes that each member of the Raft group has stored"],
  ["timeline", "Timeline", "Pause, step, and go back in time"],
  ["events", "Events", "What has happened, in sentences"],
];

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

export class Panels {
  /** Whether the logs wait for the first fault, because the first changes were not the user's. */
  logsWait = false;
  #page;
  #logs = new LogGrid();
  /** @type {Partial<Record<Panel, boolean>>} */
  #chosen = {...stored("panels")};
  /**
   * Only the choices of this visit count in an exercise, which cannot be solved without the terminal.
   *
   * @type {Partial<Record<Panel, boolean>>}
   */
  #chosenNow = {};
  /** @type {Partial<Record<Panel, boolean>>} */
  #shown = {};
  /** @type {Map<Panel, HTMLElement>} */
  #buttons = new Map(BUTTONS.map(([panel, label, title]) => [panel,
    html("button", {type: "button", "data-panel": panel, title, onclick: () => this.choose(panel, !this.#shown[panel])}, label)]));
  /** @type {Frame["machines"] | null} */
  #logged = null;

  /** @param {LivePage} page */
  constructor(page) {
    this.#page = page;
    const [terminal, ...others] = this.#buttons.values(), list = element("view-list");
    element("views").prepend(terminal);
    list.append(...others, page.player.tools);
    list.onclick = () => list.hidePopover();
    list.addEventListener("beforetoggle", () => {
      const {bottom, right} = element("view").getBoundingClientRect();
      list.style.setProperty("--top", `${bottom + 4}px`);
      list.style.setProperty("--right", `max(8px, min(100vw - ${right}px, 100vw - 298px))`);
    });
    element("logs").append(this.#logs.element);
    new ResizeObserver(() => requestAnimationFrame(() => {
      this.#logged = null;
      this.#draw();
    })).observe(element("logs"));
    page.player.onFrame(() => this.#draw());
  }

  /**
   * Shows or hides a panel, also on later visits.
   *
   * @param {Panel} panel
   * @param {boolean} shown
   */
  choose(panel, shown) {
    store("panels", {...stored("panels"), [panel]: shown});
    this.#chosen[panel] = this.#chosenNow[panel] = shown;
    this.#draw();
  }

  /**
   * Shows a panel for this visit, because the user needs it for something else.
   *
   * @param {Panel} panel
   */
  open(panel) {
    this.#chosen[panel] = this.#chosenNow[panel] = true;
    this.#draw();
  }

  #draw() {
    const {player, terminal, panel, task} = this.#page, {frame, showsDashboard} = player.stage, lesson = !!panel?.hasChildNodes();
    if (!frame) return;
    const {recording, feed, following, other} = /** @type {any} */ (player);
    const shown = this.#shown = lesson ? {terminal: true} : {
      // The suggestions and the logs teach Raft, and a large cluster needs their room.
      invitation: !task.task && (!showsDashboard || !frame.workloads.length),
      terminal: terminal.hasOutput,
      // Once the user types, the terminal needs that room.
      logs: !task.task && !terminal.hasTyped && !showsDashboard && !player.split && recording.namedIndexes.length > 0
        && (!this.logsWait || recording.faults.length > 0),
      timeline: recording.faults.length > 0 || feed.speed === 0 || !following || !!other,
      ...task.isExercise ? {terminal: true, timeline: true, ...this.#chosenNow, invitation: false} : this.#chosen,
    };
    document.body.classList.toggle("typing", !!shown.terminal && (terminal.hasTyped || !!task.task || !!this.#shown.events));
    if (differs(element("tray"), shown, lesson)) this.#arrange(lesson);
    if (element("logs").hidden || frame.machines === this.#logged) return;
    this.#logged = frame.machines;
    this.#logs.draw(frame, parseFloat(getComputedStyle(element("logs")).fontSize));
  }

  /** @param {boolean} lesson */
  #arrange(lesson) {
    const shown = this.#shown;
    for (const panel of /** @type {Panel[]} */ (["invitation", "terminal", "logs", "events"])) element(panel).hidden = !shown[panel];
    for (const [panel, button] of this.#buttons) button.ariaPressed = String(!!shown[panel]);
    element("tray").hidden = !shown.invitation && !shown.terminal && !shown.logs;
    element("tray").classList.toggle("alone", !shown.terminal && !shown.logs);
    document.body.classList.toggle("free", !lesson);
    document.body.classList.toggle("timeless", !lesson && !shown.timeline);
  }
}
