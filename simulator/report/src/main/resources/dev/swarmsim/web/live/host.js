// What runs the worlds of the live page: a server, unless site/site.js puts its Web Worker here.

/** @typedef {{status: number, text: string}} HostReply */

export const host = {
  /** Whether the worlds outlast the page, and the command line can reach them. */
  isServer: true,

  /** Whether the user may start other clusters. A seat of a class starts over from its own menu. */
  startsClusters: location.pathname === "/",

  /**
   * Rejects without a connection.
   *
   * @param {string} method
   * @param {string} url relative to the page
   * @param {string} [body]
   * @param {AbortSignal} [signal]
   * @returns {Promise<HostReply>}
   */
  async send(method, url, body, signal) {
    // Ctrl-C must also arrive if the page is closing.
    const response = await fetch(url, {method, body, signal, keepalive: body === "^C", headers: {"X-Status": "body"}});
    return {status: Number(response.headers.get("X-Status") ?? response.status), text: await response.text()};
  },

  /** Whether the user has not asked for the main cluster, as with a link. */
  hidesMain: false,

  /**
   * Opens a lesson's own page, where there is one.
   *
   * @type {((name: string, fragment?: string) => void) | null}
   */
  openLesson: null,

  /**
   * Further items for the menu "More".
   *
   * @type {{label: string, hint: string, run: () => unknown}[]}
   */
  menuItems: [],

  /** The branch that the page shows first. */
  firstBranch: Number(new URLSearchParams(location.search).get("view")) || 1,

  /**
   * How far the learner has read the first lesson's step already, in its recording.
   *
   * @type {import("../lesson/director.js").Position | null}
   */
  lessonPosition: null,
};
