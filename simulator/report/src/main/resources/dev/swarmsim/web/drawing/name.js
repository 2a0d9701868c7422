// Names that may not fit. Real ones mostly differ at their end, as in worker-01 and worker-02.
import {html} from "../ui/dom.js";

/**
 * Returns a name that loses its middle if there is too little room.
 *
 * @param {string} name
 * @param {number} kept how many characters at its end are always shown
 * @returns {string | HTMLElement}
 */
export function clipped(name, kept) {
  // A shorter one would gain next to nothing from an ellipsis, and stays one word for a search.
  if (name.length <= kept + 3) return name;
  return html("span", {class: "clipped"}, html("span", {}, name.slice(0, -kept)), html("span", {}, name.slice(-kept)));
}
