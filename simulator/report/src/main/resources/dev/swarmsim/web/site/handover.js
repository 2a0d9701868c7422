// Loads the live page behind a recorded lesson, and continues the lesson there when the learner asks for it.
// The recording stays in view until that has succeeded.
/** @import {Position} from "../lesson/director.js" */
import {html, setText} from "../ui/dom.js";
import {keepOffline} from "./offline.js";

/**
 * What the live page offers in its frame.
 *
 * @typedef {object} Handover
 * @property {Promise<void>} loaded
 * @property {(source: string, moves: string, position: Position) => Promise<void>} resume
 */

const LABEL = "Try your own";

export class LiveHandover {
  /** @type {HTMLButtonElement} */
  button = html("button", {type: "button", id: "go-live", disabled: true, title: "Continue on a running cluster, with the terminal and all faults",
    onclick: () => this.resume()}, "Loading…");
  /** @type {HTMLIFrameElement} */
  #frame = html("iframe", {id: "live-lesson", src: "live.html", title: "The lesson on a running cluster", onload: () => this.#await()});
  #progress;

  /** @param {() => Parameters<Handover["resume"]>} progress returns where the learner is */
  constructor(progress) {
    this.#progress = progress;
    if (location.protocol === "file:") this.#fail("The simulator needs a web server, and this page was opened as a file.");
    else document.body.append(this.#frame);
  }

  /** The items that the menu of a machine or link gains. */
  get menuItems() {
    return this.button.disabled ? [] : [{label: LABEL, hint: "all faults, on a running cluster", run: () => this.resume()}];
  }

  /** @returns {Handover} */
  get #handover() {
    // A frame that the browser has blocked has no document.
    const handover = /** @type {any} */ (this.#frame.contentDocument?.defaultView)?.handover;
    if (!handover) throw new Error("The simulator's page, live.html, did not load.");
    return handover;
  }

  async #await() {
    try {
      await this.#handover.loaded;
      this.button.disabled = false;
      setText(this.button, LABEL);
    } catch (error) {
      this.#fail(/** @type {Error} */ (error).message);
    }
    keepOffline();
  }

  async resume() {
    const recorded = /** @type {HTMLElement} */ (document.querySelector("main"));
    this.button.disabled = recorded.inert = true;
    setText(this.button, "Replaying…");
    try {
      await this.#handover.resume(...this.#progress());
      document.body.classList.add("live");
      this.#frame.focus();
    } catch (error) {
      recorded.inert = false;
      this.#fail(/** @type {Error} */ (error).message);
    }
  }

  /** @param {string} reason */
  #fail(reason) {
    this.button.hidden = true;
    this.#frame.remove();
    document.querySelector("main")?.before(html("p", {id: "recording-only", role: "status"}, `This lesson plays from its recording. ${reason}`));
  }
}
