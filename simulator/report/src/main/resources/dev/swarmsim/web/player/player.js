// Plays a recording on a stage, with time controls and a timeline. Start reading here.
import {bandsOf} from "../model/bands.js";
import {SplitFigures, lagText} from "../compare/split-figures.js";
import {haveOtherOrchestrators, inOrder} from "../model/comparison.js";
import {orchestratorOf, programOf, wordsOf} from "../orchestrators/table.js";
import {differs, html, setText} from "../ui/dom.js";
import {SECOND, clockText} from "../ui/format.js";
import {frameAt} from "../model/frame.js";
import {openMenu} from "../ui/menu.js";
import {advance, quietSpeed} from "./pace.js";
import {Recording} from "../model/recording.js";
import {needsDashboard} from "../dashboard/dashboard.js";
import {factsOf} from "../model/facts.js";
import {openLegend} from "../drawing/legend.js";
import {useGlossary, withTerms} from "../ui/glossary.js";
import {latestAt} from "../model/story.js";
import {Stage} from "../drawing/stage.js";
import {TimeBar} from "./time-bar.js";
import {Timeline} from "./timeline.js";

const SLOWED = {auto: ["vote"], entries: ["vote", "entry"]};
/** Real time that a step to the next log line takes. */
const GLIDE = .5 * SECOND;
const MAX_FRAME = .25 * SECOND;
/** In a large swarm something changes in every frame; redrawing it less often keeps the motion smooth. */
const LARGE = {objects: 300, redrawMillis: 400};
const STILL = {speed: 0, minFlight: 0, slow: false};
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export const titleOf = (target, frame) => target.kind === "link" ? `Link ${target.from} – ${target.to}`
  : target.kind === "process" ? `${programOf(frame.orchestrator, target.name).name} on ${target.machine}`
  : target.kind === "zone" ? `Zone ${target.name}` : target.name;

export class Player {
  recording;
  time = 0;
  playing = false;
  /** "auto", "entries", or virtual seconds per real second. */
  pace = "auto";
  /** The result of the last advance. */
  motion = STILL;
  bar = new TimeBar(this);
  tools = this.bar.tools;
  stages = html("div", {class: "player-stages"});
  stage = new Stage(this.stages);
  /** What is shown beside the recording, as {recording, label}: another branch, or the other orchestrator. */
  other = null;
  otherStage = new Stage(this.stages);
  /** The user's choice between the dashboard and the drawing; null leaves it to the cluster's size. @type {boolean | null} */
  dashboard = null;
  dashboardButton = html("button", {type: "button", title: "Nodes by zone and a table of everything that runs, or the drawing", onclick: () => {
    this.dashboard = !this.stage.prefersDashboard;
    this.draw();
  }}, "Dashboard");
  #timeline = new Timeline(t => this.scrub(t));
  #latest = html("p", {class: "player-latest"});
  #figures = new SplitFigures();
  #frameListeners = [];
  #endListeners = [];
  #until = Infinity;
  #glide = null;
  #state = {time: 0, millis: 0};
  #lastFrameMillis = null;

