// Leads a learner through the states of a lesson, one sentence at a time: it chooses what the panel
// shows, plays the recording from one decisive moment to the next, and points at the drawing.
/** @import {Player} from "../player/player.js" */
/** @import {Remark, State} from "./state.js" */
/** @import {Button, Scene, View} from "./lesson-panel.js" */
/** @import {Answer} from "../course/progress.js" */
import {placeIn, progressOf, savePlace, saveProgress} from "../course/progress.js";
import {LAYERS} from "../drawing/layers.js";
import {SECOND} from "../ui/format.js";
import {LessonPanel} from "./lesson-panel.js";
import {isDerailed, isWaiting, outcomeOf} from "./state.js";

/**
 * The page that a lesson plays in.
 *
 * @typedef {object} Host
 * @property {boolean} live whether the learner acts on a running swarm
 * @property {(move: string, index?: number) => void} move
 * @property {() => void} follow shows the present
 * @property {() => void} leavePresent called before the picture is set to another time
 * @property {(state: State) => Button[]} endButtons
 * @property {number} [bestPoints] the highest score that any choices reach
 */

/** @typedef {{beats: number, stops: number, outcome: number}} Position */

/** Real time from one stop to the next. Milliseconds become slow motion, and minutes pass quickly. */
const LEG = {min: 1.6 * SECOND, max: 4.5 * SECOND};

