// Keeps the branch in view in the browser's storage, as its scenario and its input, so that a reload can repeat it.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Received} from "../live/task-panel.js" */
import {isEditing} from "../live/file-editor.js";
import {store, stored} from "../ui/stored.js";

/**
 * As WorkerRoutes.java writes it, with the page's own fields.
 *
 * @typedef {object} Work
 * @property {string} scenario
 * @property {number} at virtual microseconds
 * @property {{at: number, nanos: string, path: string, on: string, body: string}[]} requests
 * @property {number} hints
 * @property {Received | null} [received] the summary of the answer that the work continues
 * @property {string} version that of swarmsim
 */

const KEY = "work";
const SAVE_MILLIS = 1000;
/** Browsers allow a site about five million characters. */
const MAX_CHARACTERS = 2_000_000;

/** @returns {[link: string, work: Work][]} the newest first */
function all() {
  const known = stored(KEY);
  return Array.isArray(known) ? known.filter(entry => typeof entry?.[1]?.scenario === "string" && Array.isArray(entry[1].requests)) : [];
}

export class WorkStore {
  #page;
  #version;
  #mainInput;
  /**
   * The link that the work began with; empty for none, and null while nothing may be saved.
   *
   * @type {string | null}
   */
  #link = null;
  #timer = 0;
  #unsaved = false;

  /**
   * @param {LivePage} page
   * @param {string} version that of swarmsim
   * @param {number} mainInput how many requests to the main cluster were the page's own
   */
  constructor(page, version, mainInput) {
    this.#mainInput = mainInput;
    this.#page = page;
    this.#version = version;
    page.onInput = page.task.onHint = () => setTimeout(() => this.#save());
    page.onChange(() => { this.#timer ||= setTimeout(() => this.#save(), SAVE_MILLIS); });
    addEventListener("beforeunload", event => { if (this.#unsaved || isEditing()) event.preventDefault(); });
  }

  /**
   * Stops saving, and returns the work that began with a link.
   *
   * @param {string} link
   */
  take(link) {
    this.#link = null;
    return all().find(([own]) => own === link)?.[1];
  }

  /** @param {string} link the branch in view is saved under it from now on */
  follow(link) {
    this.#link = link;
    return this.#save();
  }

  /** @param {string} link */
  forget(link) {
    this.#link = null;
    this.#unsaved = false;
    store(KEY, all().filter(([own]) => own !== link));
  }

  async #save() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    const link = this.#link, page = this.#page;
    if (link === null || page.panel?.hasChildNodes()) return;
    const {ok, status, text} = await page.get("input");
    if (link !== this.#link || !ok && status !== 400) return;
    /** @type {Work} */
    const work = ok && {...JSON.parse(text), hints: page.task.hints, received: page.task.received, version: this.#version};
    // Without input, the link itself gives the same page. An earlier branch with input is worth more than that.
    const isMain = page.branch === 1;
    const hasInput = ok && (work.requests.length > (isMain ? this.#mainInput : 0) || work.hints > (page.task.task?.answer?.hints ?? 0));
    if (ok && !hasInput && (link || isMain)) return;
    const kept = [[link, work], ...all().filter(([own]) => own !== link)];
    while (JSON.stringify(kept).length > MAX_CHARACTERS) kept.pop();
    this.#unsaved = !ok || !kept.length || !store(KEY, kept);
  }
}
