// The line that the user types: several rows, history, completion and Ctrl-C.
/** @import {Frame} from "../model/types.js" */
/** @import {ShellNames} from "./completion.js" */
import {differs, html, setChildren} from "../ui/dom.js";
import {complete} from "./completion.js";

const MAX_CHOICES = 14;
const MAX_ROWS = 12;
const MAX_HISTORY = 500;
/** The commands that are offered in a container, which has no client. */
const IN_CONTAINER = ["help", "exit"];

export class CommandInput {
  element = /** @type {HTMLTextAreaElement} */ (document.getElementById("docker-line"));
  #form = /** @type {HTMLFormElement} */ (this.element.form);
  #suggestions = /** @type {HTMLElement} */ (document.getElementById("suggestions"));
  /** @type {string[]} */
  #history = [];
  #recalled = 0;
  /** @type {Frame | null} */
  #frame = null;
  /** @type {ShellNames} */
  #names = {directory: "/", paths: [], aliases: {}};
  #examples = "";
  #submit;
  #interrupt;

  /**
   * @param {(text: string) => unknown} submit
   * @param {() => boolean} interrupt sends Ctrl-C, and returns whether a line was running
   */
  constructor(submit, interrupt) {
    this.#submit = submit;
    this.#interrupt = interrupt;
    this.element.onkeydown = event => this.#onKey(event);
    this.element.oninput = () => this.#draw();
    this.#form.onsubmit = event => {
      event.preventDefault();
      const text = this.element.value;
      this.set("");
      if (text.trim()) this.#send(text.includes("\n") ? text : text.trim());
    };
  }

  /** @param {string} text */
  set(text) {
    this.element.value = text;
    this.#draw();
  }

  /**
   * Gives back a text that needs more lines, such as an open quote or a here-document.
   *
   * @param {string} text
   */
  continueWith(text) {
    if (this.#history.at(-1) === text.trimEnd()) this.#recalled = --this.#history.length;
    this.set(`${text}\n${this.element.value}`);
  }

  /**
   * @param {Frame} frame
   * @param {string} fault an example; empty for none
   */
  show(frame, fault) {
    this.#frame = frame;
    const {command} = frame.orchestrator.examples;
    this.#examples = [command && this.#withProgram(command), fault].filter(Boolean).join(", ");
    this.#draw();
  }

  /** @param {ShellNames} names */
  know(names) {
    this.#names = names;
    this.#draw();
  }

  /** @param {string} words a command of the usual client */
  #withProgram(words) {
    return `${this.#frame?.orchestrator.clients[0].program} ${words}`;
  }

  /** @param {string} text */
  #send(text) {
    if (text.trimEnd() !== this.#history.at(-1)) this.#history = [...this.#history.slice(-MAX_HISTORY), text.trimEnd()];
    this.#recalled = this.#history.length;
    this.#submit(text);
  }

  /** Offers whole commands while the input is empty, and otherwise its possible next words. */
  #draw() {
    const typed = this.element.value, frame = this.#frame;
    this.element.rows = Math.min(MAX_ROWS, typed.split("\n").length);
    if (!frame) return;
    this.element.placeholder = this.#names.container ? "exit leaves it" : this.#examples;
    const commands = this.#names.container ? IN_CONTAINER : frame.orchestrator.suggestions(frame).map(words => this.#withProgram(words));
    const offers = typed ? complete(typed, frame, this.#names).choices.slice(0, MAX_CHOICES) : commands;
    if (!differs(this.#suggestions, !typed, offers)) return;
    /** @param {string} offer */
    const take = offer => {
      if (!typed) return this.#send(offer);
      this.set(this.element.value.replace(/[^\s|;&(<>]*$/, () => offer + (/[=/]$/.test(offer) ? "" : " ")));
      return this.element.focus();
    };
    setChildren(this.#suggestions, offers.map(offer => html("button", {type: "button", onclick: () => take(offer)}, offer)));
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const {value, selectionStart, selectionEnd} = this.element, {key, shiftKey, ctrlKey} = event;
    const older = key === "ArrowUp" && !value.slice(0, selectionStart).includes("\n");
    if (key === "Enter" && !shiftKey && !event.isComposing) {
      this.#form.requestSubmit();
    } else if (older || key === "ArrowDown" && !value.slice(selectionEnd).includes("\n")) {
      this.#recalled = Math.max(0, Math.min(this.#history.length, this.#recalled + (older ? -1 : 1)));
      this.set(this.#history[this.#recalled] ?? "");
    } else if (key === "c" && ctrlKey && selectionStart === selectionEnd && !String(getSelection())) {
      if (!this.#interrupt()) this.set("");
    } else if (key === "Tab" && !shiftKey && value && this.#frame) {
      // Tab leaves only an empty input, since the next blank would press Run. Escape always leaves.
      const {line} = complete(value.slice(0, selectionEnd), this.#frame, this.#names);
      this.set(line + value.slice(selectionEnd));
      this.element.setSelectionRange(line.length, line.length);
    } else {
      if (key === "Escape") this.element.blur();
      return;
    }
    event.preventDefault();
  }
}
