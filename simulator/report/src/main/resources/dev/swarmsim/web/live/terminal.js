// The terminal: sends each line to the shell of a machine, and shows its output. Each world has its own.
/** @import {Command, Frame} from "../model/types.js" */
/** @import {Parts} from "../ui/transcript.js" */
import {ensure, isKey} from "../model/recording.js";
import {differs, html, setChildren, setText} from "../ui/dom.js";
import {store, stored} from "../ui/stored.js";
import {INTERRUPTED, commandView, outputView, resultViews} from "../ui/transcript.js";
import {CommandInput} from "./command-input.js";
import {edit, isEditing} from "./file-editor.js";

/** @typedef {{ok: boolean, status: number, text: string}} Reply */
/** @typedef {(method: string, path: string, body?: string) => Promise<Reply>} Connection sends a request to one branch */
/** @typedef {[prompt: string, command: string]} Typed */

/**
 * A command that has not ended.
 *
 * @typedef {{entry: HTMLElement, note: HTMLElement, hasOutput?: boolean, interrupt?: () => unknown}} Running
 */

const MAX_ENTRIES = 200;
const POLL_MILLIS = 200;

/** Browsers open six connections to a server, and the feeds and time controls need three. */
const MAX_RUNNING = 3;

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Returns a fault that would have an effect; empty if no machine runs.
 *
 * @param {Frame} frame
 */
function exampleFault({machines}) {
  const up = machines.filter(({state}) => state === "up"), machine = up[1] ?? up[0];
  return machine ? `crash ${machine.name}` : "";
}

export class Terminal {
  /** @type {CommandInput} */
  #line = new CommandInput(text => this.type(text), () => this.#interrupt());
  input = this.#line.element;
  #node = /** @type {HTMLSelectElement} */ (element("docker-node"));
  /** @type {Map<string, string>} the container that each machine's terminal has entered, or an empty text */
  #entered = new Map();
  #output = element("output");
  /** @type {Set<Running>} */
  #running = new Set();
  #nodeChosen = false;
  #lastRepeated = "";
  /** The present of the world in view, in virtual microseconds. */
  now = 0;
  /** @type {Frame | null} */
  #frame = null;
  /** @type {Map<string, HTMLElement>} */
  #transcripts = new Map();
  #transcript = html("div");
  /**
   * For each world, the commands of its scenario that are shown, each with its element until it has ended.
   *
   * @type {WeakMap<HTMLElement, Map<string, HTMLElement | null>>}
   */
  #scripted = new WeakMap();
  /** Whether the user has typed a line. */
  hasTyped = false;
  /** Whether the newest output is in view, because the user has not scrolled away from it. */
  #follows = true;
  #connect;
  #get;
  #onOutput;

  /**
   * @param {() => Promise<Connection | null>} connect prepares for an action in the branch in view
   * @param {(path: string) => Promise<Reply>} get reads from that branch
   * @param {() => void} onOutput called before output is scrolled into view
   */
  constructor(connect, get, onOutput) {
    this.#connect = connect;
    this.#get = get;
    this.input.onfocus = () => this.#fetchNames();
    // As when a real terminal closes. No later page could see these lines, or end them.
    addEventListener("pagehide", () => this.#running.forEach(({interrupt}) => interrupt?.()));
    this.#onOutput = onOutput;
    this.#node.onchange = () => {
      this.#nodeChosen = true;
      void this.#fetchNames();
    };
    this.#keepPlaceOnResize();
    element("interrupt").onclick = () => this.#interrupt();
    element("enlarge").onclick = () => this.#enlarge(element("enlarge").ariaPressed !== "true");
    if (stored("large terminal")) this.#enlarge(true);
  }

  /** Lines wrap anew at another width, and the browser resets the position when the layout changes. */
  #keepPlaceOnResize() {
    const output = this.#output, size = () => `${output.clientWidth} ${output.clientHeight}`;
    let known = size(), share = 0;
    output.onscroll = () => {
      if (size() !== known) return;
      this.#follows = output.scrollTop + output.clientHeight > (this.#transcript.lastChild?.offsetTop ?? 0);
      share = output.scrollTop / output.scrollHeight;
    };
    new ResizeObserver(() => {
      known = size();
      if (this.#follows) this.#scroll(); else output.scrollTop = share * output.scrollHeight;
    }).observe(output);
  }

