// Times and counts as text. All times in the stage's modules are virtual microseconds.

export const SECOND = 1e6;

/** Formats a time as 1:05.250, or as 1:05 without decimals. */
export function clockText(t, decimals = 3) {
  const seconds = Math.floor(t / SECOND), minutes = Math.floor(seconds / 60);
  const two = number => String(number % 60).padStart(2, "0");
  const fraction = decimals ? "." + String(Math.floor(t % SECOND)).padStart(6, "0").slice(0, decimals) : "";
  const hours = Math.floor(minutes / 60), days = hours < 24 ? "" : `${Math.floor(hours / 24)}d `;
  return `${days}${minutes < 60 ? minutes : hours % 24 + ":" + two(minutes)}:${two(seconds)}${fraction}`;
}

export const speedText = speed => speed >= 1 || !Number.isInteger(1 / speed) ? `${speed}×` : `1/${1 / speed}`;
export const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
export const capital = text => text[0].toUpperCase() + text.slice(1);
export const isAre = count => count === 1 ? "is" : "are";
export const byName = new Intl.Collator("en", {numeric: true}).compare;
const LIST = new Intl.ListFormat("en-GB");
export const listText = words => LIST.format(words);

/** Lists up to three nodes by name, and more by their number. */
export function nodeList(nodes) {
  return nodes.length > 3 ? `${nodes.length} nodes` : listText(nodes.map(node => node.name));
}
