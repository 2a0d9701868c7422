// The table of orchestrators. Other modules ask an orchestrator from here, and never which one it is.
// A new one is a module beside this one, and an entry in KNOWN.
/** @import {Recording} from "../model/recording.js" */
/** @import {Orchestrator, Program} from "./types.js" */
import {ensure} from "../model/recording.js";
import {KUBERNETES} from "./kubernetes.js";
import {NEUTRAL} from "./neutral.js";
import {SWARM} from "./swarm.js";

const KNOWN = [SWARM, KUBERNETES];

/**
 * Lessons compare the orchestrators, so each explains the words of all. Of two entries, the later one counts.
 *
 * @type {Record<string, string>}
 */
export const SHARED_GLOSSARY = Object.assign({}, NEUTRAL.glossary, ...KNOWN.map(({glossary}) => glossary));

/** In the order in which they are offered and shown side by side. */
export const ORCHESTRATORS = KNOWN.map(orchestrator => ({...orchestrator, glossary: SHARED_GLOSSARY}));

export const CLIENTS = [...new Set(KNOWN.flatMap(({clients}) => clients))];

const byId = new Map(ORCHESTRATORS.map(orchestrator => [orchestrator.id, orchestrator]));

/**
 * Returns the orchestrator that a recording names, and the first if it names none. One that the table lacks has neutral words.
 *
 * @param {Recording} recording
 * @returns {Orchestrator}
 */
export function orchestratorOf(recording) {
  const id = recording.value("orchestrator", "", Infinity) ?? KNOWN[0].id;
  return ensure(byId, id, () => ({...NEUTRAL, id, words: {...NEUTRAL.words, name: id}}));
}

/** @param {Recording} recording */
export const wordsOf = recording => orchestratorOf(recording).words;

/**
 * Returns the program of a process, which the orchestrator need not list.
 *
 * @param {Orchestrator} orchestrator
 * @param {string} name
 * @returns {Program}
 */
export const programOf = ({programs}, name) => Object.hasOwn(programs, name) ? programs[name] : {name, subject: name, label: name};

/**
 * Splits a command line into the client that it starts with, if any, and the rest.
 *
 * @param {string} line
 */
export function splitCommand(line) {
  const bare = CLIENTS.reduce((text, {prefix}) => prefix ? text.replace(prefix, "") : text, line);
  const [, first = "", rest = ""] = bare.match(/^(\S+) +(.*)/s) ?? [];
  const client = CLIENTS.find(({program}) => program === first.toLowerCase());
  return {client, rest: client ? rest : line};
}
