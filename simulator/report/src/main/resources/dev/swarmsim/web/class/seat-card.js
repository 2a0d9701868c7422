// One seat on the teacher's page. It is updated in place, so that the keyboard focus stays.
// The card itself has no colour: a broken swarm is usually what the lesson asked for.
import {differs, html, setChildren, setText, styled} from "../ui/dom.js";
import {plural} from "../ui/format.js";
import {letterOf} from "./histogram.js";

/** @import {Question} from "./histogram.js" */

/**
 * @typedef {object} Seat
 * @property {number} seat
 * @property {string} name
 * @property {string} branch
 * @property {boolean} away
 * @property {string} tone
 * @property {string} status
 * @property {string} [note]
 * @property {{name: string, state: string}[]} [nodes]
 * @property {number} [tasks]
 * @property {string} [lesson]
 * @property {number} [step]
 * @property {number} [steps]
 * @property {string} [phase]
 */

/**
 * Returns a seat's guess at a question, if it has guessed.
 * @param {number} seat
 * @param {Question} question
 */
function guessOf(seat, {step, options, seats, answer = -1}) {
  const option = seats.findIndex(guessers => guessers.includes(seat));
  if (option < 0) return [];
  const verdict = answer < 0 ? "" : answer === option ? "right" : "wrong";
  const mark = {"": "", right: " ✓", wrong: " ✗"}[verdict];
  const title = `Step ${step}: ${options[option]}${verdict && ` (${verdict})`}`;
  return [{verdict, title, text: `${step}: ${letterOf(option)}${mark}`}];
}

/**
 * @param {Seat} seat
 * @param {string} classLesson
 */
function progress({lesson, step = 0, steps, phase}, classLesson) {
  if (!steps) return [];
  const done = (phase === "result" || phase === "end" ? step : Math.max(0, step - 1)) / steps;
  const place = phase === "end" ? "✓ finished" : `step ${step} of ${steps}`;
  return [
    html("span", {class: "track"}, styled(html("span"), {width: `${100 * done}%`})),
    html("p", {}, lesson === classLesson ? place : `${lesson}: ${place}`),
  ];
}

export class SeatCard {
  #title = html("h2");
  #body = html("div", {class: "facts"});
  #link;

  /**
   * @param {number} number
   * @param {(question: string, path: string) => void} ask posts once the teacher has confirmed
   */
  constructor(number, ask) {
    /** @type {(label: string, question: string, path: string) => HTMLElement} */
    const button = (label, question, path) => html("button",
      {"aria-label": `${label}, seat ${number}`, onclick: () => ask(question, path)}, label);
    this.#link = html("a",
      {href: `seat/${number}/`, target: "projector", "aria-label": `Projector, seat ${number}`}, "Projector");
    this.element = html("li", {class: "seat card", "data-seat": number}, this.#title, this.#body,
      html("div", {class: "actions"}, this.#link,
        button("Reset", `Reset seat ${number} to the starting point?`, `seat/${number}/reset`),
        button("Free", `Delete the cluster and the guesses of seat ${number}?`, `free?seat=${number}`)));
  }

  /**
   * @param {Seat} seat
   * @param {{lesson: string, questions: Question[]}} state
   */
  update(seat, {lesson, questions}) {
    const guesses = questions.flatMap(question => guessOf(seat.seat, question));
    if (!differs(this.element, seat, lesson, guesses)) return;
    const name = seat.name ? `${seat.seat} · ${seat.name}` : `Seat ${seat.seat}`;
    setText(this.#title, seat.away ? `${name} (away)` : name);
    this.#link.search = seat.branch && `view=${seat.branch}`;
    setChildren(this.#body,
      progress(seat, lesson),
      guesses.length > 0 && html("div", {class: "chips"}, guesses.map(({verdict, title, text}) =>
        html("span", {class: verdict, role: "img", title, "aria-label": title}, text))),
      html("p", {class: `status tone-${seat.tone}`}, seat.status,
        seat.tasks !== undefined && ` · ${plural(seat.tasks, "task")}`),
      html("div", {class: "chips nodes"}, (seat.nodes ?? []).map(({name, state}) =>
        html("span", {class: state, role: "img", "aria-label": `${name}: ${state}`}, name))),
      seat.note && html("p", {class: "note"}, seat.note));
  }
}
