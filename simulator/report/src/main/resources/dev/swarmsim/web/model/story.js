// The main events of a recording, in whole sentences: faults, commands, and what came of them.
/** @import {Recording} from "./recording.js" */
/** @import {Change, Command, Line, Process, Quorum, Tone} from "./types.js" */
import {orchestratorOf, programOf} from "../orchestrators/table.js";
import {SECOND, capital, clockText, plural} from "../ui/format.js";
import {outcomeOf} from "./facts.js";
import {indexAt} from "./recording.js";

/** @typedef {{t: number, tone: Tone, text: string, subject: string}} Event */

/** An event replaces the one before it if that has the same subject and is at most this much older. */
const MERGED = 5 * SECOND;

/** Long enough for the votes of an election in slow motion, and too short to see at normal speed. */
const JUST_NOW = .01 * SECOND;

const REPAIR = /healed|restarts|resumes|starts again|power again|open again|packets again|(servers|collectors) again|is saved as/;

/** @type {Record<string, [Tone, string]>} */
const UPDATES = {
  "updating": ["none", "has started"],
  "paused": ["bad", "is paused"],
  "late": ["bad", "has missed its deadline"],
  "completed": ["good", "is complete"],
  "rollback-started": ["tight", "is being rolled back"],
  "rollback-paused": ["bad", "could not be rolled back"],
  "rollback-completed": ["good", "is rolled back"],
};

/** @type {WeakMap<Recording, Story>} */
const stories = new WeakMap();

/**
 * Returns what has just happened: the log line at t, as after a step, and otherwise the latest main event.
 *
 * @param {Recording} recording
 * @param {number} t
 */
export function latestAt(recording, t) {
  const line = recording.lineAt(t), events = storyOf(recording), event = events[indexAt(events, t)];
  if (!line || t - line.t > JUST_NOW) return event ? `${clockText(event.t)}  ${event.text}` : "";
  return `${clockText(line.t)}  ${line.node}${line.node && /task|command/.test(line.topic) ? ":" : ""} ${line.text}`;
}

/**
 * Returns the main events in order of time. Reads only what is new since the last call.
 *
 * @param {Recording} recording
 */
export function storyOf(recording) {
  const story = stories.get(recording) ?? new Story(recording);
  stories.set(recording, story);
  return story.update();
}

class Story {
  #recording;
  /** @type {Event[]} */
  #events = [];
  /** @type {Event[]} */
  #news = [];
  #read = {lines: 0, changes: 0, commands: 0};
  /** @type {Set<Command>} */
  #running = new Set();
  /** The last value of each subject. */
  #known = new Map();

  /** @param {Recording} recording */
  constructor(recording) {
    this.#recording = recording;
  }

  get #orchestrator() { return orchestratorOf(this.#recording); }
  get #words() { return this.#orchestrator.words; }

  update() {
    const {lines, changes, commands} = this.#recording, read = this.#read;
    while (read.lines < lines.length) this.#line(lines[read.lines++]);
    while (read.commands < commands.length) this.#commandStarted(commands[read.commands++]);
    while (read.changes < changes.length) this.#change(changes[read.changes++]);
    for (const command of this.#running) if (command.end < Infinity) this.#commandEnded(command);
    for (const event of this.#news.splice(0).sort((a, b) => a.t - b.t)) {
      const last = this.#events.at(-1);
      if (event.subject && last?.subject === event.subject && event.t - last.t <= MERGED) this.#events.pop();
      this.#events.push(event);
    }
    return this.#events;
  }

  /** @type {(t: number, tone: Tone, text: string, subject?: string) => void} */
  #tell = (t, tone, text, subject = "") => void this.#news.push({t, tone, text, subject});

  /**
   * Stores a subject's value, and returns the one before it.
   *
   * @param {string} subject
   * @param {unknown} value
   */
  #swap(subject, value) {
    const before = this.#known.get(subject);
    this.#known.set(subject, value);
    return before;
  }

  /** @param {Line} line */
  #line({t, node, topic, text}) {
    const sentence = `${node} ${text}`.trim().replace(/^the /, "The ");
    if (topic === "fault") this.#tell(t, REPAIR.test(text) ? "good" : "bad", sentence);
    else if (topic === "node" && /^is (set to|now a|removed)/.test(text)) this.#tell(t, "none", sentence);
    else if (topic === "raft" && text.startsWith("steps down")) this.#tell(t, "tight", `${node} steps down as leader`);
    else if (topic === "raft" && text.startsWith("starts a")) this.#candidacy(t, node);
    else if (topic === "task" && this.#orchestrator.logsFailures && /is (pending|failed|rejected): /.test(text)) this.#taskProblem(t, text);
  }

  /**
   * Tells the first candidacy after each change of the quorum; without one they repeat for ever.
   *
   * @param {number} t
   * @param {string} node
   */
  #candidacy(t, node) {
    const quorum = this.#recording.change("quorum", "", t - 1), since = quorum?.t;
    if (!quorum?.value?.leader && this.#swap("candidacy", since) !== since) this.#tell(t, "tight", `${node} has no leader and asks for votes`, "candidacy");
  }

  /**
   * @param {number} t
   * @param {string} text
   */
  #taskProblem(t, text) {
    const [, task, workload, state, error] = text.match(/^((\S+)\.\S+) is (\w+): (?:task: )?(.*)/s) ?? [];
    // A machine that returns reports the exit code 255 for the containers that it lost.
    if (!task || error.endsWith("(255)") || this.#swap(`problem ${workload}`, error) === error) return;
    this.#tell(t, "bad", `${task} ${state === "pending" ? "cannot be placed" : "fails"}: ${error}`);
  }

