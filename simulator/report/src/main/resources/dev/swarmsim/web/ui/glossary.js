// The words of Raft and of the orchestrators, explained on hover, focus and tap.
import {SHARED_GLOSSARY} from "../orchestrators/table.js";
import {html} from "./dom.js";

/** The words that are explained, and a pattern for them. */
let glossary = compiled(SHARED_GLOSSARY);

const GAP = 8;

/** @type {HTMLElement | null} */
let tip = null;

/** @param {Record<string, string>} entries */
function compiled(entries) {
  // Whole words only, and not parts of names such as manager-1.
  const words = new RegExp(`(?<![\\w.-])(${Object.keys(entries).sort((a, b) => b.length - a.length).join("|")})(s?)(?![\\w-]|\\.\\w)`, "gi");
  return {entries, words};
}

/**
 * Sets the glossary of the page, which is that of the orchestrator in view.
 *
 * @param {Record<string, string>} entries
 */
export function useGlossary(entries) {
  if (entries === glossary.entries) return;
  glossary = compiled(entries);
  for (const word of document.querySelectorAll(".term")) word.setAttribute("aria-description", entries[word.getAttribute("data-term") ?? ""] ?? "");
}

function hide() {
  tip?.remove();
  tip = null;
}

/** @param {Event} event */
function show({currentTarget}) {
  const word = /** @type {HTMLElement} */ (currentTarget), box = word.getBoundingClientRect();
  hide();
  const shown = tip = html("div", {class: "term-tip", role: "tooltip"}, glossary.entries[word.dataset.term ?? ""]);
  (word.closest("dialog") ?? document.body).append(shown);
  const below = box.bottom + GAP + shown.offsetHeight < innerHeight;
  shown.style.left = Math.max(GAP, Math.min(box.left, innerWidth - shown.offsetWidth - GAP)) + "px";
  shown.style.top = (below ? box.bottom + GAP : box.top - GAP - shown.offsetHeight) + "px";
  // The word may be redrawn while the pointer is on it, and then reports no leaving.
  for (const type of ["pointerdown", "keydown", "scroll"]) addEventListener(type, hide, {once: true, capture: true});
}

/**
 * Returns a word that shows an entry of the glossary.
 *
 * @param {string} key
 * @param {string} text
 * @returns {HTMLElement}
 */
export function term(key, text = key) {
  return html("span", {class: "term", tabindex: 0, role: "button", "data-term": key, "aria-description": glossary.entries[key],
    onmouseenter: show, onfocus: show, onclick: show, onmouseleave: hide, onblur: hide}, text);
}

/**
 * Returns a text as nodes, in which the first use of each word of the glossary is explained.
 *
 * @param {string} text
 */
export function withTerms(text) {
  /** @type {(string | HTMLElement)[]} */
  const parts = [];
  const seen = new Set();
  let end = 0;
  for (const {0: word, 1: singular, index} of text.matchAll(glossary.words)) {
    const key = singular.toLowerCase();
    if (seen.has(key)) continue;
    seen.add(key);
    parts.push(text.slice(end, index), term(key, word));
    end = index + word.length;
  }
  return [...parts, text.slice(end)].filter(Boolean);
}
