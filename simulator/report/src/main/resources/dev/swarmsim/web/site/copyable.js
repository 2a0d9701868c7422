// The parts that the dialogs for sharing have in common.
import {html} from "../ui/dom.js";
import {store, stored} from "../ui/stored.js";

/**
 * @param {string} label
 * @param {string} value
 */
export function copyable(label, value) {
  /** @type {HTMLInputElement} */
  const input = html("input", {type: "text", readonly: true, value, onfocus: () => input.select()});
  const button = html("button", {type: "button", class: /^(Link|Answer)$/.test(label) && "primary", async onclick() {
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

export const ownName = () => String(stored("name") ?? "");

/**
 * Returns the field for the name that a link carries. The browser remembers it.
 *
 * @param {string} value
 * @param {(name: string) => unknown} changed
 */
export function nameField(value, changed) {
  /** @type {HTMLInputElement} */
  const input = html("input", {type: "text", id: "own-name", maxlength: 60, autocomplete: "name", placeholder: "optional", value, oninput() {
    store("name", input.value);
    changed(input.value.trim());
  }});
  return html("div", {class: "copyable"}, html("label", {}, html("span", {}, "Your name"), input));
}
