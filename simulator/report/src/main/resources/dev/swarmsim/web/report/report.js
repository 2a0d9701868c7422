// The report of a run: the player, the lanes and the log over the recording in this file. See ReportPage.java.
/** @import {Part} from "../model/recording.js" */
/** @import {Picked} from "../model/types.js" */
/** @import {Run, Verdict} from "../lanes/run.js" */
import {readData} from "../ui/embedded.js";
import {Lanes} from "../lanes/lanes.js";
import {Player} from "../player/player.js";
import {html} from "../ui/dom.js";
import {SECOND} from "../ui/format.js";
import {toggleTheme} from "../ui/theme.js";

/** @typedef {Verdict & {recording: Part, end: number}} Data */

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Returns the time of the failure, else of the first loss of quorum, else of the first fault, else the end.
 *
 * @param {Run} run
 */
function openingTime({failure, quorum, recording}) {
  const firstFault = recording.faults[0]?.t;
  const loss = quorum.find(({t, to, reach, need}) => reach < need && (t >= firstFault || to - t > SECOND));
  return failure?.t ?? loss?.t ?? firstFault ?? recording.end;
}

/**
 * Returns the button that plays the next election with a contest, preferring those that were won.
 *
 * @param {Player} player
 * @param {Run} run
 */
function electionButton(player, run) {
  const contested = run.elections.filter(({need}) => need > 1);
  const won = contested.filter(({preVote, outcome}) => !preVote && outcome?.[1]);
  const shown = won.length ? won : contested;
  function play() {
    const {t, outcome} = shown.find(election => election.t > player.time) ?? shown[0];
    player.setPace("auto");
    player.seek(t - 4 * SECOND);
    player.play((won.length && outcome ? outcome[0] : t) + SECOND);
  }
  return html("button", {hidden: !shown.length, onclick: play}, "Show an election");
}

/**
 * Applies the address: #t=75&from=60&to=90&messages=1&pick=fault:1&theme=dark, with times in seconds.
 *
 * @param {Player} player
 * @param {Lanes} lanes
 */
function readAddress(player, lanes) {
  const values = new URLSearchParams(location.hash.slice(1));
  const [t, from, to] = ["t", "from", "to"].map(name => parseFloat(values.get(name) ?? "") * SECOND);
  if (values.has("messages") || values.has("letters")) lanes.messages.checked = true;
  if (values.has("theme")) document.documentElement.dataset.theme = values.get("theme") ?? "";
  if (Number.isFinite(t)) player.scrub(t);
  if (Number.isFinite(from + to)) lanes.show(from, to);
  lanes.pick(values.get("pick") ?? "");
}

/** @param {Player} player */
function writeAddress(player) {
  if (player.playing) return;
  try {
    history.replaceState(null, "", `#t=${Math.floor(player.time) / SECOND}`);
  } catch {
    // Some viewers forbid it.
  }
}

/**
 * @param {Player} player
 * @param {Lanes} lanes
 */
function listenToKeys(player, lanes) {
  const help = /** @type {HTMLDialogElement} */ (byId("help"));
  /** @type {Record<string, () => void>} */
  const keys = {
    " ": () => player.toggle(), p: () => player.toggle(), s: () => player.forward(),
    ",": () => player.back(), ".": () => player.next(), "?": () => help.showModal(),
  };
  document.addEventListener("keydown", event => {
    const target = /** @type {Element} */ (event.target);
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.matches("[type=search], select, dialog *") || event.key === " " && target.matches("button, input, summary")) return;
    if (lanes.onKey(event) || !keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  });
  lanes.tools.append(
    html("button", {"aria-label": "Light or dark", title: "Light or dark", onclick: toggleTheme}, "◐"),
    html("button", {title: "Keys", onclick: keys["?"]}, "?"));
}

function offerCopy() {
  const button = byId("copy");
  button.hidden = !navigator.clipboard;
  button.onclick = () => navigator.clipboard.writeText(byId("repeat").textContent ?? "")
    .then(() => button.replaceChildren("Copied"), () => button.remove());
}

/** @param {Data} data */
function show(data) {
  byId("app").hidden = false;
  // The head is as high as its texts need, and the player gets the rest of the window.
  byId("app").style.setProperty("--head", `${byId("app").offsetTop}px`);
  const player = new Player(byId("player"));
  player.load({...data.recording, end: Math.max(data.end, data.recording.end)});
  const lanes = new Lanes(player, data), showFacts = player.stage.onPick;
  byId("app").append(lanes.element, lanes.side);
  player.onPick((/** @type {Picked} */ target, /** @type {HTMLElement} */ anchor) => {
    const pick = target.kind === "node" ? `node:${target.name}`
      : target.kind === "task" && lanes.run.tasks.has(target.id) && `task:${target.id}`;
    if (!pick) return showFacts(target, anchor);
    lanes.pick(pick);
    lanes.side.firstElementChild?.scrollIntoView({block: "nearest"});
  });
  player.tools.append(
    html("button", {id: "failure", title: "To the failure (v)", hidden: !data.failure, onclick: () => lanes.actions.failure()}, "Failure"),
    electionButton(player, lanes.run));
  listenToKeys(player, lanes);
  player.seek(openingTime(lanes.run));
  readAddress(player, lanes);
  addEventListener("hashchange", () => readAddress(player, lanes));
  player.onFrame(() => writeAddress(player));
  requestAnimationFrame(() => document.documentElement.setAttribute("data-drawn", "yes"));
}

offerCopy();
readData().then(show);
