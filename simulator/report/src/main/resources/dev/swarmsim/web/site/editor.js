// The dialog "Scenarios": the shipped ones, and an editor that shows errors and failed checks at their lines.
/** @import {SiteData} from "./site.js" */
import {downloadScenario} from "../live/scenario-files.js";
import {colour} from "../live/yaml-colours.js";
import {html, setChildren, setText} from "../ui/dom.js";
import {plural} from "../ui/format.js";
import {store, stored} from "../ui/stored.js";
import {Connection, simulator} from "./connection.js";
import {MAX_BYTES} from "./link.js";

/**
 * See ScenarioReview.java. Line 0 means the whole file.
 *
 * @typedef {{line: number, text: string, column?: number, length?: number}} Remark
 */

const TYPING_MILLIS = 400;
const MAX_REMARKS = 50;
const FIRST = "quorum-loss";
const DRAFT = "scenario draft";
const TOO_LARGE = "The text is larger than 1 MiB. Download it for the installed program: swarmsim run FILE";

export class ScenarioEditor {
  #site;
  /** @type {HTMLSelectElement} */
  #choice = html("select", {"aria-label": "Scenario", onchange: () => this.#choose()});
  #draftOption = new Option("Your last edit", DRAFT);
  #numbers = html("pre", {"aria-hidden": "true"});
  /** @type {HTMLTextAreaElement} */
  #text = html("textarea", {"aria-label": "The scenario, in YAML", wrap: "off", spellcheck: "false", autocapitalize: "off", autocorrect: "off",
    oninput: () => this.#edited()});
  #colours = html("pre", {"aria-hidden": "true", inert: true});
  #status = html("p", {role: "status"});
  #remarks = html("ul", {class: "site-notes"});
  #checkButton = html("button", {type: "button", title: "Run it to its end, and check its expectations", onclick: () => this.#check()}, "Check");
  /** @type {HTMLDialogElement} */
  #dialog = html("dialog", {id: "editor", class: "card site-dialog", "aria-label": "Scenarios", onclose: () => this.#stopCheck()});
  /**
   * A check has a worker of its own, so that stopping it costs no branch.
   *
   * @type {Connection | null}
   */
  #checker = null;
  #timer = 0;
  /** Counts what has been shown, so that a late response cannot replace something newer. */
  #shown = 0;