/** How long the visitors keep moving in a picture that stands still. */
const VISITORS_MILLIS = 30_000;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class Director {
  #player;
  #host;
  #panel;
  /** @type {State | null} */
  #state = null;
  #note = "";

  /** How many beats, stops and sentences of the result the learner has continued from. */
  #read = {beats: 0, stops: 0, outcome: 0};
  /** The time that the picture is at, or on its way to; null while it follows the present. */
  #goal = /** @type {number | null} */ (null);
  #travelling = false;
  #movingUntil = 0;
  /** @type {Record<number, Answer>} */
  #answers = {};

  /**
   * @param {Player} player
   * @param {HTMLElement} element
   * @param {Host} host
   */
  constructor(player, element, host) {
    this.#player = player;
    this.#host = host;
    this.#panel = new LessonPanel(element, (move, index) => this.#move(move, index));
    player.onFrame(() => {
      if (this.#travelling && this.#goal !== null && player.time >= this.#goal) this.#arrive();
    });
  }

  /**
   * @param {State | null} state null for no lesson
   * @param {string} note why nothing happens
   */
  show(state, note = "") {
    const before = this.#state;
    this.#state = state;
    this.#note = note;
    if (!state) return this.#clear();
    const untouched = state.chosen < 0 && state.guessed < 0 && state.held === undefined;
    if (state.name !== before?.name) {
      this.#answers = state.number === 1 && untouched ? {} : progressOf(state.name).answers;
    }
    if (state.name !== before?.name || state.number !== before.number) this.restartStep();
    if (!untouched || (state.task && !isWaiting(state))) this.#read.beats = state.beats.length;
    if (isWaiting(state)) this.#read.stops = this.#read.outcome = 0;
    const {name, number, chosen, guessed, phase} = state;
    savePlace(name, {moves: [...placeIn(name).moves.slice(0, number - 1), {chosen, guessed, solved: !isWaiting(state)}], ended: phase === "end"});
    this.#draw();
  }

  /** @returns {Position} how far the learner has read this step */
  get position() { return {...this.#read}; }

  set position(read) {
    this.#read = {...read};
    this.#draw();
  }

  /** Forgets what has been read of this step. The next call of show draws that. */
  restartStep() {
    this.#read = {beats: 0, stops: 0, outcome: 0};
    this.followPresent();
  }

  /** Stops holding the picture at a time of the lesson. */
  followPresent() {
    const held = this.#goal !== null;
    this.#goal = null;
    this.#travelling = false;
    if (held) this.#host.follow();
  }

  /** Forgets the lesson, so that its next state starts a new sitting. */
  restartLesson() {
    this.#state = null;
  }

  #clear() {
    this.restartStep();
    this.#panel.clear();
    this.#release();
  }

  /** @param {State} [ended] its drawing stays, without the logs, since the summary needs their room */
  #release(ended) {
    delete document.body.dataset.lesson;
    this.#movingUntil = 0;
    for (const stage of [this.#player.stage, this.#player.otherStage]) stage.direct(ended ? {layers: (ended.layers ?? LAYERS).filter(layer => layer !== "log")} : {});
  }

  /** @type {(move: string, index?: number) => void} */
  #move = (move, index) => {
    const state = this.#state;
    if (!state) return;
    if (move === "continue") {
      const scene = this.#sceneOf(state);
      this.#read[scene === "intro" ? "beats" : scene === "stop" ? "stops" : "outcome"]++;
    } else if (move === "again") {
      this.#read.stops = this.#read.outcome = 0;
      this.#hold(state.acted - 1);
    } else if (move === "skip" && this.#travelling && this.#goal !== null) {
      this.#hold(this.#goal);
    } else {
      return this.#host.move(move, index);
    }
    this.#draw();
  };

  /**
   * Returns what there is to show, if the picture were there already.
   *
   * @param {State} state
   * @returns {Scene}
   */
  #sceneOf(state) {
    const {phase, beats, stops} = state, read = this.#read;
    if (phase === "end") return "end";
    if (state.mistake) return "mistake";
    // The last beat stands beside the question, unless a file needs the room.
    if (read.beats < beats.length - (isWaiting(state) && !state.files.length ? 1 : 0)) return "intro";
    if (phase === "choose" || phase === "guess" || phase === "task") return phase;
    if (isDerailed(state)) return "result";
    return read.stops < stops.length ? "stop" : phase === "result" ? "result" : "playing";
  }

  #draw() {
    const state = this.#state;
    if (!state) return;
    const wanted = this.#sceneOf(state), scene = this.#movePicture(state, wanted) ? wanted : "playing";
    const remarks = this.#remarks(state, scene);
    if (scene === "result" || scene === "end") this.#remember(state);
    /** @type {View} */
    const view = {
      state, scene, remarks,
      evidence: state.evidence.filter(({at}) => scene === "result" || (/stop|playing/.test(scene) && at <= this.#player.time)),
      buttons: this.#buttons(state, scene, remarks),
      answers: Object.values(this.#answers),
      bestPoints: this.#host.bestPoints,
      live: this.#host.live,
      note: this.#note,
    };
    this.#panel.draw(view);
    if (scene === "end") this.#release(state); else this.#point(view);
  }

  /**
   * Returns whether the picture shows the time of a scene, and sends it there if not.
   *
   * @param {State} state
   * @param {Scene} scene
   */
  #movePicture(state, scene) {
    const player = this.#player;
    const t = scene === "stop" ? state.stops[this.#read.stops].at
      : scene === "result" ? state.decided
        : scene === "intro" && !isWaiting(state) ? state.acted - 1 : undefined;
    if (t === undefined) {
      this.followPresent();
      return true;
    }
    if (t > player.recording.end) return false;
    if (t !== this.#goal) {
      // Time has passed while the learner was reading, and nothing has happened in it.
      if (player.time < state.acted - 1) this.#hold(state.acted - 1);
      const distance = t - player.time;
      const jumps = distance <= 1 || reducedMotion.matches || isDerailed(state);
      if (jumps) this.#hold(t); else this.#travel(t, Math.max(LEG.min, Math.min(LEG.max, distance)));
    }
    return !this.#travelling;
  }

  /** @param {number} t */
  #hold(t) {
    this.#goal = t;
    this.#travelling = false;
    this.#host.leavePresent();
    this.#player.playing = false;
    this.#player.seek(t);
  }

  /**
   * @param {number} t
   * @param {number} duration real microseconds
   */
  #travel(t, duration) {
    this.#goal = t;
    this.#travelling = true;
    this.#host.leavePresent();
    this.#player.glideTo(t, duration);
    this.#player.playing = true;
  }

  #arrive() {
    this.#hold(this.#goal ?? this.#player.time);
    this.#draw();
  }

  /**
   * Returns the sentences of a scene so far. The last one is current.
   *
   * @param {State} state
   * @param {Scene} scene
   * @returns {Remark[]}
   */
  #remarks(state, scene) {
    const read = this.#read;
    switch (scene) {
      case "intro": case "choose": case "guess": return state.beats.slice(0, read.beats + 1);
      case "task": return state.options.length ? [] : state.beats;
      case "stop": return [state.stops[read.stops]];
      case "result": return outcomeOf(state).slice(0, read.outcome + 1);
      case "mistake": return state.mistake ? [state.mistake] : [];
      default: return [];
    }
  }

  /** @param {View} view */
  #point({state, scene, remarks}) {
    const {task} = state, read = this.#read;
    const said = [
      ...state.beats.slice(0, read.beats + 1),
      ...isWaiting(state) || scene === "intro" ? [] : state.stops.slice(0, read.stops + (scene === "stop" ? 1 : 0)),
      ...scene === "result" ? remarks : [],
    ];
    const layers = said.findLast(remark => remark.layers)?.layers ?? state.layers;
    const asks = scene === "task" && task?.targets.length, {targets = []} = (asks ? task : remarks.at(-1)) ?? {};
    const {stage, otherStage} = this.#player, [pointed, other] = !asks && remarks.at(-1)?.beside ? [otherStage, stage] : [stage, otherStage];
    const spoilers = scene === "stop" || scene === "result" || scene === "playing";
    document.body.dataset.lesson = state.name;
    if (scene !== "playing") this.#player.focus(pointed);
    other.direct({layers, spoilers});
    pointed.direct({layers, targets, spoilers});
    if (layers?.includes("visitors") && !reducedMotion.matches) this.#keepVisitorsMoving();
  }

  /** The dots only illustrate the share that is served, so they may move while time stands still. */
  #keepVisitorsMoving() {
    const running = performance.now() < this.#movingUntil, {stage, otherStage} = this.#player;
    this.#movingUntil = performance.now() + VISITORS_MILLIS;
    const tick = () => {
      if (performance.now() >= this.#movingUntil) return;
      if (!this.#player.playing && stage.frame) stage.draw(stage.frame, true);
      if (!this.#player.playing && this.#player.split && otherStage.frame) otherStage.draw(otherStage.frame, true);
      requestAnimationFrame(tick);
    };
    if (!running) requestAnimationFrame(tick);
  }

  /**
   * @param {State} state
   * @param {Scene} scene
   * @param {Remark[]} remarks
   * @returns {Button[]}
   */
  #buttons(state, scene, remarks) {
    const proceed = {move: "continue", label: "Continue", primary: true};
    const next = {move: "next", label: state.number === state.steps ? "Finish" : "Next step", primary: true};
    switch (scene) {
      case "intro": case "stop": return [proceed];
      case "task": {
        const byHand = state.task?.goal && state.task.targets.length;
        return [byHand ? {move: "do", label: "Do it for me"} : {move: "do", label: "Do it", primary: true}];
      }
      case "playing": return [{move: "skip", label: "Skip the wait"}];
      case "mistake": return [{move: "undo", label: "Undo", primary: true}];
      case "result":
        if (isDerailed(state)) return [{move: "retry", label: "Try this step again", primary: true}, {move: "next", label: "Continue anyway"}];
        if (remarks.length < outcomeOf(state).length) return [proceed];
        return state.stops.length ? [next, {move: "again", label: "Watch again"}] : [next];
      case "end": return this.#host.endButtons(state);
      default: return [];
    }
  }

  /**
   * Keeps the first guess of each step, and how far the learner has come.
   *
   * @param {State} state
   */
  #remember(state) {
    const {name, number, ask, options, guessed, right = -1, replies = [], phase} = state, known = progressOf(name);
    if (guessed >= 0 && right >= 0 && !isDerailed(state)) {
      const reply = replies[guessed].map(({text}) => text).join(" ");
      this.#answers[number] ??= {ask, guessed: options[guessed], right: options[right], reply};
    }
    const points = phase === "end" ? Math.max(known.points, state.points) : known.points;
    saveProgress(name, {step: number, done: known.done || phase === "end", answers: this.#answers, points, maxPoints: state.maxPoints});
  }
}
