// The lines above the cluster: news about a link, and a worker that is busy or has ended.
/** @import {Connection} from "./connection.js" */
import {differs, html, setChildren, setText} from "../ui/dom.js";

const PING_MILLIS = 1000;
const BUSY_PINGS = 3;

export class Banner {
  #text = html("span", {role: "status"});
  #buttons = html("div");
  /** @type {Record<string, () => unknown>} */
  #actions = {};
  /** @type {HTMLElement} */
  #element;

  /** @param {string} id */
  constructor(id) {
    this.#element = html("div", {id, class: "banner", hidden: true}, this.#text, this.#buttons);
    document.getElementById("alert")?.before(this.#element);
  }

  /**
   * @param {string} text
   * @param {Record<string, () => unknown>} actions by the labels of their buttons
   */
  show(text, actions = {OK: () => this.hide()}) {
    this.#element.classList.remove("warning");
    this.#element.hidden = false;
    this.#actions = actions;
    setText(this.#text, text);
    // A button that is replaced while it is pressed would lose the click.
    if (!differs(this.#buttons, Object.keys(actions))) return;
    setChildren(this.#buttons, Object.keys(actions).map(label => html("button", {type: "button", "data-action": label, onclick: () => this.#actions[label]()}, label)));
  }

  /** @param {string} text */
  warn(text) {
    this.show(text);
    this.#element.classList.add("warning");
  }

  hide() {
    this.#element.hidden = true;
  }
}

/**
 * Offers to end a worker that does not respond, and to start over once it has ended.
 *
 * @param {Connection} connection
 * @param {() => void} forget drops the stored work, whose repetition would end the worker again
 */
export function watchWorker(connection, forget) {
  const banner = new Banner("worker-banner");
  let missed = 0;
  const timer = setInterval(async () => {
    if (missed >= BUSY_PINGS) {
      banner.show(`The simulator has been computing for ${missed} s. Ending it discards all branches.`, {"End the simulation": () => connection.end("You have ended the simulation.")});
    }
    if (missed++ > 0) return;
    await connection.ping();
    missed = 0;
    if (!connection.failure) banner.hide();
  }, PING_MILLIS);
  connection.onFailure = () => {
    clearInterval(timer);
    document.body.classList.add("ended");
    banner.show(connection.failure, {"Start over"() {
      forget();
      if (frameElement?.id === "live-lesson") parent.location.reload(); else location.assign(location.pathname);
    }});
  };
}
