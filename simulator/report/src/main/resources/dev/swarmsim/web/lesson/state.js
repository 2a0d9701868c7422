// The state of a lesson, as LessonJson.java writes it. Times are virtual microseconds.

/**
 * A sentence, and what is drawn and marked beside it. `beside` if it is about the lesson's other orchestrator.
 *
 * @typedef {{at: number, text: string, targets: string[], layers?: string[], beside?: boolean}} Remark
 */

/**
 * @typedef {object} Evidence
 * @property {"command" | "edit" | "listing" | "picture" | "chart"} kind
 * @property {number} at
 * @property {string} title
 * @property {string[]} lines those of an edit begin with "+", "-" or a space
 * @property {boolean} [failed]
 * @property {string} [node] where a command has run; empty for a fault or a file
 * @property {string} [command] as it is typed
 */

/**
 * @typedef {object} ChartFields
 * @property {[horizontal: string, vertical: string]} axes
 * @property {number} limit the time at which a trial was abandoned
 * @property {{label: string, percentiles: number[]}[]} series
 */
/** @typedef {Evidence & ChartFields} Chart */

/**
 * @typedef {object} Task
 * @property {string} text
 * @property {string[]} words the solution, as a learner types it
 * @property {string[]} commands the solution, with the machine of each docker command
 * @property {Evidence[]} solution its commands and edits, without output; empty if it has only faults
 * @property {string} goal empty if only the solution counts; never shown
 * @property {string[]} targets
 */

/**
 * Absent indexes are -1. The fields from `decided` on exist once the step has a result.
 *
 * @typedef {object} State
 * @property {string} name
 * @property {string} lesson its title
 * @property {number} steps
 * @property {number} number the current step, from 1
 * @property {"choose" | "guess" | "task" | "running" | "result" | "end"} phase
 * @property {string} title
 * @property {string[]} [layers]
 * @property {Remark[]} beats
 * @property {Evidence[]} files
 * @property {string[]} choices
 * @property {number} chosen
 * @property {string} ask
 * @property {string[]} options
 * @property {number} guessed
 * @property {number} [held] a guess that waits for the teacher
 * @property {Task} [task]
 * @property {Remark} [mistake]
 * @property {number} acted when the step was set in motion
 * @property {Remark[]} stops
 * @property {Evidence[]} evidence
 * @property {number} points
 * @property {number} maxPoints
 * @property {string[]} remember
 * @property {number} [decided]
 * @property {number} [right]
 * @property {Remark[][]} [replies] for each option
 * @property {Remark[]} [explanation]
 * @property {{text: string, met: boolean}[]} [score]
 * @property {string[]} [problems] for the lesson's author; never shown
 */

/** @param {State} state */
export const isWaiting = ({phase}) => phase === "choose" || phase === "guess" || phase === "task";

/**
 * Returns whether the swarm has not done what the lesson expects.
 *
 * @param {State} state
 */
export const isDerailed = ({problems}) => !!problems?.length;

/**
 * Returns what a learner reads after the result: the reply to the guess, and the explanation.
 *
 * @param {State} state
 */
export function outcomeOf(state) {
  const {replies = [], explanation = [], guessed} = state;
  return isDerailed(state) ? [] : [...replies[guessed] ?? [], ...explanation];
}
