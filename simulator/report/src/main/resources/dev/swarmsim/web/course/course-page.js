// Entry point of the course's front page.
/** @import {Chapter} from "./map.js" */
/** @import {Featured} from "./featured.js" */
/** @import {Runs} from "../lesson/recorded-lesson.js" */
import {Player} from "../player/player.js";
import {keepOffline} from "../site/offline.js";
import {html, setChildren} from "../ui/dom.js";
import {SECOND, plural} from "../ui/format.js";
import {store} from "../ui/stored.js";
import {toggleTheme} from "../ui/theme.js";
import {featuredExercise} from "./featured.js";
import {addressOf, courseMap, lessonsOf, suggestedLesson} from "./map.js";
import {forgetProgress} from "./progress.js";
import {courseReview} from "./review.js";

/** The drawing moves for no longer than a page may without a button that stops it. */
const SHOWCASE = 5 * SECOND;

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {Runs & {course: Chapter[], live: boolean, featured?: Featured}} */
const {course, steps, live, featured} = JSON.parse(element("data").textContent ?? "");

function draw() {
  const lessons = lessonsOf(course), next = suggestedLesson(course);
  const label = next !== lessons[0] ? `Continue: ${next?.title}` : next.name === steps[0].name ? "Start with the first minute" : `Start: ${next.title}`;
  const count = lessons.filter(({steps: length}) => length).length;
  const minutes = lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);
  setChildren(element("start"),
    next ? html("a", {class: "button primary", href: addressOf(next)}, label) : html("b", {}, "You have finished the course."),
    count > 0 && html("small", {}, `${plural(count, "lesson")}, about ${minutes} minutes in all`),
    live && html("a", {class: "button", href: "live.html"}, "Or break a cluster your own way"));
  setChildren(element("course"), courseMap(course, lesson => html("a", {href: addressOf(lesson)})), courseReview(course));
}

/** Plays the last step of the recorded lesson once. */
function showcase() {
  const player = new Player(element("showcase")), parts = steps.flatMap(step => step.parts);
  const {acted, decided = acted} = steps[steps.length - 1], still = matchMedia("(prefers-reduced-motion: reduce)").matches;
  player.dashboardButton.remove();
  player.stage.direct({layers: ["quorum", "raft", "visitors", "operator"]});
  player.load({from: parts[0].from, end: decided, rows: parts.flatMap(part => part.rows)}, {at: still ? decided : acted});
  player.onFrame(() => { player.playing &&= player.time < decided; });
  player.glideTo(decided, SHOWCASE);
  player.playing = !still;
}

if (featured) element("course").before(featuredExercise(featured, lessonsOf(course).filter(entry => !entry.steps)));
element("theme").onclick = toggleTheme;
element("forget").onclick = () => {
  for (const {name} of lessonsOf(course)) forgetProgress(name);
  store("work", null);
  draw();
};
// The back button may restore this page as it was before a lesson.
addEventListener("pageshow", draw);
draw();
showcase();
if (live) keepOffline();
