// A page of advice: its copy buttons, the links to its findings, and their runs. See AdvicePage.java.
import {html} from "../ui/dom.js";
import {readData} from "../ui/embedded.js";
import {RunPlayer} from "./run-player.js";

/**
 * @param {string} label
 * @param {string} text
 */
function copyButton(label, text) {
  /** @type {HTMLElement} */
  const button = html("button", {type: "button", "aria-live": "polite", onblur: () => button.replaceChildren(label),
    onclick: () => navigator.clipboard.writeText(text).then(() => button.replaceChildren("Copied"), () => button.replaceChildren("The browser forbids copying"))}, label);
  return button;
}

function offerCopies() {
  for (const box of document.querySelectorAll(".copyable")) {
    const text = box.textContent ?? "";
    if (box.querySelector(".patch")) {
      const changed = text.replace(/^-.*\n/gm, "").replace(/^[ +]/gm, "").replace(/\n@@/g, "\n---\n#").replace(/^@@/, "#");
      box.append(copyButton("Copy diff", text), copyButton("Copy without signs", changed));
    } else {
      // With its line end, a pasted command would run immediately.
      box.append(copyButton("Copy", text.trimEnd()));
    }
  }
}

const openLinked = () => document.querySelector("details:target")?.setAttribute("open", "");

// A page that is served without TLS has no clipboard.
if (navigator.clipboard) offerCopies();
addEventListener("hashchange", openLinked);
openLinked();
readData().then(({runs}) => {
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".run"))) {
    const finding = element.closest("details");
    /** @type {RunPlayer | undefined} */
    let player;
    const update = () => {
      if (finding && !finding.open) player?.pause(); else player ??= new RunPlayer(element, runs[Number(element.dataset.run)]);
    };
    finding?.addEventListener("toggle", update);
    update();
  }
});
