// The rows of DiagramRecorder.java, indexed by time. A live page appends to them; a file has them all.
/** @import {Change, Command, EntryName, Line, Message} from "./types.js" */

/** @typedef {{from: number, end: number, detailsFrom?: number, rows: [t: number, kind: string, key: any, value: any][]}} Part */

/** Flight time shown for a message that never arrives. */
const LOST_FLIGHT = 1500;

/**
 * Returns whether a text goes to a line that runs, and is no command: Ctrl-C, or the end of an edit.
 *
 * @param {string} text
 */
export const isKey = text => /^(\^C|:q|:wq)(\s|$)/.test(text);

/** Messages of one kind and link within this time form a burst. */
const BURST = 200_000;

/**
 * Returns the index of the last item at or before t, or -1.
 *
 * @param {{t: number}[]} items sorted by time
 * @param {number} t
 */
export function indexAt(items, t) {
  let low = 0, high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle].t <= t) low = middle + 1; else high = middle;
  }
  return low - 1;
}

/** @param {string} kind */
function familyOf(kind) {
  if (/VOTE|TIMEOUT/.test(kind)) return "vote";
  return /APPEND|SNAPSHOT/.test(kind) ? "entry" : "heartbeat";
}

/**
 * Returns the value of a key, after creating it if necessary.
 *
 * @template K, V
 * @param {Map<K, V>} map
 * @param {K} key
 * @param {() => V} create
 */
export function ensure(map, key, create) {
  if (!map.has(key)) map.set(key, create());
  return /** @type {V} */ (map.get(key));
}

export class Recording {
  /**
   * Further kinds of rows that stand alone. Rows of all other kinds hold until the next one of their key.
   *
   * @type {Set<string>}
   */
  static eventKinds = new Set();

  from = 0;
  end = 0;
  size = 0;
  /** @type {Change[]} */
  changes = [];
  /** @type {Line[]} */
  lines = [];
  /** @type {Line[]} */
  faults = [];
  /** @type {Command[]} */
  commands = [];
  /**
   * The indexes of the major log entries, in the order of their writing.
   *
   * @type {number[]}
   */
  namedIndexes = [];
  /** @type {Record<Message["family"], Message[]>} */
  messages = {vote: [], entry: [], heartbeat: []};

  /** @type {Map<string, Map<string, Change[]>>} */
  #tracks = new Map();
  /** @type {Map<string, Change[]>} */
  #events = new Map();
  /** @type {Map<number, Message>} */
  #inFlight = new Map();
  /** @type {Map<string, number>} */
  #burstStarts = new Map();
  /** @type {Map<number, Command>} */
  #running = new Map();
  /** @type {Map<string, EntryName>} */
  #entryNames = new Map();
  /** @type {Map<string, number>} */
  #versions = new Map();
  /** @type {Map<string, number>} */
  #firstVersions = new Map();
  /** @type {Map<string, {now: number, peak: number}>} */
  #counts = new Map();

  /** @param {Part} part */
  constructor(part) {
    this.from = part.from;
    this.detailsFrom = part.detailsFrom ?? 0;
    this.append(part);
  }

  /** @param {Part} part */
  append({end, rows}) {
    this.end = end;
    this.size += rows.length;
    for (const [t, kind, key, value] of rows) this.#add({t, kind, key, value});
  }

  /** @param {Change & {key: any}} row */
  #add(row) {
    const {t, kind, key, value} = row;
    switch (kind) {
      case "line": return this.#logged({t, node: key, topic: value[0], text: value[1]});
      case "entry": return this.#entry(t, key, value);
      case "sent": return this.#sent(t, key, value);
      case "arrived": return this.#arrived(t, key);
      case "command": return this.#commandStarted(t, key, value);
      case "committed": return Object.assign(this.#running.get(key) ?? {}, {committed: t});
      case "result": return Object.assign(this.#running.get(key) ?? {}, {end: t, exit: value[0], output: value[1]});
      default: return Recording.eventKinds.has(kind) ? this.events(kind).push(row) : this.#changed(row);
    }
  }

  /**
   * @param {number} t
   * @param {number} index
   * @param {[number, number, string, boolean]} value
   */
  #entry(t, index, [group, term, text, caused]) {
    // Nobody has watched the entries from before the recording, such as those that formed the cluster.
    const major = caused && (t > this.from || this.commands.length > 0);
    this.#entryNames.set(`${group} ${term} ${index}`, {text, major});
    if (major) this.namedIndexes.push(index);
  }

