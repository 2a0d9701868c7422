// The format of a link: a scenario and a time in the fragment of an address. docs/reference/links.md describes it.
// Links are stored by others, so every version must stay readable. They are also untrusted input.

/**
 * @typedef {object} Link
 * @property {string} scenario its text
 * @property {number} [at] virtual microseconds
 * @property {string} [hash] the trace hash at that time
 * @property {string} [outcome] a hash for each of PARTS at that time
 * @property {string} [by] the version of swarmsim that made it
 */

const VERSION = 2;
const KEYS = ["v", "by", "at", "hash", "outcome", "name", "scenario"];
/** In the order of LinkOutcome.java. */
const PARTS = ["the quorum", "the leader", "the states of the nodes", "the numbers of replicas", "where the replicas run", "the exit codes of commands", "the built-in checks"];
export const MAX_CHARACTERS = 100_000;
export const MAX_BYTES = 1 << 20;
const MAX_MICROS = 24 * 3600e6;
const UNITS = {us: 1, ms: 1e3, s: 1e6, m: 60e6, h: 3600e6};
/** Deflate grows by about 1,000 times at most, so one piece cannot go far past the limit. */
const PIECE_BYTES = 1024;

const TOO_LONG = "A link has at most 100,000 characters, and its scenario at most 1 MiB. Share the scenario as a file instead.";
const TOO_LATE = "The time of a link is at most 24 hours.";
const DAMAGED = "It is cut off or damaged. Some programs shorten long addresses, so ask for it again, or for the scenario as a file.";

/**
 * Returns the fragment, without its "#". The scenario comes last, so that its checksum reveals a link that was cut off.
 *
 * @param {Link} link
 */