  get busy() { return this.#running.size > 0 && !isEditing(); }

  /** Whether the world in view has had more output than the echo of a fault. */
  get hasOutput() { return "used" in this.#transcript.dataset; }

  /** A lesson on a phone shows the terminal only while it is needed. */
  focus() {
    const form = /** @type {HTMLFormElement} */ (this.input.form);
    form.classList.add("wanted");
    this.input.focus();
    form.classList.remove("wanted");
  }

  /** @param {boolean} large */
  #enlarge(large) {
    store("large terminal", large);
    element("enlarge").ariaPressed = String(large);
    this.#scroll();
  }

  /**
   * Puts a line into the input, for the user to run.
   *
   * @param {string} node
   * @param {string} line
   */
  suggest(node, line) {
    this.#node.value = node;
    this.#line.set(line);
  }

  /**
   * Shows the output of a world.
   *
   * @param {string} world
   */
  show(world) {
    const transcript = ensure(this.#transcripts, world, () => html("div"));
    if (transcript === this.#transcript) return;
    this.#transcript = transcript;
    this.#nodeChosen = false;
    this.#output.replaceChildren(transcript);
    this.#scroll();
  }

  /**
   * Gives a new branch, which is in view, what the user had typed before it began.
   *
   * @param {string} parent its world
   * @param {number} at
   */
  inherit(parent, at) {
    const earlier = /** @type {HTMLElement[]} */ ([...this.#transcripts.get(parent)?.querySelectorAll(":scope > :not(.scripted, :has(.waiting))") ?? []]);
    this.#transcript.append(...earlier.filter(({dataset}) => Number(dataset.at) <= at).map(entry => entry.cloneNode(true)));
    if (this.#transcript.querySelector(".typed + *")) this.#use();
    this.#scroll();
  }

  /**
   * Adds the commands that the scenario of the world in view has run, with their output.
   *
   * @param {Command[]} commands
   */
  showScripted(commands) {
    const shown = this.#scripted.get(this.#transcript) ?? new Map(), counts = new Map();
    this.#scripted.set(this.#transcript, shown);
    for (const {t, node, script, saved, end, exit, output} of commands) {
      if (!script) continue;
      // A recording that is loaded again has new objects, and may lack the oldest.
      const key = `${t} ${counts.set(t, (counts.get(t) ?? 0) + 1).get(t)}`;
      if (!shown.has(key)) shown.set(key, Object.assign(this.print([`${node}$`, script]), {className: "scripted"}));
      const entry = shown.get(key);
      if (!entry || end === Infinity) continue;
      shown.set(key, null);
      // A recording has both streams as one text.
      this.#fill(entry, [[exit && exit !== INTERRUPTED ? "err" : "out", output]], exit);
      if (saved !== undefined) entry.append(html("details", {}, html("summary", {}, "Saved in the editor"), outputView(saved)));
      this.#use();
      this.#scroll();
    }
  }

  /**
   * @param {Frame} frame
   * @param {boolean} paused
   * @param {boolean} takesFaults
   */
  draw(frame, paused, takesFaults) {
    for (const {entry, note, hasOutput} of this.#running) {
      const waits = !hasOutput && !isEditing() && frame.orchestrator.clients.some(({program}) => entry.firstChild?.textContent?.includes(`${program} `));
      setText(note, paused ? "Time is paused. Press Play to let this command finish." : !waits ? "Running. Ctrl-C ends it." : `Waiting for the ${frame.words.cluster}…`);
    }
    const {clients: [client], takesCommands} = frame.orchestrator, fault = takesFaults ? exampleFault(frame) : "";
    const hint = `This is a shell on the chosen machine. Type ${client ? `a ${client.program} command, ` : ""}${fault && `a fault such as ${fault}, `}or help.`;
    if (frame.machines === this.#frame?.machines && this.#transcript.dataset.hint === hint) return;
    this.#transcript.dataset.hint = hint;
    this.#frame = this.#running.size ? null : frame;
    const names = frame.machines.map(({name}) => name), up = frame.machines.filter(machine => machine.state === "up" && takesCommands(machine));
    const usable = up.some(({manager}) => manager) ? up.filter(({manager}) => manager) : up;
    if (differs(this.#node, names)) setChildren(this.#node, names.map(name => new Option(name)));
    if (!this.#nodeChosen && !this.#running.size && usable.length && !usable.some(({name}) => name === this.#node.value)) this.#node.value = usable[0].name;
    this.#line.show(frame, fault);
  }

  /**
   * Adds a command with its output, and returns its element.
   *
   * @param {Typed} typed
   * @returns {HTMLElement}
   */
  print(typed, out = "", err = "", exit = err ? 1 : 0) {
    const entry = this.#transcript.appendChild(html("div", {"data-at": this.now}, commandView(...typed)));
    if (this.#transcript.children.length > MAX_ENTRIES) this.#transcript.firstChild.remove();
    this.#fill(entry, [["out", out], ["err", err]], exit);
    this.#scroll();
    return entry;
  }

  /**
   * Runs a line in the shell of a machine, by default of the chosen one.
   *
   * @param {string} text
   */
  async type(text, node = this.#node.value) {
    this.hasTyped = true;
    const chosen = node === this.#node.value, id = Math.random().toString(36).slice(2), send = await this.#connect();
    if (!send) {
      this.#line.set(text);
      return {ok: false, status: 0, text: ""};
    }
    const reply = await this.execute([this.#entered.get(node) ? `${this.#entered.get(node)}#` : `${node}$`, text.trimEnd()], running => {
      this.#attend(running, send, node, id);
      return send("POST", `shell?on=${encodeURIComponent(node)}&id=${id}`, text);
    });
    const {incomplete, on, plain} = reply.ok ? JSON.parse(reply.text) : {incomplete: false, on: node, plain: true};
    if (incomplete) this.#line.continueWith(text);
    if (!chosen) return reply;
    // After more than one command of a client, the user works on this machine, even if its daemon stops.
    this.#nodeChosen ||= !plain;
    if (on !== node) this.#node.value = on;
    await this.#fetchNames();
    return reply;
  }

  /**
   * Gives a line that runs its output so far, its editor, and Ctrl-C.
   *
   * @param {Running} running
   * @param {Connection} send
   * @param {string} node
   * @param {string} id
   */
  #attend(running, send, node, id) {
    const path = `shell?on=${encodeURIComponent(node)}`;
    running.interrupt = () => send("POST", path, "^C");
    this.#follow(running, after => send("GET", `shell?id=${id}&after=${after}`), keys => send("POST", path, keys));
  }

  /**
   * Repeats a request of earlier work. Its editor and its Ctrl-C are among the later requests, so
   * the user gets them only through the result, which is called once all are repeated.
   *
   * @param {Typed} typed
   * @param {{path: string, on: string, body: string}} input
   * @param {Connection} send
   */
  repeat(typed, {path, on, body}, send) {
    const id = Math.random().toString(36).slice(2), reply = send("POST", `${path}?${new URLSearchParams(on ? {on, id} : {})}`, body);
    this.hasTyped = true;
    if (path === "step") this.print(typed);
    if (path === "step" || path === "shell" && isKey(body)) return () => {};
    if (path === "shell") [this.#node.value, this.#nodeChosen, this.#lastRepeated] = [on, true, id];
    /** @type {Running | undefined} */
    let own;
    this.execute(typed, running => {
      own = running;
      return reply;
    }, Infinity).then(({ok, text}) => {
      if (!ok || path !== "shell" || this.#lastRepeated !== id) return;
      this.#node.value = JSON.parse(text).on;
    });
    return () => {
      if (own && this.#running.has(own) && path === "shell") this.#attend(own, send, on, id);
      this.#drawInterrupt();
    };
  }

  /** Fetches the files and aliases of the chosen machine, for completion. */
  async #fetchNames() {
    const node = this.#node.value, {ok, text} = await this.#get(`shell?on=${encodeURIComponent(node)}`);
    if (!ok) return;
    const names = JSON.parse(text);
    this.#entered.set(node, names.container);
    if (node !== this.#node.value) return;
    this.#line.know(names);
    element("docker-sign").textContent = names.container ? `${names.container.replace(/^(.{9}).{2,}/, "$1…")} #` : "$";
  }

  /**
   * Shows the output of a line while it runs, and opens its editor.
   *
   * @param {Running} running
   * @param {(after: number) => Promise<Reply>} poll
   * @param {(keys: string) => Promise<Reply>} press
   */
  async #follow(running, poll, press) {
    for (let seen = -1; ;) {
      await new Promise(resolve => setTimeout(resolve, POLL_MILLIS));
      const reply = this.#running.has(running) && !isEditing() ? await poll(seen) : null;
      if (!this.#running.has(running)) return;
      const {changes, parts, cleared, edit: file} = reply?.ok ? JSON.parse(reply.text) : {changes: null, parts: [], cleared: false, edit: null};
      if (typeof changes !== "number" || file && isEditing()) continue;
      seen = changes;
      running.hasOutput = parts.length > 0;
      this.#update(running, parts, cleared);
      if (file) await edit(file).then(saved => press(saved === null ? ":q" : `:wq\n${saved}`));
    }
  }

  /**
   * @param {Running} running
   * @param {Parts} parts
   * @param {boolean} cleared whether it has begun a new screen, as watch does
   */
  #update({entry, note}, parts, cleared, exit = 0) {
    const output = this.#output, follows = output.scrollHeight - output.scrollTop - output.clientHeight < output.clientHeight;
    this.#fill(entry, parts, exit);
    entry.append(note);
    if (cleared && follows) this.#scroll(); else if (follows) output.scrollTop = output.scrollHeight;
  }

  /** Sends Ctrl-C to the newest line, and returns whether there is one. */
  #interrupt() {
    const newest = [...this.#running].findLast(({interrupt}) => interrupt);
    newest?.interrupt?.();
    return !!newest;
  }

  /**
   * Shows a command while it runs.
   *
   * @param {Typed} typed
   * @param {(running: Running) => Promise<Reply>} send starts it
   */
  async execute(typed, send, maxRunning = MAX_RUNNING) {
    const entry = this.print(typed);
    /** @type {Running} */
    const running = {entry, note: entry.appendChild(html("pre", {class: "printed waiting"}, "…"))};
    this.#running.add(running);
    this.#use();
    this.#scroll();
    const started = this.#running.size > maxRunning
      ? {ok: false, status: 0, text: `${MAX_RUNNING} commands are still running. End one with Ctrl-C.`} : send(running);
    this.#drawInterrupt();
    const reply = await started;
    const {out = "", err, exit = 0, parts = [["out", out], ["err", err]], cleared = false, incomplete = false} = reply.ok ? JSON.parse(reply.text) : {err: reply.text, exit: 1};
    this.#running.delete(running);
    this.#drawInterrupt();
    // watch uses the alternate screen, and never ends with 0. So only clear removes the earlier output.
    while (cleared && !exit && entry.previousSibling) entry.previousSibling.remove();
    this.#update(running, parts, cleared, exit);
    running.note.remove();
    if (incomplete || cleared && !out && !err) entry.remove();
    if (!running.hasOutput) this.#scroll();
    return reply;
  }

  #drawInterrupt() {
    element("interrupt").hidden = ![...this.#running].some(({interrupt}) => interrupt);
  }

  /** Brings the output into view; during a lesson it is shown only while the terminal has the focus. */
  reveal() {
    if (this.#output.checkVisibility()) this.#output.scrollIntoView({block: "nearest"}); else this.focus();
    this.#scroll();
  }

  /**
   * Replaces the output below a command.
   *
   * @param {HTMLElement} entry
   * @param {Parts} parts
   * @param {number} exit
   */
  #fill(entry, parts, exit) {
    const views = resultViews(parts, exit);
    entry.replaceChildren(/** @type {Node} */ (entry.firstChild), ...views);
    if (views.length) this.#use();
  }

  #use() {
    if (this.hasOutput) return;
    this.#transcript.dataset.used = "";
    this.#onOutput();
  }

  /** Shows the newest output, from its first line if it is long: that has a table's headings. */
  #scroll() {
    const entry = this.#transcript.lastChild, echo = entry?.firstChild.offsetHeight ?? 0;
    this.#follows = true;
    // Of a pasted block, only the end of the echo stays in view.
    this.#output.scrollTop = (entry?.offsetTop ?? 0) + Math.max(0, echo - this.#output.clientHeight / 3);
  }
}