  /** @param {Line} line */
  #logged(line) {
    if (line.topic === "command" && isKey(line.text.replace(/^shell /, ""))) return;
    // The log counts each direction between all machines, but only the links of managers are drawn.
    if (line.topic === "fault") line.text = line.text.replace(/ \(\d+ links?\)$/, "");
    this.lines.push(line);
    if (line.topic === "fault") this.faults.push(line);
  }

  /**
   * @param {number} t
   * @param {number} id
   * @param {[string, string, string, number, number, number]} value
   */
  #sent(t, id, [from, to, kind, first, second, term]) {
    const stream = `${from} ${to} ${kind}`, inBurst = t - (this.#burstStarts.get(stream) ?? -Infinity) < BURST;
    if (!inBurst) this.#burstStarts.set(stream, t);
    /** @type {Message} */
    const message = {t, inBurst, until: t + LOST_FLIGHT, arrived: Infinity, lost: true, from, to, kind, first, second, term, family: familyOf(kind)};
    this.messages[message.family].push(message);
    this.#inFlight.set(id, message);
  }

  /**
   * @param {number} t
   * @param {number} id
   */
  #arrived(t, id) {
    const message = this.#inFlight.get(id);
    this.#inFlight.delete(id);
    if (!message) return;
    message.arrived = t;
    // TCP delivers it after the cut has healed. Until then it has to look stopped.
    if (this.value("cut", message.from, message.t)?.includes(message.to)) return;
    Object.assign(message, {until: Math.max(t, message.t + 1), lost: false});
  }

  /**
   * @param {number} t
   * @param {number} id
   * @param {[string, string, string?]} value
   */
  #commandStarted(t, id, [node, line, script]) {
    if (isKey(script ?? line)) {
      const editor = this.commands.findLast(open => open.node === node && open.end === Infinity);
      if (editor && script?.startsWith(":wq")) editor.saved = script.replace(/^:wq\n?/, "");
      return;
    }
    const command = {t, node, line, script, committed: Infinity, end: Infinity, exit: 0, output: ""};
    this.commands.push(command);
    this.#running.set(id, command);
  }

  /** @param {Change} change */
  #changed(change) {
    const {kind, key, value} = change;
    const track = ensure(ensure(this.#tracks, kind, () => new Map()), key, () => []), count = ensure(this.#counts, kind, () => ({now: 0, peak: 0}));
    count.now += Number(value !== null) - Number((track.at(-1)?.value ?? null) !== null);
    count.peak = Math.max(count.peak, count.now);
    track.push(change);
    if (kind !== "timer") this.changes.push(change);
    if (kind === "service" && value) this.version(value.name, value.image);
  }

  /**
   * Returns the last change of a key up to t.
   *
   * @param {string} kind
   * @param {string} key
   * @param {number} t
   * @returns {Change | undefined}
   */
  change(kind, key, t) {
    const track = this.#tracks.get(kind)?.get(key) ?? [];
    return track[indexAt(track, t)];
  }

  /**
   * @param {string} kind
   * @param {string} key
   * @param {number} t
   */
  value(kind, key, t) {
    return this.change(kind, key, t)?.value ?? null;
  }

  /**
   * Returns all keys that a kind ever had, oldest first.
   *
   * @param {string} kind
   */
  keys(kind) {
    return [...this.#tracks.get(kind)?.keys() ?? []];
  }

  /**
   * Returns the last time up to t at which more happened than the growth of a Raft log.
   *
   * @param {number} t
   */
  lastChangeBeyondLogs(t) {
    let index = indexAt(this.changes, t);
    while (this.changes[index]?.kind === "log") index--;
    return Math.max(this.changes[index]?.t ?? t, this.lineAt(t)?.t ?? 0);
  }

  /**
   * Returns the most keys that a kind has had at one time.
   *
   * @param {string} kind
   */
  peak(kind) {
    return this.#counts.get(kind)?.peak ?? 0;
  }

  /**
   * Returns the keys and values of a kind at t.
   *
   * @param {string} kind
   * @param {number} t
   */
  entries(kind, t) {
    return this.keys(kind)
      .map(key => /** @type {[string, any]} */ ([key, this.value(kind, key, t)]))
      .filter(([, value]) => value !== null);
  }

  /**
   * Returns the rows of one of the eventKinds.
   *
   * @param {string} kind
   */
  events(kind) {
    return ensure(this.#events, kind, () => /** @type {Change[]} */ ([]));
  }

  /**
   * @param {number} group
   * @param {number} term
   * @param {number} index
   */
  entryName(group, term, index) {
    return this.#entryNames.get(`${group} ${term} ${index}`);
  }

  /**
   * Numbers the pairs of workload and image in order of their first use.
   *
   * @param {string} workload
   * @param {string} image
   */
  version(workload, image) {
    const number = ensure(this.#versions, `${workload} ${image}`, () => this.#versions.size);
    ensure(this.#firstVersions, workload, () => number);
    return number;
  }

  /**
   * Returns the number of a workload's first version.
   *
   * @param {string} workload
   */
  firstVersion(workload) {
    return this.#firstVersions.get(workload) ?? 0;
  }

  /**
   * Returns the first log line after t.
   *
   * @param {number} t
   * @returns {Line | undefined}
   */
  lineAfter(t) {
    return this.lines[indexAt(this.lines, t) + 1];
  }

  /**
   * Returns the last log line up to t.
   *
   * @param {number} t
   * @returns {Line | undefined}
   */
  lineAt(t) {
    return this.lines[indexAt(this.lines, t)];
  }
}