  /**
   * @param {SiteData} site
   * @param {(scenario: string) => unknown} play
   */
  constructor(site, play) {
    this.#site = site;
    this.#choice.append(html("option", {value: "", hidden: true}, "Choose a scenario…"), ...[...new Set(site.scenarios.map(({group}) => group))].map(label =>
      html("optgroup", {label}, site.scenarios.filter(({group}) => group === label).map(({name}) => new Option(name)))));
    if (stored(DRAFT)) this.#choice.prepend(this.#draftOption);
    this.#choice.value = "";
    this.#dialog.append(
      html("header", {}, html("h2", {}, "Scenarios"), this.#choice),
      html("div", {class: "editor-text"}, this.#numbers, html("div", {class: "coloured"}, this.#colours, this.#text)),
      html("div", {class: "editor-result"}, this.#status, this.#remarks),
      html("footer", {},
        html("button", {type: "button", onclick: () => this.#dialog.close()}, "Close"),
        html("button", {type: "button", title: "For swarmsim run, fuzz and shrink, which need the installed program", onclick: () => downloadScenario(this.#text.value.trimEnd())}, "Download"),
        this.#checkButton,
        html("button", {type: "button", class: "primary", title: "Open it as a branch. Share then gives its link", onclick: () => {
          if (this.#isTooLarge) return;
          this.#dialog.close();
          play(this.#text.value);
        }}, "Play")));
    this.#text.addEventListener("scroll", () => { this.#numbers.scrollTop = this.#text.scrollTop; });
    document.body.append(this.#dialog);
  }

  get #isTooLarge() { return this.#text.value.length > MAX_BYTES; }

  /** @param {string} scenario */
  set text(scenario) {
    if (scenario === this.#text.value) return;
    this.#text.value = scenario;
    this.#choice.value = this.#site.scenarios.find(({text}) => text === scenario)?.name ?? "";
  }

  /** @param {string} refusal why the text could not be played, shown unless the parser finds the line */
  open(refusal = "") {
    if (!this.#text.value) this.text = this.#site.scenarios.find(({name}) => name === FIRST)?.text ?? "";
    if (!this.#dialog.open) this.#dialog.showModal();
    this.#validate(refusal);
  }

  #choose() {
    this.#stopCheck();
    this.#text.value = this.#site.scenarios.find(({name}) => name === this.#choice.value)?.text ?? stored(DRAFT) ?? "";
    this.#text.scrollTop = 0;
    this.#validate();
  }

  #edited() {
    this.#stopCheck();
    store(DRAFT, this.#text.value);
    this.#choice.prepend(this.#draftOption);
    this.#choice.value = DRAFT;
    this.#show("", "", []);
    this.#timer = setTimeout(() => this.#validate(), TYPING_MILLIS);
  }

  /** Returns whether the text is valid, and still the one in view. */
  async #validate(refusal = "") {
    const shown = this.#show("", "", []);
    const {status, text} = this.#isTooLarge ? {status: 0, text: TOO_LARGE} : await simulator.send("POST", "problems", this.#text.value);
    if (shown !== this.#shown) return false;
    const remarks = status === 200 ? JSON.parse(text) : [];
    const problem = status !== 200 ? text : remarks.length ? plural(remarks.length, "error") : refusal;
    this.#show(problem || "The scenario is valid.", problem && "site-problem", remarks);
    return !problem;
  }

  async #check() {
    if (this.#checker) return this.#stopCheck();
    if (!await this.#validate()) return;
    const checker = this.#checker = new Connection(), shown = this.#show("Running the scenario to its end…", "", []);
    setText(this.#checkButton, "Stop");
    // A worker that fails to start gives its reason as the response.
    await checker.start(this.#site.free[0].cluster).catch(() => {});
    const {status, text} = await checker.send("POST", "verdict", this.#text.value);
    if (checker === this.#checker) this.#stopCheck();
    if (shown !== this.#shown) return;
    if (status !== 200) return this.#show(text, "site-problem", []);
    const {verdict, summary, hash, remarks} = JSON.parse(text);
    const word = verdict === "passed" ? "passes" : verdict === "failed" ? "fails" : "is undecided";
    this.#show(`The scenario ${word}: ${summary}. Trace hash: ${hash}.`, verdict === "passed" ? "site-good" : "site-problem", remarks);
  }

  #stopCheck() {
    this.#checker?.end("The check was stopped, so there is no verdict.");
    this.#checker = null;
    setText(this.#checkButton, "Check");
  }

  /**
   * @param {string} status
   * @param {string} look
   * @param {Remark[]} remarks
   */
  #show(status, look, remarks) {
    clearTimeout(this.#timer);
    setText(this.#status, remarks.length > MAX_REMARKS ? `${status} (the first ${MAX_REMARKS} are listed)` : status);
    this.#status.className = look;
    const listed = remarks.slice(0, MAX_REMARKS);
    setChildren(this.#remarks, listed.map(remark => html("li", {},
      remark.line > 0 && html("button", {type: "button", onclick: () => this.#select(remark)}, `Line ${remark.line}`), remark.text)));
    this.#drawNumbers(new Set(listed.map(({line}) => line)));
    colour(this.#text, this.#colours, true);
    return ++this.#shown;
  }

  /** @param {Set<number>} marked */
  #drawNumbers(marked) {
    const parts = [], lines = this.#text.value.split("\n").length;
    let plain = "";
    for (let line = 1; line <= lines; line++) {
      if (marked.has(line)) parts.push(plain, html("mark", {}, `${line}`));
      plain = marked.has(line) ? "\n" : `${plain}${line}\n`;
    }
    setChildren(this.#numbers, parts, `${plain}\n\n`);
    this.#numbers.scrollTop = this.#text.scrollTop;
  }

  /** @param {Remark} remark */
  #select({line, column = 1, length}) {
    const text = this.#text, lines = text.value.split("\n");
    const start = lines.slice(0, line - 1).reduce((sum, before) => sum + before.length + 1, column - 1);
    text.focus();
    text.setSelectionRange(start, start + (length ?? lines[line - 1]?.length ?? 0));
    text.scrollTop = line * parseFloat(getComputedStyle(text).lineHeight) - text.clientHeight / 2;
  }
}
