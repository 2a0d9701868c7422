// "Try to break it": ticks off what the user has done, and folds itself away after the last item.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePlayer} from "./live-player.js" */
import {setText} from "../ui/dom.js";

/** @param {LivePlayer} player */
export function installInvitation(player) {
  const box = /** @type {HTMLDetailsElement} */ (document.getElementById("invitation")), items = [...box.querySelectorAll("li")];

  /** @type {((frame: Frame) => boolean)[]} */
  const goals = [
    ({workloads}) => workloads.length > 0,
    ({quorum, machines}) => !!quorum?.leader && machines.some(({member}) => member?.role === "leader" && !member.running),
    ({quorum}) => quorum?.writable === false,
    () => !player.following,
  ];

  player.onFrame((/** @type {Frame} */ frame) => {
    const {goal} = frame.orchestrator.examples;
    items[0].hidden = !goal;
    setText(items[0], `${goal} in the terminal.`);
    setText(items[2], `Crash another ${frame.words.manager}. What still works?`);
    for (const [i, item] of items.entries()) {
      if (item.matches(".done") || !goals[i](frame)) continue;
      item.classList.add("done");
      box.open = items.some(other => !other.matches(".done, [hidden]"));
    }
  });
}
