// The table of all workloads, with its filters.
/** @import {Health} from "../model/health.js" */
/** @import {Words} from "../orchestrators/types.js" */
import {arrange, differs, html, setChildren, setText} from "../ui/dom.js";
import {byName, capital, plural} from "../ui/format.js";
import {rove} from "../ui/roving.js";

/** Rows are added in such steps while the user scrolls, since hundreds would slow down every frame. The filters always search all. */
const PAGE = 50;

/**
 * A word matches part of a workload's name, kind or reason, or the whole name of a node that it runs on.
 *
 * @param {Health} health
 * @param {string[]} typed in lower case
 */
function matches({name, group, label, mode, reason, units}, typed) {
  const text = `${name} ${group}/${label} ${mode} ${reason}`.toLowerCase();
  return typed.every(word => text.includes(word) || units.some(({machine}) => machine.toLowerCase() === word));
}

export class WorkloadTable {
  /** @type {HTMLInputElement} */
  #search = html("input", {type: "search", placeholder: "Filter", "aria-label": "Filter by name, kind, reason or node", spellcheck: "false", autocapitalize: "off"});
  /** @type {HTMLSelectElement} */
  #groups = html("select");
  #count = html("span", {role: "status"});
  #head = html("tr");
  #body = html("tbody");
  #more = html("button", {type: "button"});
  #empty = html("p");
  #scroller = html("div", {class: "table-room"}, html("table", {}, html("thead", {}, this.#head), this.#body), this.#more, this.#empty);
  element = html("div", {class: "workload-table"}, html("div", {class: "filters"}, this.#search, this.#groups, this.#count), html("div", {class: "table-place"}, this.#scroller));
  /** @type {Map<string, HTMLTableRowElement>} */
  #rows = new Map();
  #limit = PAGE;
  #keepTabStop = rove(this.#body);
  #select;

  /**
   * @param {(workload: string) => void} select
   * @param {() => void} redraw
   */
  constructor(select, redraw) {
    this.#select = select;
    this.#search.oninput = this.#groups.onchange = () => {
      this.#scroller.scrollTop = 0;
      this.#limit = PAGE;
      redraw();
    };
    this.#search.onkeydown = event => {
      if (event.key !== "ArrowDown" && event.key !== "Enter") return;
      event.preventDefault();
      this.#body.querySelector("button")?.focus();
    };
    this.#more.onclick = () => {
      this.#limit += PAGE;
      redraw();
    };
    new IntersectionObserver(entries => entries.at(-1)?.isIntersecting && this.#more.click(), {root: this.#scroller, rootMargin: "100px"}).observe(this.#more);
  }

  /** @param {string} workload */
  focus(workload) {
    (this.#rows.get(workload)?.querySelector("button") ?? this.#search).focus();
  }

  /**
   * Returns the workloads that pass the filters.
   *
   * @param {Health[]} all
   * @param {string} selected
   * @param {Words} words
   */
  draw(all, selected, words) {
    const group = this.#groups.value, typed = this.#search.value.toLowerCase().split(/\s+/).filter(Boolean);
    const groups = [...new Set([group, ...all.map(health => health.group)])].filter(Boolean).sort(byName);
    if (differs(this.#groups, groups, words.group)) {
      setChildren(this.#groups, new Option(`All ${words.group}s`, ""), groups.map(name => new Option(name, name, false, name === group)));
      this.#groups.ariaLabel = capital(words.group);
      this.#groups.hidden = !groups.length;
      setChildren(this.#head, [capital(words.workload), "Ready", "Reason", "Next"].map(title => html("th", {scope: "col"}, title)));
    }
    const passed = all.filter(health => (!group || health.group === group) && matches(health, typed)), focused = document.activeElement;
    this.#rows = new Map(passed.slice(0, this.#limit).map(health => [health.name, this.#row(health, health.name === selected)]));
    arrange(this.#body, [...this.#rows.values()]);
    // A row loses the focus when it moves.
    if (focused instanceof HTMLElement && focused !== document.activeElement) focused.focus({preventScroll: true});
    setText(this.#count, (passed.length < all.length ? `${passed.length} of ` : "") + plural(all.length, words.workload));
    setText(this.#empty, passed.length ? "" : all.length ? `No ${words.workload} matches the filter.` : "Nothing runs yet.");
    setText(this.#more, `Show the next ${Math.min(PAGE, passed.length - this.#limit)}`);
    this.#more.hidden = passed.length <= this.#limit;
    this.#keepTabStop();
    return passed;
  }

  /**
   * @param {Health} health
   * @param {boolean} selected
   */
  #row({name, label, ready, desired, tone, reason, outlook}, selected) {
    /** @type {HTMLTableRowElement} */
    const row = this.#rows.get(name) ?? html("tr", {"data-workload": name, onclick: () => this.#select(name)},
      html("th", {scope: "row"}, html("button", {type: "button", tabindex: -1}, html("span", {}, name.slice(0, -label.length)), html("wbr"), label)),
      html("td"), html("td", {}, html("span")), html("td"));
    if (!differs(row, ready, desired, tone, reason, outlook?.brief, selected)) return row;
    const [title, count, why, next] = row.cells;
    row.className = `tone-${tone}${selected ? " selected" : ""}`;
    title.children[0].ariaPressed = String(selected);
    setText(count, `${ready}/${desired}`);
    setText(why.firstChild, why.title = reason);
    setText(next, outlook?.brief ?? "");
    return row;
  }
}
