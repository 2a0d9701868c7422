// The live page: connects the player to the branch in view, and carries out the user's actions.
import {html, setText} from "../ui/dom.js";
import {clockText} from "../ui/format.js";
import {openMenu} from "../ui/menu.js";
import {titleOf} from "../player/player.js";
import {factsOf} from "../model/facts.js";
import {withTerms} from "../ui/glossary.js";
import {Actions, faultArguments} from "./actions.js";
import {FastForward} from "./fast-forward.js";
import {Feed, request} from "./feed.js";
import {host} from "./host.js";
import {LivePlayer} from "./live-player.js";
import {Panels} from "./panels.js";
import {PartitionPicker} from "./partition-picker.js";
import {TaskPanel} from "./task-panel.js";
import {Terminal} from "./terminal.js";

const MAIN = 1;
const DEFAULT_PORT = "2374";
const NOTICE_MILLIS = 6000;
const NOT_SENT = {ok: false, status: 0, text: ""};

export class LivePage {
  /** Slots for extensions. */
  panel = document.getElementById("panel");
  header = document.getElementById("header-slot");
  player = new LivePlayer(document.getElementById("player"), text => this.notify(text));
  terminal = new Terminal(() => this.#connect(), path => this.get(path), () => this.player.draw());
  partition = new PartitionPicker(this);
  task = new TaskPanel(this);
  panels = new Panels(this);
  /** Called when the user's input has been sent to the branch in view. */
  onInput = () => {};
  #fastForward = new FastForward(this.player, this.terminal);
  #listeners = [];
  #requested = null;
  #forking = null;
  #noticeTimer = 0;

  constructor() {
    const {player} = this;
    player.onFrame(frame => {
      this.terminal.show(player.feed.state.world);
      this.terminal.now = player.recording.end;
      this.terminal.draw(frame, player.feed.speed === 0, !this.task.isExercise);
    });
    this.#listeners.push(() => {
      this.terminal.show(player.feed.state.world);
      this.terminal.showScripted(player.recording.commands);
      this.task.refresh();
    });
    player.stage.dashboard.panel.explain = async ({name, units: [unit]}, {orchestrator}) => {
      if (!player.following) return "The explanation describes only the present. Return to now to see it.";
      const {ok, text} = await this.#explanation(orchestrator.fullName(name));
      // A workload that is known only from its units has no history of its own.
      return ok || !unit ? text : (await this.#explanation(unit.name)).text;
    };
    player.onPick((target, anchor) => this.#pick(target, anchor));
    player.otherStage.onPick = (target, anchor) => this.#pickOther(target, anchor);
  }

  get branch() { return this.player.feed?.branch ?? MAIN; }
  /** The latest responses of the feeds, without their rows. */
  get state() { return this.player.feed.state; }
  get otherState() { return this.player.other?.state; }
  get isSplit() { return !!this.player.other?.beside; }

  get(path) { return request("GET", path, this.branch); }
  post(path, body) { return request("POST", path, this.branch, body); }
  suggest(node, line) { this.terminal.suggest(node, line); }
  addStyle(href) { document.head.append(html("link", {rel: "stylesheet", href})); }

  /** Calls back now, and whenever more than heartbeats happened or another branch is shown. */
  onChange(listener) {
    this.#listeners.push(listener);
    if (this.player.recording) queueMicrotask(listener);
  }

  /** Shows a short message for a few seconds, or until the next one. */
  notify(text, lasting = false) {
    setText(document.getElementById("notice"), text);
    clearTimeout(this.#noticeTimer);
    if (text && !lasting) this.#noticeTimer = setTimeout(() => this.notify(""), NOTICE_MILLIS);
  }

  // ---- Actions

  #pick(target, anchor) {
    if (this.partition.active && target.kind === "node") return this.partition.toggle(target.name);
    const {frame} = this.player.stage;
    const open = (facts, items, note) => openMenu(anchor, {title: titleOf(target, this.player.stage.frame), facts: facts.map(withTerms), items, note});
    const past = !this.player.following && !("lesson" in document.body.dataset);
    const allowed = item => this.task.allows(item, target.name);
    open(factsOf(frame, target), new Actions(this, frame).itemsFor(target, open).filter(allowed), past && "This is the past. An action starts a new branch.");
  }

  /** In the split view, a click on a machine or link of either side acts on both. */
  #pickOther(target, anchor) {
    const {other, otherStage, stage} = this.player, facts = factsOf(otherStage.frame, target).map(withTerms);
    const own = name => stage.frame.machines[otherStage.frame.machines.findIndex(machine => machine.name === name)].name;
    const same = target.kind === "node" ? {...target, name: own(target.name)} : target.kind === "zone" ? target : target.kind === "link" && {...target, from: own(target.from), to: own(target.to)};
    if (this.isSplit && this.partition.active && target.kind === "node") return this.partition.toggle(same.name);
    const items = !this.isSplit ? [{label: `Switch to ${other.label}`, hint: "to act there", run: () => this.showBranch(other.branch)}]
      : same ? new Actions(this, stage.frame).itemsFor(same).filter(item => item.both) : [];
    openMenu(anchor, {title: titleOf(target, otherStage.frame), facts, items, note: this.isSplit && same && "An action applies to both sides."});
  }

