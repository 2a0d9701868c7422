// The button that shows Kubernetes beside a swarm, and the other side of a lesson about both.
/** @import {LivePage} from "./live-page.js" */
import {differs, html} from "../ui/dom.js";

/** @param {LivePage} page */
export function installSplitView(page) {
  const {player} = page;
  /** @type {HTMLElement} */
  const button = html("button", {id: "kubernetes", title: "Run Kubernetes beside this swarm, with the same commands and faults",
    onclick: () => page.split(!page.isSplit)}, "Compare with Kubernetes");
  player.tools.append(button);
  let said = 0, warned = 0;
  player.onFrame(() => {
    if (differs(button, page.state.beside, page.isSplit)) {
      button.hidden = page.state.beside !== "twin";
      button.ariaPressed = String(page.isSplit);
    }
    /** @type {string[]} */
    const untranslated = page.isSplit && page.otherState?.untranslated || [];
    if (untranslated.length > said) page.terminal.print(["", "Notes on this Kubernetes"], "", untranslated.slice(said).join("\n"), 0);
    said = untranslated.length;
    /** @type {string[]} */
    const missed = page.isSplit && page.otherState?.missed || [];
    if (missed.length > warned) page.terminal.print(["", "No figures to compare"], "", missed.slice(warned).join("\n"));
    warned = missed.length;
  });
  page.onChange(() => {
    // Undo replaces the world, and the other side would wait for news from the old one.
    const outdated = page.isSplit && page.otherState?.world && page.otherState.world !== page.state.world;
    if (outdated || (page.state.beside === "lesson" && !page.isSplit)) page.split(true);
  });
}
