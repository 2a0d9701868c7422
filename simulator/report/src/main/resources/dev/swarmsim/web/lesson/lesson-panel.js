// Draws one scene of a lesson beside the drawing, and reports the learner's moves.
/** @import {Evidence, Remark, State, Task} from "./state.js" */
/** @import {Answer} from "../course/progress.js" */
import {reviewOf, rich} from "../course/review.js";
import {arrange, differs, html, spoken} from "../ui/dom.js";
import {clockText, plural} from "../ui/format.js";
import {glyph} from "../ui/icons.js";
import {commandView, editView} from "../ui/transcript.js";
import {evidenceView} from "./lesson-evidence.js";
import {isDerailed} from "./state.js";

/** @typedef {"intro" | "choose" | "guess" | "task" | "playing" | "stop" | "result" | "mistake" | "end"} Scene */
/** @typedef {{move: string, label: string, primary?: boolean, href?: string}} Button */

/**
 * @typedef {object} View
 * @property {State} state
 * @property {Scene} scene
 * @property {Remark[]} remarks the sentences so far; the last one is current
 * @property {Evidence[]} evidence
 * @property {Button[]} buttons
 * @property {Answer[]} answers the first guesses so far
 * @property {number} [bestPoints]
 * @property {boolean} live
 * @property {string} note
 */

/**
 * The items in the menus of machines and tasks, by the first word of a fault.
 *
 * @type {Record<string, string | undefined>}
 */
export const MENU_ITEMS = {crash: "Crash", restart: "Restart", kill: "Kill", pause: "Pause", resume: "Resume", isolate: "Cut off"};

/** @param {string} target */
export const nameOf = target => target.slice(target.indexOf(":") + 1);

export class LessonPanel {
  #element;
  #move;
  #body = html("div", {class: "lesson-body", "aria-live": "polite"});
  #root = html("div", {class: "lesson", tabindex: -1});
  /** @type {Map<string, HTMLElement | false>} */
  #parts = new Map();
  #position = "";

