// Entry point of the live page: its parts, its keys and its help.
import {installBranchBar} from "./branch-bar.js";
import {installClusterControls} from "./cluster-controls.js";
import {EXTENSIONS} from "./extensions.js";
import {host} from "./host.js";
import {installInvitation} from "./invitation.js";
import {LivePage} from "./live-page.js";
import {installStory} from "./story-panel.js";

export const page = new LivePage();
const {player} = page;

function showHelp() {
  const {recording, hash} = player.feed.state;
  const help = document.getElementById("help").content.cloneNode(true);
  help.querySelector(".session").textContent = `Recording: ${recording}. Trace hash: ${hash}.`;
  player.openLegend(help);
}

const KEYS = {
  "p": () => player.toggle(),
  ",": () => player.back(),
  ".": () => player.next(),
  "s": () => player.forward(),
  "n": () => player.returnToNow(),
  "b": () => page.fork(),
  "/": () => {
    page.panels.open("terminal");
    page.terminal.focus();
  },
  "?": showHelp,
  "Escape": () => page.partition.choose([]),
};

function onKey(event) {
  const action = KEYS[event.key === " " && event.target === document.body ? "p" : event.key];
  if (!action || event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, select, textarea, dialog")) return;
  event.preventDefault();
  action();
}

/** Chooses the nodes in a URL such as /#m2,m3, once. */
function chooseLinkedNodes() {
  const names = location.hash.slice(1).split(",").filter(name => player.stage.frame.machines.some(node => node.name === name));
  if (!names.length) return;
  page.partition.choose(names);
  history.replaceState(null, "", location.pathname + location.search);
}

// Help has the legend, and the logs have a panel of their own.
player.tools.replaceChildren(player.dashboardButton);
player.stage.omitted = player.otherStage.omitted = ["log"];
installStory(player);
installInvitation(page);
installClusterControls(page);
installBranchBar(page);
await new Promise(loaded => {
  page.onChange(loaded);
  page.showBranch(host.firstBranch);
});
document.addEventListener("keydown", onKey);
document.getElementById("help-button").onclick = showHelp;
chooseLinkedNodes();
for (const install of EXTENSIONS) install(page);
document.documentElement.dataset.drawn = "yes";
