// The dialog "Share": the branch and the time in view as a link, as a frame, and as a file.
/** @import {LivePage} from "../live/live-page.js" */
import {downloadScenario} from "../live/scenario-files.js";
import {html, setChildren} from "../ui/dom.js";
import {clockText} from "../ui/format.js";
import {writeLink} from "./link.js";

export class ShareDialog {
  #page;
  #edit;
  #version;
  #content = html("div", {"aria-live": "polite"});
  #buttons = html("footer");
  /** @type {HTMLDialogElement} */
  #dialog = html("dialog", {id: "share-dialog", class: "card site-dialog", "aria-label": "Share"}, html("h2", {}, "Share"), this.#content, this.#buttons);
  #close = html("button", {type: "button", onclick: () => this.#dialog.close()}, "Close");
  /** Counts the requests, so that a late response with secrets cannot replace a newer one. */
  #requests = 0;

  /**
   * @param {LivePage} page
   * @param {string} version that of swarmsim
   * @param {(scenario: string) => void} edit
   */
  constructor(page, version, edit) {
    this.#version = version;
    this.#page = page;
    this.#edit = edit;
    document.body.append(this.#dialog);
  }

  open() {
    this.#fill(Math.round(this.#page.player.time), false);
    this.#dialog.showModal();
  }

  /**
   * @param {number} at
   * @param {boolean} withSecrets
   */
  async #fill(at, withSecrets) {
    const request = ++this.#requests;
    setChildren(this.#content, html("p", {}, "Running the link's scenario, to compare it with this session…"));
    setChildren(this.#buttons, this.#close);
    const {ok, text} = await this.#page.get(`link?at=${at}us&secrets=${withSecrets}`);
    /** @type {{scenario: string, hash: string, outcome: string, notes: string[], verbatim: boolean}} */
    const {scenario, hash, outcome, notes, verbatim} = ok ? JSON.parse(text) : {};
    const fragment = ok ? await writeLink({scenario, at, hash, outcome, by: this.#version}).catch(error => error) : new Error(text);
    if (request !== this.#requests || !this.#dialog.open) return;
    setChildren(this.#content, fragment instanceof Error ? html("p", {class: "site-problem"}, fragment.message) : addresses(fragment, at));
    if (!ok) return;

    if (notes.length) this.#content.append(html("ul", {class: "site-notes"}, notes.map(note => html("li", {}, note))));
    this.#content.append(verbatim ? html("p", {}, "It contains the scenario as it was opened, with any secrets in its text.")
      : html("label", {}, html("input", {type: "checkbox", checked: withSecrets, onchange: () => this.#fill(at, !withSecrets)}), " Include the values of secrets and passwords"));
    this.#close.before(
      html("button", {type: "button", onclick: () => downloadScenario(scenario.trimEnd())}, "Download for swarmsim run"),
      html("button", {type: "button", onclick: () => { this.#dialog.close(); this.#edit(scenario); }}, "Edit"));
  }
}

/**
 * Puts a link into the address bar, and returns the fields that show it.
 *
 * @param {string} fragment
 * @param {number} at
 */
function addresses(fragment, at) {
  const url = `${location.origin}${location.pathname}#${fragment}`;
  history.replaceState(null, "", url);
  const local = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  return [
    html("p", {}, `The link opens this run at ${clockText(at)}. It contains the scenario itself, and nothing is stored on a server.`,
      local && " Its address works only on this computer. The part from # on works on any site with this version of swarmsim or a later one."),
    copyable("Link", url),
    copyable("Embed", html("iframe", {src: url, title: "swarmsim", width: "100%", height: 720}).outerHTML),
  ];
}

/**
 * @param {string} label
 * @param {string} value
 */
function copyable(label, value) {
  /** @type {HTMLInputElement} */
  const input = html("input", {type: "text", readonly: true, value, onfocus: () => input.select()});
  const button = html("button", {type: "button", class: label === "Link" && "primary", async onclick() {
    try {
      await navigator.clipboard.writeText(value);
      button.textContent = "Copied";
    } catch {
      // Frames and sites without HTTPS have no clipboard.
      input.focus();
      button.textContent = "Press Ctrl+C";
    }
  }}, "Copy");
  return html("div", {class: "copyable"}, html("label", {}, html("span", {}, label), input), button);
}
