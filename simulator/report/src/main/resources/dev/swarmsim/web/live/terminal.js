// The terminal: commands and faults, with history and completion. Each world has its own output.
/** @import {Frame} from "../model/types.js" */
import {ensure} from "../model/recording.js";
import {outputView} from "../ui/docker-output.js";
import {differs, html, setChildren, setText} from "../ui/dom.js";
import {classify, complete, explainedBy} from "./completion.js";

/** @typedef {{ok: boolean, status: number, text: string}} Reply */

const MAX_ENTRIES = 60;
const MAX_CHOICES = 14;

/** Browsers open six connections to a server, and the feeds and time controls need three. */
const MAX_RUNNING = 3;

export class Terminal {
  input = /** @type {HTMLInputElement} */ (document.getElementById("docker-line"));
  #node = /** @type {HTMLSelectElement} */ (document.getElementById("docker-node"));
  #output = /** @type {HTMLElement} */ (document.getElementById("output"));
  #suggestions = /** @type {HTMLElement} */ (document.getElementById("suggestions"));
  /** @type {Set<HTMLElement>} */
  #waiting = new Set();
  /** @type {string[]} */
  #history = [];
  #recalled = 0;
  #nodeChosen = false;
  /** @type {Frame | null} */
  #frame = null;
  /** @type {Map<string, HTMLElement>} */
  #transcripts = new Map();
  #transcript = html("div");
  #command;
  #onOutput;

