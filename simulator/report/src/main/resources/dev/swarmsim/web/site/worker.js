// The Web Worker that runs the compiled simulator: it passes requests in, and calls its turns on time.

/**
 * See Exports.java.
 *
 * @typedef {object} Compiled
 * @property {(scenario: string) => void} start
 * @property {(json: string, responded: (status: number, text: string) => void) => void} request
 * @property {() => number} turn returns the milliseconds until the next turn
 */

/** How long turns follow each other before the page's messages are read. */
const BURST_MILLIS = 30;
/** The page draws from a short distance, so events need no more exact timer than this. */
const MIN_SLEEP_MILLIS = 20;

/** @type {Promise<Compiled>} */
const loading = import(new URL("../../simulator.js", import.meta.url).href);
let timer = 0;

/** @param {unknown} error */
const fail = error => postMessage({failure: error instanceof Error ? error.message : String(error)});

/** @param {Compiled} compiled */
function takeTurns(compiled) {
  clearTimeout(timer);
  const end = performance.now() + BURST_MILLIS;
  let sleep = 0;
  while (sleep === 0 && performance.now() < end) sleep = compiled.turn();
  timer = setTimeout(() => takeTurns(compiled), sleep && Math.max(sleep, MIN_SLEEP_MILLIS));
}

// A message without a scenario or a request only asks whether the worker responds.
onmessage = ({data: {id, scenario, request}}) => loading.then(compiled => {
  if (scenario) compiled.start(scenario);
  if (request) compiled.request(JSON.stringify(request), (status, text) => postMessage({id, status, text}));
  else postMessage({id, status: 200, text: ""});
  takeTurns(compiled);
}).catch(fail);