export async function writeLink({scenario, at, hash, outcome, by}) {
  const plain = new Blob([scenario]);
  const packed = new Uint8Array(await new Response(plain.stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer());
  const base64 = btoa(Array.from(packed, byte => String.fromCharCode(byte)).join(""));
  const time = at === undefined ? "" : `&at=${at / UNITS.s}s&hash=${hash}${outcome ? `&outcome=${outcome}` : ""}`;
  const fragment = `v=${VERSION}${by ? `&by=${by.replace(/[^\w.-]/g, "")}` : ""}${time}&scenario=${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
  if (plain.size > MAX_BYTES || fragment.length > MAX_CHARACTERS) throw new Error(TOO_LONG);
  if ((at ?? 0) > MAX_MICROS) throw new Error(TOO_LATE);
  return fragment;
}

/**
 * Throws an error for the user if the link is not valid.
 *
 * @param {string} fragment without its "#"
 * @param {{name: string, text: string}[]} shipped the scenarios that a link may name
 * @returns {Promise<Link>}
 */
export async function readLink(fragment, shipped) {
  if (fragment.length > MAX_CHARACTERS) throw new Error(TOO_LONG);
  const {by, at, hash, outcome, name, scenario} = fieldsOf(fragment);
  if (name !== undefined && scenario !== undefined) throw new Error("It has both a name and a scenario. Keep one of them.");
  if (hash !== undefined && (at === undefined || !/^[0-9a-f]{16}$/.test(hash))) throw new Error(DAMAGED);
  if (outcome !== undefined && (hash === undefined || !/^[0-9a-f]{1,8}(\.[0-9a-f]{1,8}){6,}$/.test(outcome))) throw new Error(DAMAGED);
  if (by !== undefined && !/^[\w.-]{1,40}$/.test(by)) throw new Error(DAMAGED);
  const text = name === undefined ? await unpackWhole(scenario ?? "") : shipped.find(one => one.name === name)?.text;
  if (text === undefined) throw new Error(`This site has no scenario ${quoted(name)}.`);
  return {scenario: text, at: at === undefined ? undefined : microsOf(at), hash, ...(outcome && {outcome}), ...(by && {by})};
}

/**
 * Says how a run differs from a link whose trace hash it does not have.
 *
 * @param {Link} link
 * @param {string | undefined} outcome that of the run on this site
 * @param {string} version that of this site
 * @returns {{text: string, same: boolean}} same if only the trace differs
 */
export function describeDifference(link, outcome, version) {
  const origin = link.by === version ? `The link names this site's version, ${version}, so it may have been edited.`
    : `The link was made with ${link.by ? `swarmsim ${link.by}` : "a version that it does not name"}, and this site has ${version}.`;
  if (!link.outcome || !outcome) return {same: false, text: `This is not exactly the run that was shared, and whether its outcome differs is not known. ${origin}`};
  const theirs = link.outcome.split("."), ours = outcome.split(".");
  const different = PARTS.filter((_, index) => theirs[index] !== ours[index]);
  const list = new Intl.ListFormat("en-GB");
  const text = different.length ? `This run has another outcome than the one that was shared. It differs in ${list.format(different)}. ${origin}`
    : `This run has the outcome that was shared: the same quorum, leader, nodes, replicas and exit codes at this time. Only its trace differs, so times, names and messages may too. ${origin}`;
  return {same: !different.length, text};
}

const quoted = (text = "") => JSON.stringify(text.slice(0, 40));

/**
 * @param {string} fragment
 * @returns {Record<string, string | undefined>}
 */
function fieldsOf(fragment) {
  // Mail programs and learning platforms escape the separators, even twice, wrap long lines, and append keys of their own.
  const plain = fragment.replaceAll("%25", "%").replace(/%26/gi, "&").replace(/&amp(;|%3B)/gi, "&").replace(/%3D/gi, "=").replace(/\s|%20|%0A|%0D/gi, "")
    .replace(/[?&](utm_\w+|fbclid|gclid)=[^&]*/g, "");
  const fields = new URLSearchParams(withoutPunctuation(plain));
  const version = fields.get("v") ?? "";
  if (!/^[1-9]\d{0,5}$/.test(version)) throw new Error(`It has no version. A link begins with #v=${VERSION}.`);
  if (Number(version) > VERSION) throw new Error(`It has version ${version}, and this site reads up to version ${VERSION}. Open it on a site with a newer swarmsim.`);
  for (const key of fields.keys()) {
    if (!KEYS.includes(key)) throw new Error(`It has the unknown key ${quoted(key)}, and may be cut off. The keys are ${KEYS.join(", ")}.`);
    if (fields.getAll(key).length > 1) throw new Error(`It has the key "${key}" twice.`);
  }
  return Object.fromEntries(fields);
}

/**
 * Removes the end of the sentence that a link was copied from. A browser has escaped some of its signs.
 *
 * @param {string} fragment
 */
function withoutPunctuation(fragment) {
  let end = fragment.length;
  for (let sign; (sign = /(%[0-9a-f]{2}|[^\w&=-])$/i.exec(fragment.slice(Math.max(0, end - 3), end)));) end -= sign[0].length;
  return fragment.slice(0, end);
}

/** @param {string} time as in 1m30.5s */
function microsOf(time) {
  const parts = [...time.matchAll(/(\d+(?:\.\d+)?)(us|ms|s|m|h)/gy)];
  if (!time || parts.map(([whole]) => whole).join("") !== time) throw new Error(`Its time ${quoted(time)} is not a duration such as 90s or 1m30s.`);
  const micros = Math.round(parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[/** @type {keyof typeof UNITS} */ (unit)], 0));
  if (micros > MAX_MICROS) throw new Error(TOO_LATE);
  return micros;
}

/**
 * A dash or an underscore at the end may be data or punctuation, and only the checksum can tell.
 *
 * @param {string} base64
 * @returns {Promise<string>}
 */
function unpackWhole(base64, tries = 3) {
  return unpack(base64).catch(error => tries && /[-_]$/.test(base64) ? unpackWhole(base64.slice(0, -1), tries - 1) : Promise.reject(error));
}

/** @param {string} base64 */
async function unpack(base64) {
  const decoder = new TextDecoder("utf-8", {fatal: true});
  let text = "", bytes = 0;
  try {
    const packed = Uint8Array.from(atob(base64.replaceAll("-", "+").replaceAll("_", "/")), character => character.charCodeAt(0));
    const reader = inPieces(packed).pipeThrough(new DecompressionStream("deflate")).getReader();
    while (bytes <= MAX_BYTES) {
      const {done, value} = await reader.read();
      text += decoder.decode(value, {stream: !done});
      if (done) break;
      bytes += value.length;
    }
  } catch {
    throw new Error(DAMAGED);
  }
  if (bytes > MAX_BYTES || !text) throw new Error(text ? TOO_LONG : DAMAGED);
  return text;
}

/** @param {Uint8Array} bytes */
function inPieces(bytes) {
  let offset = 0;
  return new ReadableStream({pull(stream) {
    if (offset < bytes.length) stream.enqueue(bytes.slice(offset, offset += PIECE_BYTES)); else stream.close();
  }});
}