  /**
   * @param {HTMLElement} element
   * @param {(move: string, index?: number) => void} move
   */
  constructor(element, move) {
    this.#element = element;
    this.#move = move;
    // At another width, as on a phone that was turned, the lines wrap differently.
    new ResizeObserver(() => differs(this.#body, element.offsetWidth) && this.#reveal(false)).observe(element);
  }

  clear() {
    this.#element.replaceChildren();
  }

  /** @param {View} view */
  draw(view) {
    const {state, scene, remarks, buttons} = view, note = scene === "intro" ? "" : view.note, {number, chosen, guessed, held} = state;
    const known = this.#parts, parts = this.#parts = new Map();
    const focused = this.#root.contains(document.activeElement) || document.activeElement === document.body;
    /**
     * Unchanged parts keep their elements, so the focus stays and screen readers announce only news.
     *
     * @type {(key: unknown[], create: () => HTMLElement | false) => HTMLElement | false}
     */
    const part = (key, create) => {
      const id = JSON.stringify([state.name, number, key]);
      parts.set(id, known.get(id) ?? create());
      return parts.get(id);
    };
    const sentences = remarks.map(remark => part(["remark", scene === "stop", remark], () => sentence(remark, scene)));
    sentences.forEach((element, index) => element && element.classList.toggle("past", index < sentences.length - 1));
    const before = /intro|choose|guess|task/.test(scene);
    const body = scene === "end" ? [part(["end", view.answers, state.points], () => summary(view))] : [
      ...before ? [...sentences, ...state.files.map(file => part(["file", file], () => evidenceView(file)))] : [],
      scene === "choose" && part(["choose"], () => this.#list(state.choices, "choose")),
      chosen >= 0 && part(["chosen", chosen], () => html("p", {class: "lesson-note"}, "Your choice: ", rich(state.choices[chosen]))),
      state.ask !== "" && scene !== "intro" && scene !== "choose" && part(["ask"], () => html("p", {class: "lesson-ask"}, rich(state.ask))),
      scene === "guess" && part(["guess", held], () => this.#list(state.options, "guess", held)),
      guessed >= 0 && scene !== "result" && part(["guessed", guessed], () => html("p", {class: "lesson-note lesson-guessed"}, "Your guess: ", rich(state.options[guessed]))),
      scene === "task" && part(["task", state.task], () => !!state.task && taskBox(state.task, view.live)),
      scene === "result" && part(["verdict", guessed, state.right, state.score, state.problems], () => verdict(state)),
      ...before ? [] : sentences,
      ...view.evidence.filter(shown => isWorthShowing(shown, state)).map(shown => part(["evidence", shown], () => evidenceView(shown))),
      note !== "" && part(["note", note], () => html("p", {class: "lesson-note lesson-status"}, note)),
    ];
    Object.assign(this.#root.dataset, {scene, step: number});
    // Time matters once the learner has set something in motion, or must do so.
    const timed = note !== "" || scene === "mistake" || scene === "end" || !before && (state.ask !== "" || !!state.task || chosen >= 0);
    this.#root.classList.toggle("timed", timed);
    const begun = !before || chosen >= 0 || guessed >= 0;
    arrange(this.#element, [this.#root]);
    arrange(this.#body, body.filter(Boolean));
    arrange(this.#root, [
      part(["head", scene === "end", begun], () => this.#head(state, begun)),
      this.#body,
      buttons.length > 0 && part(["buttons", buttons], () => this.#buttons(buttons)),
    ].filter(Boolean));
    const position = JSON.stringify([state.name, number, scene, remarks.at(-1)]);
    if (position !== this.#position) this.#reveal(focused);
    this.#position = position;
  }

  /**
   * Scrolls the panel, never the window, so that what is new is in view.
   *
   * @param {boolean} focused
   */
  #reveal(focused) {
    const body = this.#body;
    /** @type {(selector: string) => HTMLElement | undefined} */
    const last = selector => [...body.querySelectorAll(selector)].findLast(element => element.checkVisibility());
    const news = last(".lesson-list, .lesson-task") ?? last(".lesson-remark") ?? last(".lesson-verdict");
    const start = this.#root.dataset.scene === "guess" ? last(".lesson-ask") : news;
    body.scrollTop = 0;
    if (news && start) body.scrollTop = Math.min(start.offsetTop, news.offsetTop + news.offsetHeight + 6 - body.clientHeight);
    // A region that scrolls must be reachable by keyboard.
    body.tabIndex = 0;
    if (focused) (this.#root.querySelector(".primary") ?? this.#root).focus({preventScroll: true});
  }

  /**
   * @param {State} state
   * @param {boolean} begun whether there is something to retry
   */
  #head({lesson, title, number, steps, phase, maxPoints}, begun) {
    const ended = phase === "end";
    /** @type {(move: string, label: string, title: string) => HTMLElement} */
    const link = (move, label, title) => html("button", {type: "button", "data-move": move, title, onclick: () => this.#move(move)}, label);
    return html("header", {class: "lesson-head"},
      html("div", {class: "lesson-progress", "aria-hidden": "true"},
        Array.from({length: steps}, (_, index) => html("i", {class: index < number && "reached"}))),
      html("p", {class: "lesson-note"}, ended ? "Done" : `Step ${number} of ${steps}`, html("span", {class: "lesson-name"}, ` · ${lesson}`)),
      html("div", {class: "lesson-rewind"},
        (number > 1 || ended) && link("back", "Previous step", "Go back to the start of the previous step"),
        !ended && begun && link("retry", "Retry", "Go back to the start of this step")),
      html("h2", {}, !ended ? title : maxPoints ? "Your score" : "What to remember"));
  }

  /**
   * @param {string[]} texts
   * @param {string} move
   * @param {number} [held] the item that is picked already
   */
  #list(texts, move, held) {
    const waits = held !== undefined;
    return html("div", {class: `lesson-list lesson-${move}`},
      texts.map((text, index) => html("button",
        {type: "button", disabled: waits, "aria-pressed": waits && String(index === held), onclick: () => this.#move(move, index)},
        html("span", {}, rich(text, false)))),
      waits && html("p", {class: "lesson-note"}, "Your guess is in. Wait for the teacher."));
  }

  /** @param {Button[]} buttons */
  #buttons(buttons) {
    return html("footer", {class: "lesson-buttons"}, buttons.map(({move, label, primary, href}) => href
      ? html("a", {href, class: primary ? "button primary" : "button", "data-move": move}, label)
      : html("button", {type: "button", class: primary && "primary", "data-move": move, onclick: () => this.#move(move)}, label)));
  }
}

/**
 * @param {Remark} remark
 * @param {Scene} scene
 */
function sentence({at, text, targets}, scene) {
  const look = scene === "mistake" ? " lesson-mistake" : targets.length ? " pointed" : "";
  return html("p", {class: `lesson-remark${look}`}, scene === "stop" && html("time", {}, clockText(at)), rich(text));
}

/**
 * Faults and the quorum are in the drawing already, and a quiet command has nothing to show.
 *
 * @param {Evidence} shown
 * @param {State} state
 */
function isWorthShowing({kind, title, lines, failed, node}, {layers}) {
  if (kind === "picture") return !layers;
  return node ? !layers || failed || !/ (--quiet|-q) /.test(title) : lines.length > 0;
}

/**
 * @param {Task} task
 * @param {boolean} live
 */
function taskBox({text, words, solution, goal, targets}, live) {
  const verbs = new Set(words.map(line => line.split(" ")[0])), [verb] = verbs;
  const item = verbs.size === 1 && targets.length > 0 && MENU_ITEMS[verb];
  const typed = live && goal && words.flatMap((line, index) => [index ? ", then " : "", html("code", {}, line)]);
  const how = solution.length ? html("div", {class: "lesson-solution"}, solution.map(solutionView))
    : item ? html("p", {}, `Click ${targets.map(nameOf).join(" or ")}, then ${item}.`, typed && [" Or type ", ...typed, "."])
      : typed && html("p", {}, "In the terminal, that is ", typed, ".");
  return html("div", {class: "lesson-task"}, html("p", {}, html("b", {}, "Your turn: "), rich(text)), how);
}

/** @param {Evidence} part */
function solutionView({kind, title, lines, node, command = ""}) {
  return kind === "edit" ? editView(title, lines) : commandView(node ? `${node} $` : "$", command);
}

/** @param {State} state */
function verdict(state) {
  const {options, guessed, right = -1, score = [], points} = state;
  /** @type {(good: boolean, label: string, text: string) => HTMLElement} */
  const row = (good, label, text) => html("p", {class: good ? "tone-good" : "tone-bad"},
    glyph(good ? "check" : "cross"), html("span", {}, label && html("small", {}, label, spoken(": ")), rich(text)));
  if (isDerailed(state)) {
    return html("div", {class: "lesson-verdict"}, html("p", {class: "tone-tight"}, "The cluster has not done what the step expects, so its explanation would not fit."));
  }
  return (right >= 0 || score.length > 0) && html("div", {class: "lesson-verdict"},
    right >= 0 && guessed >= 0 && guessed !== right && row(false, "You guessed", options[guessed]),
    right >= 0 && row(true, guessed === right ? "You guessed right" : "What happened", options[right]),
    score.map(({text, met}) => row(met, met ? "1 point" : "No point", text)),
    score.length > 0 && html("div", {class: "lesson-note"}, `You have ${plural(points, "point")}.`));
}

/** @param {View} view */
function summary({state: {remember, points, maxPoints}, answers, bestPoints}) {
  const wrong = answers.filter(({guessed, right}) => guessed !== right), best = points >= (bestPoints ?? maxPoints);
  const record = best ? "No other choices do better." : bestPoints && `Other choices reach ${plural(bestPoints, "point")}.`;
  return html("div", {class: "lesson-summary"},
    maxPoints > 0 && html("p", {class: "lesson-score"}, html("b", {}, `${points} of ${plural(maxPoints, "point")}`), " ", record),
    // The points of a challenge would tell how to win it.
    best && html("ul", {}, remember.map(point => html("li", {}, rich(point)))),
    answers.length > 0 && html("p", {class: "lesson-ask"}, `Right guesses: ${answers.length - wrong.length} of ${answers.length}.`),
    wrong.length > 0 && html("p", {class: "lesson-note"}, wrong.length > 1 ? `These ${wrong.length} went another way than you guessed:` : "This one went another way than you guessed:"),
    wrong.map(reviewOf));
}
