// A lesson whose runs were recorded beforehand, one for each combination of choices.
/** @import {Part} from "../model/recording.js" */
/** @import {State} from "./state.js" */

/**
 * Each step has two parts of the recording: up to its start, and up to its result. A lesson about both
 * orchestrators has the same of the other one.
 *
 * @typedef {State & {parts: Part[], besideParts?: Part[]}} Step
 */

/**
 * As LessonPage.java writes it. A path lists the indexes of its steps.
 *
 * @typedef {{steps: Step[], paths: number[][], remember: string[]}} Runs
 */

/** @typedef {{chosen: number, guessed: number, solved: boolean}} Move */

/**
 * Where a learner is. The fingerprint is that of the lesson in which the moves were made.
 *
 * @typedef {{moves: Move[], ended: boolean, fingerprint: string}} Place
 */

export class RecordedLesson {
  #paths;
  #remember;

  /**
   * The learner's moves, for each step so far.
   *
   * @type {Move[]}
   */
  #moves = [];
  #ended = false;

  /** @param {Runs} runs */
  constructor({steps, paths, remember}) {
    this.#paths = paths.map(path => path.map(index => steps[index]));
    this.#remember = remember;
    // Moves are indexes, which mean something else once a step or an option has moved.
    const texts = JSON.stringify(steps.map(({number, choices, options}) => [number, choices, options]));
    this.fingerprint = ([...texts].reduce((hash, sign) => Math.imul(hash, 31) + sign.charCodeAt(0) | 0, 0) >>> 0).toString(16).padStart(8, "0");
    this.enter(1);
  }

  /**
   * Repeats the moves of an earlier visit or of a link, and returns whether they fit. If not, the lesson is at its start.
   *
   * @param {Place} place
   */
  restore({moves, ended, fingerprint}) {
    /** @type {(index: number, among: string[], open: boolean) => boolean} */
    const isOption = (index, among, open) => among.length ? index in among || open && index === -1 : index === -1;
    this.enter(1);
    const fits = fingerprint === this.fingerprint && Array.isArray(moves) && moves.length > 0 && moves.every((move, index) => {
      const open = !ended && index === moves.length - 1, step = this.#path[index];
      if (!step || !isOption(move?.chosen, step.choices, open)) return false;
      this.#moves[index] = {chosen: move.chosen, guessed: move.guessed, solved: !!move.solved || !open};
      return isOption(move.guessed, this.#path[index].options, open);
    }) && (!ended || moves.length === this.#path.length);
    if (fits) this.#ended = !!ended; else this.enter(1);
    return fits;
  }

  /** The steps of the run that the choices lead to. */
  get steps() {
    return this.#path;
  }

  /** The highest score of any run. */
  get bestPoints() {
    return Math.max(...this.#paths.map(path => path[path.length - 1].points));
  }

  /** The number of the latest step with a choice; 0 for none. */
  get latestChoice() {
    return this.#moves.findLastIndex(({chosen}) => chosen >= 0) + 1;
  }

  /** All moves so far, as LessonSessions.java repeats them. */
  get moves() {
    const steps = this.#moves.map(({chosen, guessed, solved}) => [chosen >= 0 && `choose:${chosen}`, guessed >= 0 && `guess:${guessed}`, solved && "do", "next"]);
    return steps.flat().filter(Boolean).slice(0, this.#ended ? undefined : -1).join(",");
  }

  get #path() {
    return this.#paths.find(path => this.#moves.every(({chosen}, index) => chosen < 0 || path[index].chosen === chosen)) ?? [];
  }

  get #current() {
    return this.#moves[this.#moves.length - 1];
  }

  /** @returns {State} */
  get state() {
    const step = this.#path[this.#moves.length - 1], {chosen, guessed, solved} = this.#current;
    const phase = this.#ended ? "end"
      : step.choices.length && chosen < 0 ? "choose"
        : step.options.length && guessed < 0 ? "guess"
          : step.task && !solved ? "task" : "result";
    return {...step, chosen, guessed, phase, remember: this.#remember};
  }

  /**
   * Returns a recording as far as the learner may see it; null if the lesson has none of that kind.
   *
   * @param {"parts" | "besideParts"} kind
   */
  recording(kind = "parts") {
    const {phase, number} = this.state, decided = phase === "result" || phase === "end";
    const parts = this.#path.flatMap(step => step[kind] ?? []).slice(0, 2 * number - (decided ? 0 : 1));
    return !parts.length ? null : {from: parts[0].from, end: parts[parts.length - 1].end, rows: parts.flatMap(part => part.rows)};
  }

  /** @param {number} number a step that has been reached, or the next one */
  enter(number) {
    this.#moves.splice(number - 1, Infinity, {chosen: -1, guessed: -1, solved: false});
    this.#ended = false;
  }

  /** @param {{chosen?: number, guessed?: number, solved?: boolean}} move */
  make(move) {
    Object.assign(this.#current, move);
  }

  next() {
    if (this.#moves.length < this.#path.length) this.enter(this.#moves.length + 1); else this.#ended = true;
  }
}
