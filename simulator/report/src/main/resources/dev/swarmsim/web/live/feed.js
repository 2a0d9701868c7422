// The connection to one branch: requests to it, and its growing recording.
import {Recording} from "../model/recording.js";
import {host} from "./host.js";

const MIN_POLL_MILLIS = 80;
const HIDDEN_MILLIS = 500;
const SELDOM_MILLIS = 2000;
/** A server that is this late counts as busy. Only a connection that fails counts as lost. */
const BUSY_MILLIS = 4000;
/** A broken network gives no error, only silence, so a request is repeated after this time, and then after twice as long. */
const TIMEOUT_MILLIS = {first: 10_000, max: 80_000};
const RETRY_MILLIS = 2000;
/** After so many rows the recording is loaded again, without what the server has dropped. */
const MAX_APPENDED_ROWS = 200_000;
/** etcd's log grows even in an idle cluster, because leases are renewed. */
const ROUTINE = ["sent", "arrived", "timer", "log", "entry"];
/** After the second timeout in a row, the picture is too old to pass for the present. */
const SILENT = "swarmsim has not answered for at least 30 seconds.";
const LOST = "Lost connection to swarmsim.";

const delay = millis => new Promise(resolve => setTimeout(resolve, millis));

/** Returns {ok, status, text}; the status is 0 without a connection. URLs are relative to the page. */
export async function request(method, path, branch, body, signal) {
  const url = branch === 1 ? path : `${path}${path.includes("?") ? "&" : "?"}branch=${branch}`;
  try {
    const {status, text} = await host.send(method, url, body, signal);
    return {ok: status < 400, status, text: text.trimEnd()};
  } catch {
    return {ok: false, status: 0, text: LOST};
  }
}

export class Feed {
  recording = null;
  /** The last response without its rows; see StageFeed. */
  state = null;
  /** Why the recording is out of date; empty if it is not. */
  problem = "";
  /** Whether the server is late with its response. */
  busy = false;
  /** Whether the branch no longer exists. */
  gone = false;
  /** Whether it asks only every few seconds. It then misses the heartbeats that the server has dropped meanwhile. */
  seldom = false;
  #poll = new AbortController();
  #refreshes = [];
  #closed = false;
  #loadedRows = 0;

  /**
   * @param waitMillis returns how long the server may hold a request while nothing happens
   * @param onUpdate called with this feed, and whether more than heartbeats happened
   * @param beside whether it follows the branch's other orchestrator
   */
  constructor(branch, waitMillis, onUpdate, beside = false) {
    this.branch = branch;
    this.beside = beside;
    this.#run(waitMillis, onUpdate);
  }

  get speed() { return Number(this.state.speed); }
  get label() { return this.state.branches.find(({id}) => id === this.branch)?.label ?? ""; }

  post(path, body) { return request("POST", path, this.branch, body); }

  /** Resolves when the recording has everything that happened before this call. */
  refresh() {
    if (this.#closed) return Promise.resolve();
    if (this.state) this.#poll.abort();
    return new Promise(resolve => this.#refreshes.push(resolve));
  }

  close() {
    this.#closed = true;
    this.#poll.abort();
    for (const resolve of this.#refreshes) resolve();
  }

  async #run(waitMillis, onUpdate) {
    let patience = TIMEOUT_MILLIS.first;
    while (!this.#closed) {
      const {signal} = this.#poll = new AbortController(), earliest = delay(MIN_POLL_MILLIS);
      const wait = this.#refreshes.length || this.problem || this.busy ? 0 : waitMillis(this);
      const timeout = AbortSignal.timeout(wait + patience), late = setTimeout(() => {
        this.busy = !this.problem;
        onUpdate(this, false);
      }, wait + BUSY_MILLIS);
      const reply = await request("GET", this.#path(wait), this.branch, undefined, AbortSignal.any([signal, timeout]));
      clearTimeout(late);
      patience = timeout.aborted ? Math.min(TIMEOUT_MILLIS.max, 2 * patience) : TIMEOUT_MILLIS.first;
      if (signal.aborted || timeout.aborted && patience === 2 * TIMEOUT_MILLIS.first) continue;
      if (timeout.aborted) reply.text = SILENT;
      this.busy = false;
      const refreshed = this.#refreshes.splice(0);
      onUpdate(this, this.#accept(reply));
      for (const resolve of refreshed) resolve();
      await (this.problem ? delay(RETRY_MILLIS) : earliest);
      const due = performance.now() + SELDOM_MILLIS;
      while (this.seldom && performance.now() < due && !this.#closed && !this.#refreshes.length) await delay(MIN_POLL_MILLIS);
      // A hidden tab must not hold one of the six connections that a browser opens to a server.
      while (document.hidden && !this.#closed && !this.#refreshes.length) await delay(HIDDEN_MILLIS);
    }
  }

  #path(wait) {
    const path = this.beside ? "beside" : "stage";
    if (!this.state || this.recording.size > this.#loadedRows + MAX_APPENDED_ROWS) return path;
    const {world, last, status} = this.state;
    return path + "?" + new URLSearchParams({world, after: last, status, wait});
  }

  #accept({ok, status, text}) {
    const part = ok && text.startsWith("{") ? JSON.parse(text) : null;
    this.gone = status === 404;
    this.problem = !part ? (ok ? LOST : text) : part.failure ? `The simulation has stopped: ${part.failure}.` : "";
    if (this.problem) return false;
    const changed = part.whole || part.status !== this.state.status || part.rows.some(([, kind]) => !ROUTINE.includes(kind));
    if (part.whole) {
      this.recording = new Recording(part);
      this.#loadedRows = this.recording.size;
    } else {
      this.recording.append(part);
    }
    this.state = {...part, rows: null};
    return changed;
  }
}
