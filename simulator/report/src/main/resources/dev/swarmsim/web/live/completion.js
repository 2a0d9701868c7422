// The words that can continue a line in the terminal.
/** @import {State} from "../model/types.js" */
import {FAULTS} from "../orchestrators/faults.js";

/** @typedef {{directory: string, paths: string[], aliases: Record<string, string>, container?: string}} ShellNames what the chosen machine has */

/** The commands of the shell that are long enough to complete. `help` lists all. */
const COMMANDS = ["explain", "export", "help", "hostname", "systemctl"];

/**
 * Returns the words that can follow some others.
 *
 * @param {string[]} words
 * @param {State} state
 * @returns {string[]}
 */
function nextWords(words, state) {
  const {machines, workloads, orchestrator: {clients}} = state, [first] = words;
  const named = clients.find(({program}) => program === first);
  if (named) return named.nextWords(words.slice(1), state);
  if (!first) return [...clients.map(({program}) => program), ...FAULTS, ...COMMANDS];
  if (first === "sudo" || first === "watch" || /^\w+=/.test(first)) return nextWords(words.slice(1), state);
  if (first === "ssh") return words.length > 1 ? nextWords(words.slice(2), state) : machines.map(({name}) => name);
  if (first === "systemctl") return words.length > 1 ? [] : ["restart", "start", "status", "stop"];
  const units = machines.flatMap(machine => machine.units);
  if (first === "explain") return ["quorum", "elections", ...[...workloads, ...units].map(({name}) => name)];
  if (!FAULTS.includes(first)) return [];
  const targets = ["die", "unhealthy", "hang"].includes(first) ? [...workloads, ...units] : [...machines, {name: "leader"}, ...first === "kill" ? units : []];
  return targets.map(({name}) => name);
}

/**
 * Returns the files and directories that a word can become. A directory ends with a slash.
 *
 * @param {string} start
 * @param {ShellNames} names
 */
function files(start, {directory, paths}) {
  const typed = start.slice(0, start.lastIndexOf("/") + 1), parts = [];
  const whole = typed.startsWith("/") ? typed : typed.startsWith("~/") ? `/root${typed.slice(1)}` : `${directory}/${typed}`;
  for (const part of whole.split("/")) {
    if (part === "..") parts.pop(); else if (part && part !== ".") parts.push(part);
  }
  const prefix = ["", ...parts, ""].join("/");
  return paths.filter(path => path.startsWith(prefix) && path !== prefix)
    .map(path => typed + path.slice(prefix.length).replace(/\/.*/s, "/").replace(/[^\p{L}\p{N}_./+,:=@%-]/gu, "\\$&"));
}

/**
 * Completes the last word of a line as far as it is certain, and returns the words that it could become.
 *
 * @param {string} line
 * @param {State} state
 * @param {ShellNames} names
 */
export function complete(line, state, names) {
  const command = line.replaceAll("\\\n", " ").split(/[|;&(\n]/).at(-1) ?? "";
  const words = command.trimStart().replace(/[<>]/g, " $& ").split(/ +/), start = words.pop() ?? "";
  const aliases = new Map(Object.entries(names.aliases));
  const meant = words.flatMap((word, i) => (i ? word : aliases.get(word) ?? word).trim().split(/ +/));
  const needsFile = /^(-f|--filename|--compose-file|[<>])$/.test(words.at(-1) ?? "") && !meant.includes("logs");
  const known = needsFile ? [] : [...nextWords(meant, state), ...words.length ? [] : aliases.keys()].filter(word => word.startsWith(start));
  const mayBeFile = needsFile || !known.length && start;
  const choices = [...new Set(mayBeFile ? files(start, names).filter(word => word.startsWith(start)) : known)];
  const common = choices.reduce((prefix, word) => prefix.slice(0, [...prefix, ""].findIndex((letter, i) => letter !== word[i])), choices[0] ?? start);
  const space = choices.length === 1 && !/[=/]$/.test(common) ? " " : "";
  return {line: line.slice(0, line.length - start.length) + common + space, choices};
}
