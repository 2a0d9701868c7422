// "Add a manager" and "Start over".
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {ORCHESTRATORS} from "../orchestrators/table.js";

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {LivePage} page
 * @param {HTMLDialogElement} dialog
 */
async function startOver(page, dialog) {
  const counts = [...dialog.querySelectorAll("input"), ...dialog.querySelectorAll("select")].map(({name, value}) => [name, value]);
  // eslint-disable-next-line no-restricted-syntax -- the released name of the route, which starts any orchestrator
  const {ok, text} = await page.post(`swarms?${new URLSearchParams(counts)}`);
  dialog.close();
  if (ok) await page.showBranch(JSON.parse(text).id); else page.notify(text);
}

/** @param {LivePage} page */
export function installClusterControls(page) {
  const dialog = /** @type {HTMLDialogElement} */ (element("start-dialog"));
  const choice = /** @type {HTMLSelectElement} */ (dialog.querySelector("select"));
  choice.append(...ORCHESTRATORS.map(({id, words}) => new Option(words.name, id)));
  element("add-manager").onclick = () => {
    const frame = /** @type {Frame} */ (page.player.stage.frame), {addManager, clients} = frame.orchestrator;
    addManager?.(frame, {run: (machine, line) => page.run(clients[0].program, machine, line), notify: text => page.notify(text)});
  };
  page.player.onFrame((/** @type {Frame} */ {orchestrator}) => {
    element("add-manager").hidden = !orchestrator.addManager;
    if (!dialog.open) choice.selectedIndex = Math.max(0, ORCHESTRATORS.indexOf(orchestrator));
  });
  // A seat of a class starts over from its own menu.
  element("start-over").hidden = location.pathname !== "/";
  element("start-over").onclick = () => dialog.showModal();
  element("start-cancel").onclick = () => dialog.close();
  dialog.onsubmit = event => {
    event.preventDefault();
    startOver(page, dialog);
  };
}
