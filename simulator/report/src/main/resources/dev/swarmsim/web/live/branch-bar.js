// The controls for branches: tabs in the header, and buttons beside the timeline.
import {differs, html, setChildren} from "../ui/dom.js";
import {clockText} from "../ui/format.js";
import {host} from "./host.js";

const button = (label, onclick, attributes = {}) => html("button", {type: "button", onclick, ...attributes}, label);

export function installBranchBar(page) {
  const {player} = page, tabs = document.getElementById("branches");
  const now = button("Now", () => player.returnToNow(), {title: "Return to the present (n)"});
  const fork = button("Branch here", () => page.fork(), {id: "branch-here", title: "Continue from this time in a copy of the cluster (b)"});
  player.bar.element.append(html("div", {id: "branching"}, now, fork));
  player.onFrame(() => {
    now.toggleAttribute("hidden", player.following);
    fork.classList.toggle("primary", !player.following && !("lesson" in document.body.dataset));
    const branches = player.feed.state.branches.filter(({id}) => id !== 1 || !host.hidesMain);
    const lesson = page.panel.hasChildNodes();
    if (!differs(tabs, branches, page.branch, player.other?.branch, lesson)) return;
    const focused = [...tabs.children].indexOf(document.activeElement);
    setChildren(tabs, branches.length > 1 && (lesson ? exit : controls)(page, branches));
    tabs.children[focused]?.focus();
  });
}

/** Returns the branch that started the cluster of another. */
function rootOf(branches, id) {
  const parent = branches.find(branch => branch.id === id)?.parent;
  return parent ? rootOf(branches, parent) : parent === 0 ? id : 1;
}

const relatives = (page, branches) => branches.filter(({id}) => rootOf(branches, id) === rootOf(branches, page.branch));

/** Undo and Retry make branches too, but a learner need not know that. A served lesson cannot be left. */
function exit(page, branches) {
  return rootOf(branches, page.branch) !== 1 && button("Leave the lesson", () => page.closeBranches(relatives(page, branches).map(({id}) => id).reverse()));
}

const named = label => host.hidesMain && label.startsWith("Scenario ") ? "Original" : label;

function controls(page, branches) {
  const compared = !page.isSplit && page.player.other?.branch;
  const tab = ({id, label, parent, at}) => button(named(label), () => page.showBranch(id),
    {"aria-pressed": String(id === page.branch), title: parent > 0 && `Branched at ${clockText(at)}`});
  const compare = ({id, label}) => button(`Compare with ${named(label)}`, () => page.compare(id === compared ? null : id), {"aria-pressed": String(id === compared)});
  const actions = [
    ...relatives(page, branches).filter(({id}) => id !== page.branch).map(compare),
    page.branch !== 1 && (!host.hidesMain || page.branch !== branches[0].id) && button("Close branch", () => page.closeBranches([page.branch])),
  ].filter(Boolean);
  return [...branches.map(tab), actions.length > 0 && html("span", {"aria-hidden": "true"}, "·"), ...actions];
}
