// What an orchestrator supplies to the pages. neutral.js has a value for each part, which the others override.
/** @import {Frame, Machine, Outlook, State, Tone, Unit, Workload} from "../model/types.js" */

/**
 * What it calls the things of the data model.
 *
 * @typedef {object} Words
 * @property {string} name its own
 * @property {string} cluster
 * @property {string} manager a machine with a Raft member
 * @property {string} worker any other machine
 * @property {string} voter a Raft member
 * @property {string} store what holds its objects
 * @property {string} leader
 * @property {string} ofGroup follows "is elected leader"
 * @property {string} role precedes a member's role in the facts of its machine
 * @property {string} unit
 * @property {string} workload
 * @property {string} group what workloads belong to
 * @property {string} update
 * @property {string} processes all that run on a machine
 * @property {string} resumed what a paused machine does on "Resume"
 * @property {string} paused what a machine does on "Pause"
 * @property {string} killed the state of a machine with power and without processes
 * @property {string} noMember the state of a manager whose member does not run
 * @property {string} unformed the state before there is a Raft group
 * @property {string} down the stored status of a silent machine
 * @property {string} markedDown the state of a worker that runs, and has that status
 * @property {string} downBadge shown on each machine that has that status; empty for nothing
 * @property {string} leaves how a voter stops being one
 * @property {string} reports precedes what it has stored about a machine
 * @property {string} counted precedes its own count of a workload's units
 */

/**
 * A program that runs as a process of its own.
 *
 * @typedef {object} Program
 * @property {string} name
 * @property {string} subject its name in a sentence
 * @property {string} label on its chip
 * @property {string} [short] on a narrow chip
 * @property {string} [job]
 * @property {boolean} [elected] whether only the holder of a lease works
 * @property {boolean} [everywhere] whether each machine has it, so that it is drawn only while it does not run
 * @property {boolean} [reports] whether its machine counts as lost without it
 */

/**
 * A command line. The control port runs it under the name of its program.
 *
 * @typedef {object} Client
 * @property {string} program
 * @property {(words: string[], state: State) => string[]} nextWords those that can follow some others, which exclude the program
 * @property {[RegExp, string][]} failures its own errors, each in a word or two
 * @property {RegExp} [prefix] a variable that people set in front of it, and that changes nothing
 */

/** @typedef {{label: string, hint: string, run: () => unknown, both?: boolean, fault?: string, explains?: boolean}} Item `both` if it also applies to the other orchestrator */
/** @typedef {(Item | false | "")[]} Items */

/**
 * Creates menu items.
 *
 * @typedef {object} Menu
 * @property {(label: string, hint: string, step: string) => Item} step
 * @property {(label: string, hint: string, ...lines: string[]) => Item | false} command runs the lines in order; false if no machine takes commands
 * @property {(label: string, hint: string, subject: string) => Item} explain
 * @property {(name: string) => string} word quotes a name for a step
 */

/**
 * Runs commands of the usual client, and tells the user about a problem.
 *
 * @typedef {{run: (machine: string, line: string) => Promise<{ok: boolean, text: string}>, notify: (text: string) => void}} Shell
 */

/** @typedef {[tone: Tone, headline: string, detail: string]} Sentence */
/** @typedef {[classes: string, sample: string, meaning: string]} LegendRow */

/**
 * @typedef {object} Orchestrator
 * @property {string} id its name in a recording and on the control port
 * @property {Words} words
 * @property {Record<string, string>} glossary
 * @property {Record<string, LegendRow[]>} legend further sections, by title
 * @property {Record<string, Program>} programs by the names of their processes
 * @property {Client[]} clients the usual one first
 * @property {{command: string, site: string[], entry: string}} examples for hints and the legend; empty for none. `site` starts a website
 * @property {(state: State) => string[]} suggestions whole commands that are worth a try
 * @property {(machine: Machine, menu: Menu) => {faults?: Items, commands?: Items, explanations?: Items}} machineItems
 * @property {(machines: Machine[], menu: Menu) => Items} drainItems drain some machines, or end that
 * @property {(unit: Unit, menu: Menu) => Items} unitItems
 * @property {(unit: Unit, machine: Machine, workload: Partial<Workload>) => Outlook | null} outlook of a unit on a lost machine
 * @property {(workload: string) => string} fullName the name of a workload that means no other
 * @property {{name: string, title: string}} firstLesson
 * @property {boolean} runsWorkloads whether it has workloads and visitors, even before the first one
 * @property {boolean} logsFailures whether the problems of units are in the log's lines, and not in their rows
 * @property {boolean} explainsRoles whether the glossary's Raft roles describe a whole machine
 * @property {((frame: Frame, shell: Shell) => Promise<unknown>) | null} addManager null if the Raft group cannot grow
 * @property {(machine: Machine) => boolean} takesCommands given that the machine is up
 * @property {(state: State) => string} serverOf the manager that a command should go to; empty if none runs
 * @property {(machine: Machine) => string} workerState of a worker that is up
 * @property {(workload: string, slot: string) => string | undefined} strayName of a container without a unit; undefined for the usual one
 * @property {(machine: string) => string} markedDown the event of a machine's new status
 * @property {string} unformed the headline before there is a Raft group
 * @property {Record<string, string>} layout the further parameters with which the page starts a new cluster
 * @property {(state: State) => string} lossSymptom a sentence on the errors that a lost quorum causes, if they do not name it
 * @property {(state: State) => Sentence | null} controlTrouble what is missing, although Raft has a leader
 */

export {};
