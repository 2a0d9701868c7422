// The teacher's page: how to join, the guesses, the controls for the class, and all seats.
// With "#board" it shows only the first two, without names, for a projector.
import {arrange, differs, setText} from "../ui/dom.js";
import {Histogram} from "./histogram.js";
import {Invitation} from "./invitation.js";
import {request} from "./request.js";
import {SeatCard} from "./seat-card.js";

/** @import {Guesses} from "./histogram.js" */
/** @import {Seat} from "./seat-card.js" */

/**
 * @typedef {object} Settings
 * @property {string} code
 * @property {string[]} addresses
 * @property {number} capacity
 * @property {boolean} paused
 * @property {boolean} stored
 * @property {string} [problem]
 * @property {string} start
 * @property {{id: string, title: string}[]} starts
 *
 * @typedef {Settings & Omit<Guesses, "seats"> & {seats: Seat[]}} ClassState
 */

const POLL_MILLIS = 1000;

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
const starts = /** @type {HTMLSelectElement} */ (byId("starts"));
const hold = /** @type {HTMLInputElement} */ (byId("hold"));
const dialog = /** @type {HTMLDialogElement} */ (byId("confirm"));
const invitation = new Invitation(byId("qr"), byId("address"));
const histogram = new Histogram(byId("guesses"), step => post(`reveal?step=${step}`));
/** @type {Map<number, SeatCard>} */
let cards = new Map();
let paused = false;
let rejection = "";
let requests = 0;

/** @param {string} path */
async function post(path) {
  requests++;
  const response = await request("POST", path);
  rejection = response.ok ? "" : response.text;
  await refresh();
}

/**
 * @param {string} question
 * @param {string} path
 */
function ask(question, path) {
  setText(byId("question"), question);
  dialog.returnValue = "";
  dialog.onclose = () => dialog.returnValue && post(path);
  dialog.showModal();
}

/** @param {ClassState} state */
function drawSeats(state) {
  cards = new Map(state.seats.map(({seat}) => [seat, cards.get(seat) ?? new SeatCard(seat, ask)]));
  for (const seat of state.seats) cards.get(seat.seat)?.update(seat, state);
  arrange(byId("seats"), [...cards.values()].map(card => card.element));
}

/** @param {ClassState} state */
function drawControls(state) {
  paused = state.paused;
  hold.checked = state.holding;
  if (differs(starts, state.starts, state.start)) {
    const options = state.starts.map(({id, title}) => new Option(title, id, false, id === state.start));
    starts.replaceChildren(...options);
  }
  setText(byId("code"), state.code);
  setText(byId("pause"), paused ? "Resume all" : "Pause all");
  byId("pause").classList.toggle("primary", paused);
  setText(byId("summary"), [
    `${state.seats.length} of ${state.capacity} seats taken`,
    state.starts.find(({id}) => id === state.start)?.title,
    paused && "paused",
    state.stored ? "stored" : "not stored",
  ].filter(Boolean).join(" · "));
}

async function refresh() {
  const number = ++requests, response = await request("GET", "class");
  // An older response would undo what the teacher has just clicked.
  if (number !== requests) return;
  if (!response.ok) return setText(byId("problem"), `${response.text} This is the last known state.`);
  /** @type {ClassState} */
  const state = JSON.parse(response.text);
  setText(byId("problem"), rejection || (state.problem ?? ""));
  drawControls(state);
  histogram.update(state);
  drawSeats(state);
  await invitation.update(state.addresses, state.code);
}

async function poll() {
  if (!document.hidden) await refresh();
  setTimeout(poll, POLL_MILLIS);
}

const chooseView = () => document.body.classList.toggle("projected", location.hash === "#board");

hold.onchange = () => post(hold.checked ? "hold" : "release");
byId("pause").onclick = () => post(paused ? "resume" : "pause");
byId("copy").onclick = () => ask("Replace every student's cluster with a paused copy of yours?", "copy");
byId("new-code").onclick = () => post("code");
byId("start").onclick = () => {
  const {text, value} = starts.selectedOptions[0];
  ask(`Replace every cluster with “${text}”?`, `start?id=${encodeURIComponent(value)}`);
};
addEventListener("hashchange", chooseView);
chooseView();
poll();
