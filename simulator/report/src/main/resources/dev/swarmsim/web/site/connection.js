// The page's side of a Web Worker with the simulator. live.html loads this module first, so that the download starts early.
/** @import {HostReply} from "../live/host.js" */

const UNAVAILABLE = 503;

export class Connection {
  /** Why the worker has ended; empty while it runs. */
  failure = "";
  onFailure = () => {};
  /** @type {Worker | undefined} */
  #worker;
  /** @type {Map<number, (reply: HostReply) => void>} */
  #pending = new Map();
  #lastId = 0;

  constructor() {
    /** @param {string} reason */
    const failed = reason => this.end(`The simulator cannot run: ${reason.replace(/\.$/, "")}.`);
    try {
      this.#worker = new Worker(new URL("worker.js", import.meta.url), {type: "module"});
      this.#worker.onerror = ({message}) => failed(message || "its Web Worker did not load");
      this.#worker.onmessage = ({data}) => "failure" in data ? failed(data.failure) : this.#resolve(data.id, data);
    } catch (error) {
      failed(`this browser did not start a Web Worker (${error})`);
    }
  }

  /**
   * Forms the main cluster. Call it before anything else.
   *
   * @param {string} scenario
   */
  async start(scenario) {
    await this.#post({scenario});
    if (this.failure) throw new Error(this.failure);
  }

  /** @type {typeof import("../live/host.js").host.send} */
  send = (method, url, body = "", signal) => {
    const [path, query] = url.split(/\?(.*)/s);
    return this.#post({request: {method, path: `/${path}`, query: Object.fromEntries(new URLSearchParams(query)), body}}, signal);
  };

  /** Resolves when the worker is between two pieces of work. */
  ping() {
    return this.#post({});
  }

  /**
   * Ends the worker, even in the middle of a computation.
   *
   * @param {string} reason the response to all requests from now on
   */
  end(reason) {
    if (this.failure) return;
    this.failure = reason;
    this.#worker?.terminate();
    for (const id of this.#pending.keys()) this.#resolve(id, {status: UNAVAILABLE, text: reason});
    this.onFailure();
  }

  /**
   * @param {object} message
   * @param {AbortSignal} [signal]
   * @returns {Promise<HostReply>}
   */
  #post(message, signal) {
    return new Promise((resolve, reject) => {
      if (this.failure) return resolve({status: UNAVAILABLE, text: this.failure});
      const id = ++this.#lastId;
      this.#pending.set(id, reply => {
        signal?.removeEventListener("abort", reject);
        resolve(reply);
      });
      signal?.addEventListener("abort", reject);
      this.#worker?.postMessage({id, ...message});
    });
  }

  /**
   * @param {number} id
   * @param {HostReply} reply
   */
  #resolve(id, reply) {
    this.#pending.get(id)?.(reply);
    this.#pending.delete(id);
  }
}

/** Runs the worlds that the page shows. */
export const simulator = new Connection();
