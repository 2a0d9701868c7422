// The search field of the manual with its results, as a combobox: the arrows choose a result, and Enter opens it.
/** @import {Result} from "./search-index.js" */
import {html, setChildren, setText} from "../ui/dom.js";
import {plural} from "../ui/format.js";
import {SearchIndex} from "./search-index.js";

/** @type {Record<string, number>} */
const ARROWS = {ArrowUp: -1, ArrowDown: 1};

export class SearchBox {
  #root;
  #input;
  #panel;
  #status;
  #list;
  /** @type {Promise<SearchIndex | null> | null} */
  #index = null;
  #selected = 0;

  /**
   * @param {HTMLElement} element
   * @param {string} root the way from the page to the manual's directory
   */
  constructor(element, root) {
    this.#root = root;
    [this.#input, this.#panel] = /** @type {[HTMLInputElement, HTMLElement]} */ ([...element.children]);
    [this.#status, this.#list] = /** @type {HTMLElement[]} */ ([...this.#panel.children]);
    this.#input.onfocus = this.#input.oninput = () => this.#search();
    this.#input.onblur = () => this.#show(false);
    this.#input.onkeydown = event => this.#onKey(event);
    // The field keeps the focus, or the results would be gone before the click ends.
    this.#panel.onmousedown = event => event.preventDefault();
    this.#list.onclick = () => this.#input.blur();
    document.addEventListener("keydown", event => {
      if (event.key !== "/" || event.ctrlKey || event.metaKey || event.target === this.#input) return;
      event.preventDefault();
      this.#input.focus();
      this.#input.select();
    });
  }

  async #search() {
    const query = this.#input.value;
    this.#show(!!query.trim());
    if (!this.#index) setText(this.#status, "Loading the search…");
    const index = await (this.#index ??= SearchIndex.load(this.#root).catch(() => null));
    // The next key tries again.
    if (!index) this.#index = null;
    if (query !== this.#input.value) return;
    const results = index?.search(query) ?? [];
    setText(this.#status, !index ? "The search did not load. Check the connection, and type again."
      : results.length ? plural(results.length, "result") : `Nothing in the manual matches “${query.trim()}”.`);
    setChildren(this.#list, results.map((result, place) => this.#option(result, place)));
    this.#list.hidden = !results.length;
    this.#select(0);
  }

  /**
   * @param {Result} result
   * @param {number} place
   */
  #option({section: {address, page, heading}, excerpt}, place) {
    return html("a", {id: `manual-result-${place}`, role: "option", tabindex: -1, href: this.#root + address},
      html("b", {}, heading), page !== heading && html("small", {}, page),
      html("span", {}, excerpt.map(({text, matches}) => matches ? html("mark", {}, text) : text)));
  }

  /** @param {boolean} shown */
  #show(shown) {
    this.#panel.hidden = !shown;
    this.#input.setAttribute("aria-expanded", String(shown));
  }

  /** @param {number} place counts around both ends */
  #select(place) {
    const options = [...this.#list.children];
    this.#selected = (place + options.length) % options.length || 0;
    for (const [index, option] of options.entries()) option.setAttribute("aria-selected", String(index === this.#selected));
    this.#input.setAttribute("aria-activedescendant", options[this.#selected]?.id ?? "");
    options[this.#selected]?.scrollIntoView({block: "nearest"});
  }

  /** @param {KeyboardEvent} event */
  async #onKey(event) {
    const {key} = event, shown = !this.#panel.hidden;
    if (event.isComposing || !(key in ARROWS || key === "Enter" || key === "Escape" && shown)) return;
    event.preventDefault();
    if (!shown) return this.#search();
    if (key === "Escape") return this.#show(false);
    if (key in ARROWS) return this.#select(this.#selected + ARROWS[key]);
    // Enter may come before the index has loaded.
    await this.#index;
    /** @type {HTMLElement | undefined} */ (this.#list.children[this.#selected])?.click();
  }
}
