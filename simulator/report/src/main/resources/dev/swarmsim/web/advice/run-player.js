// Plays a run behind some advice. That of a finding opens at its damage, and says what the finding says:
// the recording alone shows nothing wrong with a blocked drain or a hanging container.
/** @import {Span} from "../model/bands.js" */
/** @import {Part, Recording} from "../model/recording.js" */
import {orchestratorOf} from "../orchestrators/table.js";
import {Player} from "../player/player.js";
import {capital} from "../ui/format.js";

/**
 * Returns the longest time after the start in which a workload has no ready unit.
 *
 * @param {Recording} recording
 * @param {string} workload
 * @param {number} start
 */
function longestOutage({changes, end}, workload, start) {
  /** @type {{from: number, to: number}[]} */
  const outages = [];
  for (const {t, value} of changes.filter(({t, kind, key}) => kind === "workload" && key === workload && t >= start)) {
    const [, reported, running] = value ?? [0, 0, 0], down = !reported || !running, last = outages.at(-1);
    if (down && last?.to !== Infinity) outages.push({from: t, to: Infinity});
    else if (!down && last?.to === Infinity) last.to = t;
  }
  return outages.sort((a, b) => Math.min(end, b.to) - b.from - (Math.min(end, a.to) - a.from)).at(0);
}

/**
 * Returns the keys of the workloads with these names. A name has its kind after a dot if it is ambiguous.
 *
 * @param {Recording} recording
 * @param {string[]} names
 */
function workloadsNamed(recording, names) {
  const {fullName} = orchestratorOf(recording), keys = recording.keys("workload");
  return names.flatMap(name => [name, name.replace(/\.\w+$/, "")].flatMap(one => keys.filter(key => fullName(key) === one)).slice(0, 1));
}

/**
 * Returns the workloads that lacked no unit before a time.
 *
 * @param {Recording} recording
 * @param {number} start
 */
const soundBefore = (recording, start) => recording.keys("workload").filter(key => {
  const [desired, reported, running] = recording.value("workload", key, start - 1) ?? [0, 0, 0];
  return Math.min(reported, running) >= desired;
});

export class RunPlayer extends Player {
  #ofWorkloads = false;
  /** @type {Span | null} */
  #damage = null;

  /**
   * @param {HTMLElement} element its text, if any, is the evidence of its finding
   * @param {Part} part
   */
  constructor(element, part) {
    const claim = element.textContent || element.closest("details") && "This run shows the finding.", start = Number(element.dataset.start);
    element.replaceChildren();
    super(element);
    // An operator asks about workloads.
    this.stage.omitted = ["log", "raft"];
    this.dashboard = claim ? true : null;
    this.stage.caption = (own, t) => t < start ? {tone: "none", headline: "Before the event.", detail: "Press Play to see what happens."} : own;
    this.load({...part, from: Math.max(part.from, Math.floor(start - 1 - (part.end - start) / 20))}, {at: start - 1});
    if (claim) this.#showFinding(claim, start, element.dataset);
  }

  /**
   * @param {string} claim
   * @param {number} start
   * @param {DOMStringMap} finding
   */
  #showFinding(claim, start, {workloads = "", outage}) {
    const recording = /** @type {Recording} */ (this.recording), {stage} = this, {caption} = stage;
    const own = workloadsNamed(recording, workloads.split(" "));
    const {from, to} = outage !== undefined && longestOutage(recording, own[0], start) || {from: start, to: Infinity};
    const [headline, cause] = claim.split(/: (.+)/);
    this.#damage = {from, to, tone: "bad", text: "harm"};
    stage.caption = (usual, t) => t >= from && t < to ? {tone: "bad", headline: cause ? `${headline}.` : headline, detail: cause?.replace(/^(an?|no|the|its) /, capital) ?? ""}
      : t < start ? caption?.(usual, t) ?? usual : {tone: "none", headline: t < from ? "Before the outage." : "After the outage.", detail: ""};
    stage.dashboard.suspects = ({t}) => new Map(t >= from && t < to ? own.map(name => [name, "see the finding"]) : []);
    // Other findings may share the run. For a node, a zone or the cluster, each workload counts that was sound before.
    const shown = new Set(own.length ? own : soundBefore(recording, start));
    stage.dashboard.concerns = name => shown.has(name);
    this.#ofWorkloads = own.length > 0;
    this.drawTimeline();
    this.seek(Math.floor((from + to) / 2));
  }

  /**
   * Beside the finding's band, those in which nothing goes wrong would only mislead, as would those of other workloads.
   *
   * @param {Recording} recording
   */
  bandsFor(recording) {
    const usual = super.bandsFor(recording), damage = this.#damage;
    return !damage ? usual : [{label: "Finding", spans: [damage], end: recording.end},
      ...usual.slice(0, this.#ofWorkloads ? 1 : undefined).filter(({spans}) => spans.some(({to, tone}) => to > damage.from && (tone === "bad" || tone === "tight")))];
  }
}