  /**
   * @param {(node: string, line: string, program: string) => unknown} command runs a command
   * @param {(line: string) => unknown} fault runs a fault
   * @param {(subject: string) => unknown} explain prints an explanation
   * @param {() => void} onOutput called before output is scrolled into view
   */
  constructor(command, fault, explain, onOutput) {
    this.#onOutput = onOutput;
    this.#command = command;
    this.#node.onchange = () => { this.#nodeChosen = true; };
    this.input.onkeydown = event => this.#onKey(event);
    this.input.oninput = () => this.#drawSuggestions();
    /** @type {HTMLFormElement} */ (this.input.form).onsubmit = event => {
      event.preventDefault();
      const typed = this.input.value.trim(), {fault: isFault, line, program} = classify(typed, this.#program);
      this.input.value = "";
      this.#drawSuggestions();
      if (!line) return;
      this.#remember(typed);
      const subject = explainedBy(typed);
      if (line === "clear") this.#transcript.replaceChildren();
      else if (subject === "") this.print(typed, "", "Say what to explain, as in: explain elections");
      else if (subject) explain(subject);
      else if (isFault) fault(line);
      else command(this.#node.value, line, program);
    };
  }

  /** The program of the usual client; empty if there is none. */
  get #program() { return this.#frame?.orchestrator.clients[0]?.program ?? ""; }

  get busy() { return this.#waiting.size > 0; }

  /** Whether the world in view has had more output than the echo of a fault. */
  get hasOutput() { return "used" in this.#transcript.dataset; }

  /** A lesson on a phone shows the terminal only while it is needed. */
  focus() {
    const form = /** @type {HTMLFormElement} */ (this.input.form);
    form.classList.add("wanted");
    this.input.focus();
    form.classList.remove("wanted");
  }

  /**
   * Puts a line into the input, for the user to run.
   *
   * @param {string} node
   * @param {string} line
   */
  suggest(node, line) {
    this.#node.value = node;
    this.input.value = line;
  }

  /**
   * Shows the output of a world.
   *
   * @param {string} world
   */
  show(world) {
    const transcript = ensure(this.#transcripts, world, () => html("div"));
    if (transcript === this.#transcript) return;
    this.#transcript = transcript;
    this.#nodeChosen = false;
    this.#output.replaceChildren(transcript);
    this.#scroll();
  }

  /**
   * @param {Frame} frame
   * @param {boolean} paused
   */
  draw(frame, paused) {
    for (const note of this.#waiting) setText(note, paused ? "Time is paused. Press Play to let this command finish." : `Waiting for the ${frame.words.cluster}…`);
    if (frame.machines === this.#frame?.machines) return;
    this.#frame = frame;
    const {examples, takesCommands} = frame.orchestrator, program = this.#program, fault = `crash ${examples.machine}`;
    this.#transcript.dataset.hint = `Type ${program && `a ${program} command, or `}a fault such as ${fault}. Tab completes a word.`;
    this.input.placeholder = [examples.command, fault].filter(Boolean).join(", ");
    this.input.ariaLabel = program ? `A ${program} command or a fault` : "A fault";
    const names = frame.machines.map(({name}) => name), up = frame.machines.filter(machine => machine.state === "up" && takesCommands(machine));
    const usable = up.some(({manager}) => manager) ? up.filter(({manager}) => manager) : up;
    if (differs(this.#node, names)) setChildren(this.#node, names.map(name => new Option(name)));
    if (!this.#nodeChosen && usable.length && !usable.some(({name}) => name === this.#node.value)) this.#node.value = usable[0].name;
    this.#drawSuggestions();
  }

  /** Offers whole commands while the input is empty, and otherwise its possible next words. */
  #drawSuggestions() {
    const typed = this.input.value;
    if (!this.#frame) return;
    const offers = typed ? complete(typed, this.#frame).choices.slice(0, MAX_CHOICES) : this.#frame.orchestrator.suggestions(this.#frame);
    if (!differs(this.#suggestions, !typed, offers)) return;
    /** @param {string} offer */
    const take = offer => {
      if (!typed) return this.#command(this.#node.value, this.#remember(offer), this.#program);
      this.input.value = this.input.value.replace(/\S*$/, () => offer + (offer.endsWith("=") ? "" : " "));
      this.input.focus();
      return this.#drawSuggestions();
    };
    setChildren(this.#suggestions, offers.map(offer => html("button", {type: "button", onclick: () => take(offer)}, offer)));
  }

  /**
   * Adds a command with its output, and returns its element.
   *
   * @param {string} typed
   * @returns {HTMLElement}
   */
  print(typed, out = "", err = "") {
    const entry = this.#transcript.appendChild(html("div", {}, html("pre", {class: "typed"}, typed)));
    if (this.#transcript.children.length > MAX_ENTRIES) this.#transcript.firstChild.remove();
    this.#finish(entry, out, err);
    return entry;
  }

  /**
   * Shows a command while it runs.
   *
   * @param {string} typed
   * @param {() => Promise<Reply>} send starts it
   */
  async execute(typed, send) {
    const entry = this.print(typed), note = entry.appendChild(html("pre", {class: "waiting"}, "…"));
    this.#waiting.add(note);
    this.#use();
    this.#scroll();
    const reply = this.#waiting.size > MAX_RUNNING
      ? {ok: false, status: 0, text: `${MAX_RUNNING} commands are still running. Wait until one ends.`} : await send();
    this.#waiting.delete(note);
    note.remove();
    const {out, err, exit} = reply.ok ? JSON.parse(reply.text) : {out: "", err: reply.text, exit: 0};
    this.#finish(entry, out, err || (exit ? `exit code ${exit}` : ""));
    return reply;
  }

  /** Brings the output into view; during a lesson it is shown only while the terminal has the focus. */
  reveal() {
    if (this.#output.checkVisibility()) this.#output.scrollIntoView({block: "nearest"}); else this.focus();
    this.#scroll();
  }

  /**
   * @param {HTMLElement} entry
   * @param {string} out
   * @param {string} err
   */
  #finish(entry, out, err) {
    if (out) entry.append(outputView(out));
    if (err) entry.append(html("pre", {class: "error"}, err.trimEnd()));
    if (out || err) this.#use();
    this.#scroll();
  }

  #use() {
    if (this.hasOutput) return;
    this.#transcript.dataset.used = "";
    this.#onOutput();
  }

  /** Shows the newest output, from its first line if it is long: that has a table's headings. */
  #scroll() {
    this.#output.scrollTop = this.#transcript.lastChild?.offsetTop ?? 0;
  }

  /** @param {string} line */
  #remember(line) {
    if (line !== this.#history.at(-1)) this.#history.push(line);
    this.#recalled = this.#history.length;
    return line;
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const before = this.input.value;
    if (event.key === "ArrowUp" || event.key === "ArrowDown") {
      this.#recalled = Math.max(0, Math.min(this.#history.length, this.#recalled + (event.key === "ArrowUp" ? -1 : 1)));
      this.input.value = this.#history[this.#recalled] ?? "";
    } else if (event.key === "Tab" && !event.shiftKey && before && this.#frame) {
      // Tab leaves the input unless there is something to complete; Escape always does.
      const {line, choices} = complete(before, this.#frame);
      if (!choices.length) return;
      this.input.value = line;
    } else {
      if (event.key === "Escape") this.input.blur();
      return;
    }
    event.preventDefault();
    this.#drawSuggestions();
  }
}
