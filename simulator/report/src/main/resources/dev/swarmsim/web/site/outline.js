// Reads the task from the text of a scenario, before the simulator has loaded. It knows the YAML that swarmsim writes, and skips all else.

/** @typedef {{name: string, title?: string, about: string, goals: string[], faults?: string[], gone?: string[]}} Outline */

const QUOTED = String.raw`"(?:[^"\\\n]|\\.)*"`;
const GOAL = new RegExp(String.raw`^ +- (?:\{text: (${QUOTED}|[^,}\n]*)|text: (.*))`, "gm");
const MAX_GOALS = 30;

/**
 * Returns the value of a key with its indented lines; empty for none.
 *
 * @param {string} text
 * @param {string} key with its indentation
 */
function valueOf(text, key) {
  const lines = text.split(/\r?\n/), first = lines.findIndex(line => line.startsWith(`${key}:`));
  if (first < 0) return "";
  const end = lines.findIndex((line, index) => index > first && line.trim() && line.search(/\S/) <= key.search(/\S/));
  return lines.slice(first, end < 0 ? undefined : end).join("\n").slice(key.length + 1);
}

/** @param {string} value a plain, quoted or folded text */
function textOf(value) {
  const line = value.replace(/^ [>|][-+]?\n/, "").replace(/\s+/g, " ").trim();
  if (/^'.*'$/.test(line)) return line.slice(1, -1).replaceAll("''", "'");
  try {
    return line.startsWith('"') ? String(JSON.parse(line)) : line;
  } catch {
    return line;
  }
}

/**
 * Returns null for a scenario that describes no task.
 *
 * @param {string} scenario
 * @returns {Outline | null}
 */
export function outlineOf(scenario) {
  const exercise = valueOf(scenario, "exercise"), title = textOf(valueOf(exercise, "  title")), about = textOf(valueOf(scenario, "about"));
  const goals = [...valueOf(exercise, "  goals").matchAll(GOAL)].slice(0, MAX_GOALS).map(([, flow, block]) => textOf(flow ?? block));
  return title || about ? {name: textOf(valueOf(scenario, "name")), about, goals, ...title && {title}} : null;
}
