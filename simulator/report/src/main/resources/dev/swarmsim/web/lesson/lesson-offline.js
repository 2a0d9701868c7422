// Entry point of a lesson's self-contained page.
/** @import {Chapter} from "../course/map.js" */
/** @import {Picked} from "../model/types.js" */
/** @import {Button} from "./lesson-panel.js" */
/** @import {Runs} from "./recorded-lesson.js" */
/** @import {Remark, State} from "./state.js" */
import {addressOf, lessonAfter} from "../course/map.js";
import {placeIn, progressOf, savePlace} from "../course/progress.js";
import {factsOf} from "../model/facts.js";
import {Player, titleOf} from "../player/player.js";
import {LiveHandover} from "../site/handover.js";
import {html} from "../ui/dom.js";
import {withTerms} from "../ui/glossary.js";
import {openMenu} from "../ui/menu.js";
import {toggleTheme} from "../ui/theme.js";
import {Director} from "./director.js";
import {MENU_ITEMS, nameOf} from "./lesson-panel.js";
import {RecordedLesson} from "./recorded-lesson.js";
import {shareResult, showResult} from "./result-link.js";

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {Runs & {course: Chapter[], live: boolean, source: string}} */
const data = JSON.parse(element("data").textContent ?? "");
const lesson = new RecordedLesson(data);
lesson.restore(placeIn(lesson.state.name));
savePlace(lesson.state.name, {fingerprint: lesson.fingerprint});
const player = new Player(element("player"));

/** @type {Remark | undefined} */
let mistake;

const director = new Director(player, element("panel"), {
  live: false,
  bestPoints: lesson.bestPoints,
  move,
  follow: () => player.scrub(Infinity),
  leavePresent: () => {},
  endButtons,
});

const handover = data.live ? new LiveHandover(() => [data.source, lesson.moves, director.position]) : null;

/** @param {number} number */
function enter(number) {
  lesson.enter(number);
  director.restartStep();
}

/** @type {Record<string, (index: number, state: State) => void>} */
const MOVES = {
  choose: chosen => lesson.make({chosen}),
  guess: guessed => lesson.make({guessed}),
  do: () => lesson.make({solved: true}),
  next: () => lesson.next(),
  retry: (_, {number}) => enter(number),
  back: (_, {number, phase}) => enter(phase === "end" ? number : number - 1),
  rechoose: () => enter(lesson.latestChoice),
  restart() {
    director.restartLesson();
    enter(1);
  },
};

/**
 * @param {string} name
 * @param {number} index
 */
function move(name, index = -1) {
  if (name === "share") return share();
  mistake = undefined;
  MOVES[name]?.(index, lesson.state);
  director.followPresent();
  const {state} = lesson;
  player.load(lesson.recording(), {at: state.phase === "result" ? state.acted - 1 : Infinity, beside: /** @type {any} */ (lesson.recording("besideParts"))});
  draw();
}

function share() {
  const {name} = lesson.state, {answers} = progressOf(name);
  shareResult(lesson, placeIn(name).moves.map((made, index) => {
    const first = lesson.steps[index].options.indexOf(answers[index + 1]?.guessed);
    return {...made, guessed: first < 0 ? made.guessed : first};
  }));
}

/** The running lesson sends its learner here with #share, since only this page knows the recorded runs. */
function openLink() {
  const fragment = location.hash.slice(1);
  if (fragment.startsWith("lesson=")) showResult(data, fragment);
  if (fragment !== "share") return;
  history.replaceState(null, "", location.pathname);
  if (lesson.state.phase === "end") share();
}

function draw() {
  director.show({...lesson.state, mistake});
}

/**
 * @param {State} state
 * @returns {Button[]}
 */
function endButtons({name, points, maxPoints}) {
  const next = lessonAfter(data.course, name), again = points < lesson.bestPoints;
  return [
    ...again ? [{move: "restart", label: "Try again", primary: true}] : [],
    ...next ? [{move: "following", label: `Next: ${next.title}`, href: addressOf(next), primary: !again}] : [],
    ...lesson.latestChoice && !maxPoints ? [{move: "rechoose", label: "Try another choice"}] : [],
    {move: "share", label: "Share your result"},
    ...again ? [] : [{move: "restart", label: "Start again"}],
  ];
}

/**
 * Offers the task's action on every thing of its kind. Only the right one was recorded.
 *
 * @param {Picked} picked
 */
function itemsFor(picked) {
  const {phase, task} = lesson.state;
  if (phase !== "task" || !task || mistake || picked.kind === "link" || picked.kind === "process") return [];
  const target = `${picked.kind}:${picked.name}`, label = MENU_ITEMS[task.words[0]?.split(" ")[0]];
  if (!task.targets.some(asked => asked.startsWith(`${picked.kind}:`))) return [];
  if (task.targets.includes(target)) return [{label: task.targets.length === 1 && label || task.text, run: () => move("do")}];
  const text = `That was ${picked.name}, not ${task.targets.map(nameOf).join(" and ")}.`;
  const run = () => {
    mistake = {at: player.time, text, targets: [target]};
    draw();
  };
  return label ? [{label, run}] : [];
}

player.onPick((/** @type {Picked} */ picked, /** @type {HTMLElement} */ anchor) => {
  const facts = player.stage.frame ? factsOf(player.stage.frame, picked).map(withTerms) : [];
  openMenu(anchor, /** @type {any} */ ({title: titleOf(picked, player.stage.frame), facts, items: [...itemsFor(picked), ...handover?.menuItems ?? []]}));
});
player.otherStage.onPick = (/** @type {Picked} */ picked, /** @type {HTMLElement} */ anchor) => {
  const {frame} = player.otherStage, index = frame?.machines.findIndex(({name}) => picked.kind === "node" && name === picked.name) ?? -1;
  const same = player.stage.frame?.machines[index], facts = frame ? factsOf(frame, picked).map(withTerms) : [];
  openMenu(anchor, /** @type {any} */ ({title: titleOf(picked, frame), facts, items: same ? itemsFor({kind: "node", name: same.name}) : []}));
};
element("theme").onclick = toggleTheme;
if (handover) element("theme").before(handover.button);
if (data.course.length) element("theme").before(html("a", {class: "button", href: "index.html"}, "All lessons"));
move("");
addEventListener("hashchange", openLink);
openLink();
