// The words of the terminal: which line is a fault, and how a line can go on.
/** @import {State} from "../model/types.js" */
import {FAULTS} from "../orchestrators/faults.js";
import {splitCommand} from "../orchestrators/table.js";

/**
 * Says what a typed line is. Some faults are also commands; a program in front decides for the command.
 * Without a program, every line is a fault.
 *
 * @param {string} typed
 * @param {string} usual the program of a line that names none; empty for none
 * @returns {{fault: boolean, line: string, program: string}}
 */
export function classify(typed, usual) {
  const line = typed.trim().replace(/^(\$ +)?(sudo +)?((\.\/)?swarmsim +)?(fault +)?/, "");
  const {client, rest} = splitCommand(line);
  if (client?.fault?.test(rest) && FAULTS.includes(client.program)) return {fault: true, line: `${client.program} ${rest}`, program: client.program};
  if (client) return {fault: !!client.fault?.test(rest), line: rest, program: client.program};
  return {fault: !usual || line.startsWith("{") || FAULTS.includes(line.split(/\s/)[0].toLowerCase()), line, program: usual};
}

/**
 * Returns what a line such as "explain web.1" asks about, or undefined for another line.
 *
 * @param {string} typed
 */
export const explainedBy = typed => /^(?:\$ +)?(?:(?:\.\/)?swarmsim +)?(?:live +)?explain(?: +|$)(.*)/i.exec(typed)?.[1];

/**
 * Returns the words that can follow some others.
 *
 * @param {string[]} words
 * @param {State} state
 */
function nextWords(words, state) {
  const {machines, workloads, orchestrator: {clients}} = state, [first] = words, usual = clients.at(0);
  const named = clients.find(({program}) => program === first);
  if (named) return named.nextWords(words.slice(1), state);
  if (!first) return usual ? [...usual.nextWords([], state), ...clients.map(({program}) => program), ...FAULTS, "explain"] : FAULTS;
  const units = machines.flatMap(machine => machine.units);
  if (first === "explain") return ["elections", ...[...workloads, ...units].map(({name}) => name)];
  if (!FAULTS.includes(first)) return usual?.nextWords(words, state) ?? [];
  const targets = ["die", "unhealthy", "hang"].includes(first) ? [...workloads, ...units] : [...machines, {name: "leader"}, ...first === "kill" ? units : []];
  return targets.map(({name}) => name);
}

/**
 * Completes the last word of a line as far as it is certain, and returns the words that it could become.
 *
 * @param {string} line
 * @param {State} state
 */
export function complete(line, state) {
  const words = line.trimStart().split(/ +/), start = words.pop() ?? "";
  const choices = [...new Set(nextWords(words, state))].filter(word => word.startsWith(start));
  const common = choices.reduce((prefix, word) => prefix.slice(0, [...prefix, ""].findIndex((letter, i) => letter !== word[i])), choices[0] ?? start);
  const space = choices.length === 1 && !common.endsWith("=") ? " " : "";
  return {line: line.slice(0, line.length - start.length) + common + space, choices};
}