  constructor(parent) {
    this.element = html("div", {class: "player"}, this.stages, this.#figures.element, this.#latest, this.bar.element, this.#timeline.element);
    this.tools.append(this.dashboardButton, html("button", {type: "button", class: "legend-button", onclick: () => this.openLegend()}, "Legend"));
    parent.append(this.element);
    this.otherStage.element.hidden = true;
    this.otherStage.onPick = (target, anchor) => openMenu(anchor, {title: titleOf(target, this.otherStage.frame), facts: factsOf(this.otherStage.frame, target).map(withTerms)});
    for (const stage of [this.stage, this.otherStage]) stage.element.addEventListener("click", () => this.focus(stage));
    this.onPick((target, anchor) => openMenu(anchor, {title: titleOf(target, this.stage.frame), facts: factsOf(this.stage.frame, target).map(withTerms)}));
  }

  get label() { return ""; }

  /** Whether both orchestrators are shown. */
  get split() { return !!this.other?.recording && haveOtherOrchestrators(this.recording, this.other.recording); }

  /** Chooses the stage that stays open where there is room for only one. */
  focus(stage) {
    for (const each of [this.stage, this.otherStage]) each.element.toggleAttribute("data-folded", each !== stage);
  }

  load(json, {at = json.from, play = false, entries = false, beside = null} = {}) {
    this.recording = new Recording(json);
    this.other = beside && {recording: new Recording(beside)};
    this.pace = entries ? "entries" : "auto";
    this.playing = false;
    this.drawTimeline();
    this.seek(at);
    if (play) this.play();
  }

  onFrame(listener) { this.#frameListeners.push(listener); }
  onEnd(listener) { this.#endListeners.push(listener); }
  onPick(listener) { this.stage.onPick = listener; }

  seek(t) {
    this.#glide = null;
    this.motion = STILL;
    this.time = Math.max(this.recording.from, Math.min(this.recording.end, Math.round(t)));
    this.draw();
  }

  play(until = Infinity) {
    this.#until = until;
    this.#glide = null;
    this.playing = true;
    this.#schedule();
  }

  pause() {
    this.playing = false;
    if (this.recording) this.seek(this.#glide?.to ?? this.time);
  }

  /** Moves forward to t in a given real time, so that the messages on the way are seen. */
  glideTo(t, duration = GLIDE) {
    this.playing = false;
    const to = Math.min(t, this.recording.end);
    this.#glide = {to, speed: (to - this.time) / duration};
    this.#schedule();
  }

  // ---- The user's controls

  toggle() {
    if (this.playing) return this.pause();
    if (this.time >= this.recording.end) this.seek(0);
    this.play();
  }

  scrub(t) {
    this.playing = false;
    this.seek(t);
  }

  /** Also stops just before a fault, where another choice could have been made. */
  back() {
    const here = this.recording.lineAt(this.time), atFault = here?.t === this.time && here.topic === "fault";
    this.scrub(atFault ? this.time - 1 : this.recording.lineAt(this.time - 1)?.t ?? 0);
  }

  next() {
    this.pause();
    this.glideTo(this.recording.lineAfter(this.time)?.t ?? Infinity);
  }

  forward() {
    this.pause();
    this.glideTo(this.time + SECOND);
  }

  setPace(pace) {
    this.pace = pace;
    this.draw();
  }

  // ---- Playback; the live page overrides the public methods

  recordings() { return [this.recording, this.other?.recording].filter(Boolean); }
  slowedFamilies() { return !this.stage.showsDashboard && SLOWED[this.pace] || []; }
  usualSpeed() { return SLOWED[this.pace] ? quietSpeed(this.recording, this.time) : this.pace; }
  timelineEnd() { return this.recording.end; }

  reachedEnd() {
    this.pause();
    for (const listener of this.#endListeners) listener();
  }

  #schedule() {
    if (this.#lastFrameMillis !== null) return;
    this.#lastFrameMillis = performance.now();
    const request = () => requestAnimationFrame(() => this.#tick());
    if (reducedMotion.matches) setTimeout(request, MAX_FRAME / 1000); else request();
  }

  #tick() {
    const elapsed = Math.min(MAX_FRAME, (performance.now() - this.#lastFrameMillis) * 1000);
    this.#lastFrameMillis = null;
    if (!this.playing && !this.#glide) return;
    this.#schedule();
    const end = this.#glide?.to ?? Math.min(this.#until, this.recording.end);
    this.motion = advance(this.recordings(), this.time, elapsed, this.#glide?.speed ?? this.usualSpeed(), this.#glide ? [] : this.slowedFamilies());
    this.time = Math.min(end, this.motion.t);
    if (this.#glide && this.time === end) return this.seek(end);
    this.draw();
    if (this.time === end) this.reachedEnd();
  }

  // ---- Drawing

  openLegend(...more) { openLegend(this.recordings().map(recording => this.frameOf(recording)), ...more); }

  frameOf(recording) {
    const minFlight = this.playing && !reducedMotion.matches ? this.motion.minFlight : 0;
    return frameAt(recording, Math.min(this.time, recording.end), minFlight, this.#state.time);
  }

  draw() {
    const large = this.stage.frame?.machines.reduce((count, machine) => count + 1 + machine.units.length, 0) > LARGE.objects;
    if (!this.playing || !large || performance.now() - this.#state.millis > LARGE.redrawMillis) {
      // The dashboard draws no log, so it need not follow each entry while it plays.
      this.#state = {time: this.playing && this.stage.showsDashboard && !this.other ? this.recording.lastChangeBeyondLogs(this.time) : this.time, millis: performance.now()};
    }
    const frame = this.frameOf(this.recording);
    useGlossary(frame.orchestrator.glossary);
    this.stage.prefersDashboard = this.otherStage.prefersDashboard = this.dashboard ?? this.recordings().some(needsDashboard);
    if (differs(this.dashboardButton, this.stage.showsDashboard)) this.dashboardButton.ariaPressed = String(this.stage.showsDashboard);
    this.#drawOther();
    this.stage.draw(frame, this.playing);
    this.drawBar();
    this.#timeline.moveCursor(this.time);
    this.#drawLatest();
    for (const listener of this.#frameListeners) listener(frame);
  }

  /** Returns the recordings with their labels. */
  #sides() {
    const sides = [this, this.other].map(({recording, label}) => ({recording, label: this.split ? wordsOf(recording).name : label}));
    return this.split ? inOrder(sides) : sides;
  }

  #drawOther() {
    const other = this.other?.recording, {split} = this;
    this.otherStage.element.toggleAttribute("hidden", !other);
    this.stages.classList.toggle("split", split);
    for (const stage of [this.stage, this.otherStage]) stage.compact = split;
    if (!other) return delete this.stage.element.dataset.branch;
    for (const [index, {recording, label}] of this.#sides().entries()) {
      const {dataset} = (recording === other ? this.otherStage : this.stage).element;
      dataset.branch = label + lagText(recording, this.time, this.other);
      dataset.side = index ? "second" : "first";
    }
    this.otherStage.draw(this.frameOf(other), this.playing);
  }

  #drawLatest() {
    this.#figures.draw(this.recording, this.split ? this.other : null, this.time);
    this.#latest.hidden = this.split;
    setText(this.#latest, latestAt(this.recording, this.time));
  }

  drawBar(running = this.playing, note = "") {
    const {slow, speed} = this.motion, automatic = this.playing && SLOWED[this.pace];
    const paceNote = automatic && (slow ? "slow motion" : speed > 1.9 && "fast forward");
    this.bar.draw(clockText(this.time, running && !slow && !(this.pace < 1) ? 0 : 3), running, this.pace, paceNote || note);
  }

  /** Returns the timeline's bands for one recording. */
  bandsFor(recording, label = "Quorum") {
    const {quorum, replicas, visitors} = bandsOf(recording), {end, faults} = recording;
    return [{label, spans: quorum, end, marks: faults},
      ...replicas.length || orchestratorOf(recording).runsWorkloads ? [{label: "Replicas", spans: replicas, end}] : [],
      ...visitors.length ? [{label: "Visitors", spans: visitors, end}] : []];
  }

  drawTimeline() {
    const bands = !this.other?.recording ? this.bandsFor(this.recording)
      : this.#sides().flatMap(({recording, label}) => this.bandsFor(recording, label).slice(0, this.split ? 3 : 2).map((band, i) => ({...band, first: !i})));
    this.#timeline.draw(this.recording.from, this.timelineEnd(), bands);
  }
}
