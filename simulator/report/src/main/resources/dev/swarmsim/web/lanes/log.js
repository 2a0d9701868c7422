// The whole log beside the lanes, with the output of commands. It follows the cursor and can be searched.
/** @import {Command, Line} from "../model/types.js" */
/** @import {Run} from "./run.js" */
import {indexAt} from "../model/recording.js";
import {outputView} from "../ui/transcript.js";
import {html, setChildren} from "../ui/dom.js";
import {clockText} from "../ui/format.js";

const PAGE_LINES = 400;
/** The page is replaced when the cursor comes this near to its end. */
const PAGE_MARGIN = 40;

/**
 * Merges the log with what commands and queries printed. An output repeats its command if another one came between.
 *
 * @param {Run} run
 * @returns {Line[]}
 */
function linesOf({recording, answers}) {
  const outputs = recording.commands.filter(({output}) => output.trim())
    .map(command => ({t: command.end, node: "", topic: "output", text: command.output, command}));
  const printed = answers.map(({t, value}) => ({t, node: "", topic: "output", text: value}));
  /** @type {(Line & {command?: Command})[]} */
  const all = [...recording.lines, ...outputs, ...printed].sort((a, b) => a.t - b.t);
  let above = "";
  return all.flatMap(line => {
    const {t, command} = line, before = above;
    if (command || line.topic === "command") above = command ? `${command.node} ${command.line}` : `${line.node} ${line.text}`;
    if (!command || above === before) return [line];
    return [{t, node: command.node, topic: "command", text: `${command.line} (from ${clockText(command.t)})`}, line];
  });
}

export class Log {
  #list = html("ol", {"aria-label": "Lines of the log"});
  #search = html("input", {type: "search", placeholder: "find", "aria-label": "Find in the log"});
  element = html("section", {class: "lane-log"}, html("header", {}, html("h2", {}, "Log"), this.#search), this.#list);
  /** @type {Line[]} */
  #all = [];
  /** @type {Line[]} */
  #found = [];
  /** @type {Element[]} the items of the page, which begins at #first */
  #items = [];
  #first = 0;
  #current = NaN;
  #cursor = 0;
  #onLine;

  /** @param {(line: Line) => void} onLine */
  constructor(onLine) {
    this.#onLine = onLine;
    this.#search.addEventListener("input", () => this.#find());
    new ResizeObserver(() => this.#scroll()).observe(this.#list);
  }

  /** @param {Run} run */
  load(run) {
    this.#all = linesOf(run);
    this.#find();
  }

  #find() {
    const word = this.#search.value.trim().toLowerCase();
    this.#found = this.#all.filter(({node, text}) => !word || `${node} ${text}`.toLowerCase().includes(word));
    this.#drawPage(indexAt(this.#found, this.#cursor));
    this.follow(this.#cursor);
  }

  /** @param {number} around */
  #drawPage(around) {
    const first = this.#first = Math.max(0, around - PAGE_LINES / 2), later = this.#found.length - first - PAGE_LINES;
    /** @param {string} words */
    const note = words => html("li", {class: "lane-more"}, words);
    this.#current = NaN;
    this.#items = this.#found.slice(first, first + PAGE_LINES).map(line => html("li", {"data-topic": line.topic},
      line.topic === "output" ? outputView(line.text) : html("button", {onclick: () => this.#onLine(line)},
        html("time", {}, clockText(line.t)), html("b", {}, line.node), html("span", {}, line.text))));
    setChildren(this.#list, first > 0 && note(`… ${first} lines before`), this.#items,
      later > 0 && note(`… ${later} lines after`), !this.#items.length && note("nothing found"));
  }

  /**
   * Marks the last line up to the cursor, and scrolls to it.
   *
   * @param {number} cursor
   */
  follow(cursor) {
    this.#cursor = cursor;
    const index = indexAt(this.#found, cursor), end = this.#first + this.#items.length;
    if (index === this.#current) return;
    const nearStart = this.#first > 0 && index < this.#first + PAGE_MARGIN;
    if (nearStart || end < this.#found.length && index > end - PAGE_MARGIN) this.#drawPage(index);
    this.#current = index;
    this.#items.forEach((item, i) => item.classList.toggle("lane-now", this.#first + i === index));
    this.#scroll();
  }

  #scroll() {
    const item = this.#items[this.#current - this.#first], list = this.#list;
    if (!(item instanceof HTMLElement)) return;
    const top = item.offsetTop - list.scrollTop;
    if (top < 30 || top > list.clientHeight - 60) list.scrollTop = item.offsetTop - list.clientHeight / 2;
  }
}
