// The dialog "Share": the branch and the time in view as a link, as a frame, and as a file. For an exercise, the answer so far.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Task} from "../live/task-panel.js" */
import {downloadScenario} from "../live/scenario-files.js";
import {html, setChildren} from "../ui/dom.js";
import {clockText, plural} from "../ui/format.js";
import {copyable, nameField, ownName} from "./copyable.js";
import {writeLink} from "./link.js";

/** @typedef {{scenario: string, at: number, hash: string, outcome: string, notes: string[], verbatim: boolean}} Shared */

const LATER = " The answer passes only if waiting solves it; press Play to find out.";

/** @param {string} fragment */
const urlOf = fragment => `${location.origin}${location.pathname}#${fragment}`;
/** @param {string} text */
const problem = text => html("p", {class: "site-problem"}, text);
const localNote = () => /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname)
  && " Its address works only on this computer. The part from # on works on any site with this version of swarmsim or a later one.";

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
    setChildren(this.#content, html("p", {}, "Making the link…"));
    setChildren(this.#buttons, this.#close);
    if (this.#page.task.isExercise) this.#fillExercise(); else this.#fillRun(Math.round(this.#page.player.time), false);
    this.#dialog.showModal();
  }

  /**
   * Returns null if a newer request has begun meanwhile.
   *
   * @param {Record<string, string>} query
   * @param {boolean} timed whether the link has a time and a hash
   * @returns {Promise<{shared: Shared | null, url: string, error: string} | null>}
   */
  async #link(query, timed = true) {
    const request = ++this.#requests, {ok, text} = await this.#page.get(`link?${new URLSearchParams(query)}`);
    const shared = ok ? JSON.parse(text) : null;
    const fragment = ok ? await writeLink({...timed ? shared : {scenario: shared.scenario}, by: this.#version}).catch(error => error) : new Error(text);
    if (request !== this.#requests || !this.#dialog.open) return null;
    return fragment instanceof Error ? {shared, url: "", error: fragment.message} : {shared, url: urlOf(fragment), error: ""};
  }

  /**
   * @param {number} at
   * @param {boolean} withSecrets
   */
  async #fillRun(at, withSecrets) {
    setChildren(this.#content, html("p", {}, "Running the link's scenario, to compare it with this session…"));
    setChildren(this.#buttons, this.#close);
    const link = await this.#link({at: `${at}us`, secrets: String(withSecrets)});
    if (!link) return;
    const {shared, url, error} = link;
    setChildren(this.#content, error ? problem(error) : [
      html("p", {}, `The link opens this run at ${clockText(at)}. It contains the scenario itself, and nothing is stored on a server.`, localNote()),
      copyable("Link", url),
      copyable("Embed", html("iframe", {src: url, title: "swarmsim", width: "100%", height: 620}).outerHTML)]);
    if (!shared) return;

    const {scenario, notes, verbatim} = shared;
    if (notes.length) this.#content.append(html("ul", {class: "site-notes"}, notes.map(note => html("li", {}, note))));
    this.#content.append(verbatim ? html("p", {}, "It contains the scenario as it was opened, with any secrets in its text.")
      : html("label", {}, html("input", {type: "checkbox", checked: withSecrets, onchange: () => this.#fillRun(at, !withSecrets)}), " Include the values of secrets and passwords"));
    this.#close.before(
      html("button", {type: "button", onclick: () => downloadScenario(scenario.trimEnd())}, "Download for swarmsim run"),
      html("button", {type: "button", onclick: () => { this.#dialog.close(); this.#edit(scenario); }}, "Edit"));
  }

  async #fillExercise() {
    const page = this.#page;
    // What the dialog says must stay true of its link.
    await page.post("pause");
    await page.task.refresh();
    const task = /** @type {Task} */ (page.task.task), unsolved = await this.#link({unsolved: "true"}, false);
    if (!unsolved) return;
    const exercise = [html("p", {}, task.lines ? "This link has only the exercise, for somebody else to solve:"
      : "Nothing has been typed, so there is no answer yet. This link has the exercise without its solution, for somebody to solve.", !task.lines && localNote()),
    unsolved.error ? problem(unsolved.error) : copyable("Exercise", unsolved.url)];
    if (!task.lines) return setChildren(this.#content, exercise);

    const field = html("div", {id: "answer-link"}), download = html("button", {type: "button"}, "Download the answer"), name = task.answer?.by || ownName();
    /** @param {string} by */
    const draw = async by => {
      const answer = await this.#link({by, hints: String(page.task.hints)});
      if (!answer) return;
      setChildren(field, answer.error ? problem(answer.error) : copyable("Answer", answer.url));
      download.onclick = () => answer.shared && downloadScenario(answer.shared.scenario.trimEnd());
    };
    setChildren(this.#content, html("p", {class: task.solved ? "site-good" : "site-problem"}, verdictOf(task)),
      html("p", {}, `Send this link to your teacher. It has the ${plural(task.lines, "line")} that you have typed, with your mistakes and any secrets, and the number of hints. Nothing is stored on a server.`, localNote()),
      nameField(name, draw), field, exercise);
    this.#close.before(download);
    await draw(name.trim());
  }
}

/** @param {Task} task */
function verdictOf({solved, metFor, goals}) {
  if (solved) return "This answer solves the exercise.";
  return metFor === undefined ? `The exercise is not solved: ${goals.filter(({state}) => state === "met").length} of ${plural(goals.length, "goal")} are met.${goals.some(({state}) => state === "lost") ? "" : LATER}`
    : `All goals are met, but not for long enough yet.${LATER}`;
}
