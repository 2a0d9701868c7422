// The editor that vi, nano and kubectl edit open. It imitates none of them.
import {setText} from "../ui/dom.js";
import {colour} from "./yaml-colours.js";

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("file-dialog"));
const area = /** @type {HTMLTextAreaElement} */ (dialog.querySelector("textarea"));
const copy = /** @type {HTMLElement} */ (dialog.querySelector("pre"));
const hint = /** @type {HTMLElement} */ (dialog.querySelector("form span"));

/** @param {KeyboardEvent} event */
dialog.onkeydown = event => {
  if (event.key !== "s" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  dialog.close("save");
};

// In YAML, a new line needs the indentation of the one before. Only execCommand leaves the browser's undo intact.
area.onkeydown = (/** @type {KeyboardEvent} */ event) => {
  if (event.key !== "Enter" || event.isComposing) return;
  const before = area.value.slice(0, area.selectionStart), [indent] = /** @type {string[]} */ (/^ */.exec(before.slice(before.lastIndexOf("\n") + 1)));
  if (document.execCommand("insertText", false, `\n${indent}`)) event.preventDefault();
};

export const isEditing = () => dialog.open;

/**
 * @param {{name: string, text: string}} file
 * @returns {Promise<string | null>} the saved text, with a line feed at its end; null if it was not saved
 */
export function edit({name, text}) {
  setText(/** @type {HTMLElement} */ (dialog.querySelector("h2")), name);
  area.value = text;
  const draw = () => colour(area, copy, /\.ya?ml$/i.test(name));
  area.oninput = draw;
  draw();
  dialog.returnValue = "";
  // Users of vi press Escape and type :wq, which must not land in the text.
  area.onkeyup = ({key}) => { if (key === "Escape") hint.focus(); };
  dialog.oncancel = event => { if (area.value !== text) event.preventDefault(); };
  dialog.showModal();
  area.setSelectionRange(0, 0);
  area.scrollTop = 0;
  return new Promise(resolve => {
    dialog.onclose = () => resolve(dialog.returnValue === "save" ? area.value.replace(/(?<=[^\n])$/, "\n") : null);
  });
}
