// The menu "More": "Add a manager", "Start over", scenario files, the theme and the suggestions.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {ORCHESTRATORS} from "../orchestrators/table.js";
import {setText} from "../ui/dom.js";
import {capital} from "../ui/format.js";
import {openMenu} from "../ui/menu.js";
import {toggleTheme} from "../ui/theme.js";
import {host} from "./host.js";
import {openScenario, saveScenario} from "./scenario-files.js";

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {LivePage} page
 * @param {HTMLDialogElement} dialog
 */
async function startOver(page, dialog) {
  const counts = [...dialog.querySelectorAll("input"), ...dialog.querySelectorAll("select")].map(({name, value}) => [name, value]);
  const {layout} = ORCHESTRATORS[/** @type {HTMLSelectElement} */ (dialog.querySelector("select")).selectedIndex];
  // eslint-disable-next-line no-restricted-syntax -- the released name of the route, which starts any orchestrator
  const {ok, text} = await page.post(`swarms?${new URLSearchParams([...counts, ...Object.entries(layout)])}`);
  dialog.close();
  if (ok) await page.showBranch(JSON.parse(text).id); else page.notify(text);
}

/** @param {LivePage} page */
export function installClusterControls(page) {
  const dialog = /** @type {HTMLDialogElement} */ (element("start-dialog"));
  const choice = /** @type {HTMLSelectElement} */ (dialog.querySelector("select"));
  choice.append(...ORCHESTRATORS.map(({id, words}) => new Option(words.name, id)));
  const nameManagers = () => setText(element("managers-label"), `${capital(ORCHESTRATORS[choice.selectedIndex].words.manager)}s`);
  choice.onchange = nameManagers;
  element("more").onclick = () => {
    const frame = /** @type {Frame} */ (page.player.stage.frame), {addManager, clients} = frame.orchestrator;
    const items = [
      addManager && !page.task.isExercise && {label: "Add a manager", run: () => addManager(frame, {run: (machine, line) => page.run(clients[0].program, machine, line), notify: text => page.notify(text)})},
      host.startsClusters && {label: "Start over…", hint: "another size or orchestrator", run() {
        choice.selectedIndex = Math.max(0, ORCHESTRATORS.indexOf(frame.orchestrator));
        nameManagers();
        dialog.showModal();
      }},
      host.startsClusters && {label: "Save as scenario…", hint: "to run, fuzz or shrink it", run: () => saveScenario(page)},
      host.startsClusters && {label: "Open a scenario…", hint: "as a new branch", run: () => openScenario(page)},
      ...host.menuItems,
      {label: "Light or dark", run: toggleTheme},
      element("invitation").hidden && !page.task.isExercise && !page.panel?.hasChildNodes() && {label: "Suggest what to try", run: () => page.panels.choose("invitation", true)},
    ];
    openMenu(element("more"), /** @type {any} */ ({title: "More", items: items.filter(Boolean)}));
  };
  element("start-cancel").onclick = () => dialog.close();
  dialog.onsubmit = event => {
    event.preventDefault();
    startOver(page, dialog);
  };
}
