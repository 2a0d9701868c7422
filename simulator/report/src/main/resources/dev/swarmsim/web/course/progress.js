// How far a learner has come. It is kept in the browser's storage, or else until the page is closed.
/** @import {Place} from "../lesson/recorded-lesson.js" */
import {store, stored} from "../ui/stored.js";

/**
 * A first guess.
 *
 * @typedef {{ask: string, guessed: string, right: string, reply: string}} Answer
 */

/**
 * @typedef {object} Progress
 * @property {number} step the latest step with a result; 0 for none
 * @property {boolean} done
 * @property {Record<number, Answer>} answers by step, of the latest sitting
 * @property {number} points the best score
 * @property {number} maxPoints
 */

/**
 * @param {string} name
 * @returns {Progress}
 */
export function progressOf(name) {
  const none = {step: 0, done: false, answers: {}, points: 0, maxPoints: 0};
  try {
    const known = {...none, ...stored(`lesson ${name}`)};
    return Object.values(known.answers).every(isAnswer) ? known : none;
  } catch {
    return none;
  }
}

/** @param {Answer} answer */
const isAnswer = ({ask, guessed, right, reply}) => [ask, guessed, right, reply].every(text => typeof text === "string");

/**
 * @param {string} name
 * @param {Progress} progress
 */
export function saveProgress(name, progress) {
  store(`lesson ${name}`, progress);
}

/** @param {string} name */
export function forgetProgress(name) {
  store(`lesson ${name}`, null);
  store(`place ${name}`, null);
}

/**
 * Returns where the learner has left a lesson.
 *
 * @param {string} name
 * @returns {Place}
 */
export const placeIn = name => ({moves: [], ended: false, fingerprint: "", ...stored(`place ${name}`)});

/**
 * @param {string} name
 * @param {Partial<Place>} change
 */
export function savePlace(name, change) {
  store(`place ${name}`, {...placeIn(name), ...change});
}