  /** @param {Command} command */
  #commandStarted(command) {
    this.#running.add(command);
    this.#tell(command.t, "none", `On ${command.node}: ${command.line}`);
  }

  /** @param {Command} command */
  #commandEnded(command) {
    this.#running.delete(command);
    const {tone, text} = outcomeOf(command, command.end);
    if (command.exit && tone !== "good") this.#tell(command.end, tone === "none" ? tone : "bad", `${command.line.split(/ (?=-)/)[0]}: ${text}`);
  }

  /** @param {Change} change */
  #change({t, kind, key, value: row}) {
    if (kind === "task" && row?.pod) this.#pod(t, row);
    if (!["quorum", "node", "service", "workload", "visits", "processes"].includes(kind)) return;
    // Several rows may have one time, and only the last of them was ever true.
    const value = this.#recording.value(kind, key, t), before = this.#swap(`${kind} ${key}`, value);
    if (!value || value === before) return;
    if (kind === "quorum") this.#quorum(t, value, before);
    else if (!before) return;
    else if (kind === "node") this.#node(t, value.name, value.status, before.status);
    else if (kind === "service") this.#update(t, value.name, value.update, before.update);
    else if (kind === "processes") this.#processes(t, key, value, before);
    else if (kind === "workload") this.#workload(t, key, value, before);
    else this.#visits(t, value.workload, value.percent, before.percent);
  }

  /** @type {(t: number, row: Record<string, any>) => void} */
  #pod = (t, {pod, service, state, status, error, desired, node}) => {
    // The reasons of a failing container alternate, as between ErrImagePull and ImagePullBackOff.
    if (state === "failing" && !this.#swap(`failing pod ${pod}`, true)) this.#tell(t, "bad", `${pod} fails: ${status}`, `failing pod ${service}`);
    if (state === "pending" && error && this.#swap(`problem ${service}`, error) !== error) this.#tell(t, "bad", `${pod} cannot be placed: ${error.split(/(?<=\.) /)[0]}`);
    if (!desired && error && !this.#swap(`evicted ${pod}`, true)) this.#tell(t, "tight", `${capital(this.#words.unit)}s are evicted from ${node}`, `evicted from ${node}`);
  };

  /** @type {(t: number, machine: string, now: Process[], before: Process[]) => void} */
  #processes = (t, machine, now, before) => {
    for (const [i, {name, leads}] of now.entries()) {
      const {elected, subject} = programOf(this.#orchestrator, name);
      if (elected && leads && !before[i].leads && this.#recording.faults[0]?.t < t) this.#tell(t, "good", `${capital(subject)} on ${machine} takes over`);
    }
  };

  /**
   * @param {number} t
   * @param {Quorum} now
   * @param {Quorum | undefined} before
   */
  #quorum(t, now, before) {
    if (!before) return;
    const count = `${now.reach.length} of ${plural(now.voters.length, this.#words.voter)}, ${now.need} needed`;
    if (before.writable !== now.writable) this.#tell(t, now.writable ? "good" : "bad", `The quorum is ${now.writable ? "back" : "lost"}: ${count}`);
    if (now.blocked && !before.blocked) this.#tell(t, "bad", `Writes fail: ${now.blocked}`);
    if (now.leader && (now.leader !== before.leader && now.leader !== before.rival && !before.stale.includes(now.leader))) {
      this.#tell(t, "good", `${now.leader} is elected leader${this.#words.ofGroup} for term ${now.term}`);
    }
    if (now.rival && !before.rival) this.#tell(t, "bad", `${now.leader} and ${now.rival} are both leaders`);
  }

  /** @type {(t: number, name: string, status: string, before: string) => void} */
  #node = (t, name, status, before) => {
    if (status === "down" && before !== "down") this.#tell(t, "bad", this.#orchestrator.markedDown(name));
    if (status === "ready" && before === "down") this.#tell(t, "good", `${name} is ready again`);
  };

  /** @type {(t: number, name: string, update: string, before: string) => void} */
  #update = (t, name, update, before) => {
    this.#known.set(`changing ${name}`, update === "updating" || update === "rollback-started");
    if (update !== before && UPDATES[update]) this.#tell(t, UPDATES[update][0], `The ${this.#words.update} of ${name} ${UPDATES[update][1]}`);
  };

  /** @type {(t: number, name: string, now: number[], before: number[]) => void} */
  #workload = (t, name, [desired, , running], [wasDesired, , wasRunning]) => {
    if (this.#known.get(`changing ${name}`) || !desired) return;
    const count = `${running} of ${plural(desired, this.#words.unit)}`;
    if (running < desired && running < wasRunning) this.#tell(t, running ? "tight" : "bad", `${name} is down to ${count}`, `short ${name}`);
    if (running === desired && wasRunning !== wasDesired) this.#tell(t, "good", `${name} runs ${count}`, `whole ${name}`);
  };

  /** @type {(t: number, name: string, percent: number, before: number) => void} */
  #visits = (t, name, percent, before) => {
    if (percent < before) {
      this.#known.set(`failing ${name}`, true);
      this.#tell(t, "bad", `${100 - percent} % of the visitors of ${name} fail`, `failing ${name}`);
    } else if (percent === 100 && this.#swap(`failing ${name}`, false)) {
      this.#tell(t, "good", `All visitors of ${name} are served again`);
    }
  };
}