  /** Prepares for an action: in the past it starts a branch, except in a lesson. Returns false if that failed. */
  async beginAction() {
    if (!this.player.following && !("lesson" in document.body.dataset) && !await this.fork()) return false;
    this.player.returnToNow();
    if (this.task.isExercise && this.player.feed.speed === 0) await this.player.resume();
    this.#fastForward.arm();
    setTimeout(() => this.onInput());
    return true;
  }

  /** An exercise takes all input as lines of the terminal, which make up its answer. */
  async step(text) {
    if (this.task.isExercise) return this.terminal.type(faultArguments(text));
    if (!await this.beginAction()) return NOT_SENT;
    const {feed} = this.player, reply = await feed.post("step", text);
    this.terminal.print(this.#describe(text), "", reply.ok ? "" : reply.text);
    if (!reply.ok) this.notify(reply.text);
    return reply;
  }

  /** Returns the prompt and the equivalent command. The command line reaches only the main branch at the root URL. */
  #describe(step) {
    const {state} = this.player.feed, words = step.startsWith("{") ? faultArguments(step) : step;
    if (!host.isServer || this.branch !== MAIN || location.pathname !== "/" || words === step) return ["$", words];
    return ["$", `${state.command} fault ${words}${location.port === DEFAULT_PORT ? "" : " --control " + location.host}`];
  }

