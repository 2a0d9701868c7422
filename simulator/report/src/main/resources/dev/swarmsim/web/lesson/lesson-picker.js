// The course in the live page. Each lesson starts on a swarm of its own, as a branch beside the served one.
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Frame} from "../model/types.js" */
/** @import {Chapter} from "../course/map.js" */
import {courseMap} from "../course/map.js";
import {progressOf} from "../course/progress.js";
import {courseReview} from "../course/review.js";
import {host} from "../live/host.js";
import {differs, html, setChildren, setText} from "../ui/dom.js";

export class LessonPicker {
  /**
   * None where lessons cannot be started.
   *
   * @type {Chapter[]}
   */
  chapters = [];
  #page;
  #onStart;
  /** @type {HTMLDialogElement} */
  #dialog = html("dialog", {class: "card lesson-picker", "aria-label": "Lessons"});

  /**
   * @param {LivePage} page
   * @param {() => void} onStart
   */
  constructor(page, onStart) {
    this.#page = page;
    this.#onStart = onStart;
  }

  /** Adds the button to the header, and offers the first lesson to a newcomer. */
  async install() {
    // The list of lessons may take seconds, and the offer belongs on the first screen.
    const offer = /** @type {HTMLElement} */ (document.getElementById("first-minute"));
    this.#page.player.onFrame((/** @type {Frame} */ {orchestrator: {firstLesson: {name, title}}}) => {
      if (!differs(offer, name)) return;
      setText(offer.lastChild, title);
      offer.hidden = progressOf(name).done;
      offer.onclick = () => this.start(name);
    });
    this.#page.player.draw();
    const {ok, text} = await this.#page.get("lessons?by=chapter");
    if (!ok) return offer.remove();
    this.chapters = JSON.parse(text);
    document.body.append(this.#dialog);
    // On a site, the logo leads to the course.
    if (!host.openLesson) this.#page.header?.append(html("button", {type: "button", onclick: () => this.open()}, "Lessons"));
  }

  open() {
    setChildren(this.#dialog,
      html("header", {}, html("h2", {}, "Guess first, then do it, then see why"),
        html("button", {type: "button", onclick: () => this.#dialog.close()}, "Close")),
      courseMap(this.chapters, ({name}) => html("button", {type: "button", onclick: () => this.start(name)})),
      courseReview(this.chapters));
    this.#dialog.showModal();
  }

  /** @param {string} name */
  async start(name) {
    this.#dialog.close();
    if (host.openLesson) return host.openLesson(name);
    const page = this.#page, previous = page.branch;
    page.notify("Opening the lesson…", true);
    // The server closes the previous lesson's branch, which must not be in view then.
    if (page.panel?.hasChildNodes() && previous !== 1) await page.showBranch(1);
    const {ok, text} = await page.post(`lessons?name=${name}`);
    if (!ok) return page.notify(text);
    this.#onStart();
    await page.showBranch(JSON.parse(text).id);
    page.notify("");
  }
}