  /** Prepares for a line of the terminal, whose later requests must reach the same branch. */
  async #connect() {
    if (!await this.beginAction()) return null;
    requestAnimationFrame(() => this.player.draw());
    return this.#connection(this.branch);
  }

  #connection(branch) {
    return (method, path, body) => {
      // Ctrl-C and a saved file are input too.
      if (method === "POST") setTimeout(() => this.onInput());
      return request(method, path, branch, body);
    };
  }

  /** Sends a request of earlier work again; see Terminal.repeat. */
  repeat(input, branch) {
    const {path, on, body} = input, typed = path === "step" ? this.#describe(body) : [`${on}$`, `${path === "shell" ? "" : path + " "}${body.trimEnd()}`];
    this.terminal.now = input.at;
    return this.terminal.repeat(typed, input, this.#connection(branch));
  }

  /** Runs a command of a client. */
  async run(program, node, line) {
    if (this.task.isExercise) return this.terminal.type(`${program} ${line}`, node);
    if (!await this.beginAction()) return NOT_SENT;
    const reply = this.terminal.execute([`${node}$`, `${program} ${line}`], () => this.post(`${program}?on=${encodeURIComponent(node)}`, line));
    this.player.draw();
    return reply;
  }

  async #explanation(subject) {
    const {ok, text} = await this.get(`explain?what=${encodeURIComponent(subject)}`);
    // Only a few lines are in view, so the answer goes before the history.
    return {ok, text: text.replace(/^(.*\n)((?:.*\n)*?)(conclusion: .*\n.*\n to change: .*)$/, "$1$3\n$2")};
  }

  async explain(subject) {
    const {ok, text} = await this.#explanation(subject);
    this.terminal.print(["", `Why? ${subject}`], ok ? text : "", ok ? "" : text);
    this.panels.open("terminal");
    this.terminal.reveal();
  }

  // ---- Branches

  /** Creates a branch at the time in view and shows it. Returns whether that succeeded. */
  fork() {
    return this.#forking ??= this.#fork().finally(() => { this.#forking = null; });
  }

  async #fork() {
    const at = Math.round(this.player.time), {world} = this.state;
    this.notify(`Replaying to ${clockText(at)}…`);
    const {ok, text} = await this.post(`branches?at=${at}us`);
    if (ok) await this.showBranch(JSON.parse(text).id);
    if (ok) this.terminal.inherit(world, at);
    this.notify(ok ? `${this.player.feed.label} starts at ${clockText(at)}. Press Play to run it.` : text);
    return ok;
  }

  showBranch(id) {
    this.#requested?.close();
    this.#requested = this.#open(id);
    return this.#requested.refresh();
  }

  /** Shows a branch beside the one in view; null for none. */
  compare(id) { this.#showBeside(id === null ? null : this.#open(id)); }

  /** Shows or hides the other orchestrator of the branch in view. */
  split(shown) { this.#showBeside(shown ? this.#open(this.branch, true) : null); }

  #showBeside(feed) {
    this.player.other?.close();
    this.player.other = feed;
    this.player.drawTimeline();
    this.player.draw();
  }

  async closeBranches(ids) {
    this.compare(null);
    await this.showBranch(host.hidesMain && this.state.branches.find(({id}) => id !== MAIN && !ids.includes(id))?.id || MAIN);
    for (const id of ids) {
      const {ok, text} = await request("DELETE", "branches", id);
      if (!ok) this.notify(text);
    }
    await this.player.feed.refresh();
  }

  #open(id, beside = false) {
    return new Feed(id, feed => this.player.pollMillis(feed), (feed, changed) => this.#updated(feed, changed), beside);
  }

  #updated(feed, changed) {
    const {player} = this;
    if (feed === player.other) {
      if (feed.beside && feed.problem && !feed.gone) this.notify(feed.problem);
      if (feed.gone || feed.beside && feed.problem && !feed.recording && this.state.beside === "twin") return this.compare(null);
      player.drawTimeline();
      return player.draw();
    }
    if (feed.gone && feed.branch !== MAIN && (this.#requested ?? feed) === feed) return this.showBranch(MAIN);
    this.#drawAlert(feed);
    if (!feed.recording) return;
    document.body.classList.toggle("connecting", false);
    if (feed === this.#requested) this.#switchTo(feed); else player.update(changed);
    if (changed) for (const listener of this.#listeners) queueMicrotask(listener);
  }

  #switchTo(feed) {
    const {player} = this, previous = this.branch, swapped = !this.isSplit && player.other?.branch === feed.branch;
    const twin = this.isSplit && this.state.beside === "twin" && feed.state.beside === "twin";
    this.#requested = null;
    player.feed?.close();
    player.feed = feed;
    player.other?.close();
    player.other = null;
    player.update(true);
    if (twin) this.split(true); else this.compare(swapped ? previous : null);
    if (!host.isServer) return;
    const url = new URL(location);
    if (feed.branch === MAIN) url.searchParams.delete("view"); else url.searchParams.set("view", feed.branch);
    history.replaceState(null, "", url);
  }

  #drawAlert({problem, busy, state}) {
    const breaches = state?.breaches.toSorted((a, b) => a[0] - b[0]) ?? [], [t, check, text] = breaches[0] ?? [];
    const more = breaches.length > 1 ? ` Also broken: ${breaches.slice(1).map(breach => breach[1]).join(", ")}.` : "";
    setText(document.getElementById("busy"), busy ? "swarmsim is busy. The picture continues when it answers." : "");
    document.body.classList.toggle("disconnected", !!problem);
    setText(document.getElementById("alert"), problem ? problem + (state ? " This is the last known state." : "")
      : check ? `The check ${check} broke at ${clockText(t)}: ${text.split("\n")[0]}.${more}` : "");
  }
}
