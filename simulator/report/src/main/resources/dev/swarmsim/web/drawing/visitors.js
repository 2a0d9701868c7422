// The visitors: their success meter, the network that joins the machines, and the requests on it.
// The recording says which share is served and along which paths; the dots only illustrate that.
/** @import {Machine, Path, State} from "../model/types.js" */
/** @import {Box, Point} from "./geometry.js" */
import {servedPercent} from "../model/sentence.js";
import {differs, html, setChildren, svg} from "../ui/dom.js";
import {glyph} from "../ui/icons.js";
import {along, centredOn, lengthOf, linePath} from "./geometry.js";

/** @typedef {{points: Point[], served: boolean}} Route */

const MAX_BRANCHES = 18;
const DOTS = 12;
const TRIP_MILLIS = 3600;

/** The share of a trip that the longest route takes. A failed request then shows where it ended. */
const TRAVEL = .85;

/** Multiples of it spread evenly over 0 to 1, so that few dots already show the true share. */
const GOLDEN = .618033989;

/**
 * Returns a function that finds the way from the rail to a card. To a later row it leads through a gap of the first.
 *
 * @param {Box[]} cards
 * @param {number} y the rail's
 * @param {number} em
 * @returns {(card: Box) => Point[]}
 */
function ways(cards, y, em) {
  const firstTop = Math.min(...cards.filter(({top}) => top > y).map(({top}) => top));
  const gaps = cards.filter(({top}) => top === firstTop).flatMap(({left, right}) => [left - .25 * em, right + .25 * em]).sort((a, b) => a - b)
    .filter((_, i, all) => all.length < 3 || i > 0 && i < all.length - 1);
  return ({x, top, bottom}) => {
    if (top <= firstTop) return [{x, y}, {x, y: top < y ? bottom : top}];
    const gap = gaps.reduce((best, other) => Math.abs(other - x) < Math.abs(best - x) - 1 ? other : best), above = top - .3 * em;
    return [{x: gap, y}, {x: gap, y: above}, {x, y: above}, {x, y: top}];
  };
}

export class Visitors {
  #icon = html("div", {class: "actor-icon"}, glyph("visitors"));
  #meter = html("div", {class: "actor-state"});
  element = html("div", {"data-target": "visitors"}, this.#icon, html("b", {}, "Visitors"), this.#meter);
  lines = svg("g", {class: "mesh"});
  dots = html("div", {class: "overlay", "aria-hidden": "true"}, Array.from({length: DOTS}, () => html("span")));

  /** @type {{share: number, served: Route[], failed: Route[]}[]} */
  #ports = [];
  #longest = 0;
  #millis = 0;
  #lastMillis = 0;

  /** @param {State} state */
  draw(state) {
    const percent = servedPercent(state), reason = state.visits.flatMap(({failed}) => failed)[0]?.[2] ?? "";
    if (!differs(this.element, percent, reason)) return;
    const bar = html("i");
    bar.style.width = `${percent ?? 0}%`;
    this.element.className = `actor visitors tone-${percent === null ? "none" : percent === 100 ? "good" : percent ? "tight" : "bad"}`;
    this.element.title = percent === null ? "No port is published." : reason || "Every request reaches a running container.";
    setChildren(this.#meter, percent === null ? "no open port" : [html("strong", {}, `${percent} %`), " served", html("div", {class: "meter"}, bar)]);
  }

  /**
   * Draws the network as a rail between managers and workers, with a branch to each card.
   *
   * @param {State} state
   * @param {Map<string, [Machine, Box]>} cards
   * @param {{y: number, start: Box | null, em: number}} layout start is the icon, if it is shown
   */
  connect({visits, routes}, cards, {y, start, em}) {
    const ports = start ? visits : [], failing = new Set(ports.flatMap(({failed}) => failed.map(([machine]) => machine)));
    const serving = ports.filter(({percent}) => percent > 0).flatMap(({workload}) => routes.find(({name}) => name === workload)?.workloads ?? [workload]);
    const visited = new Set(serving);
    const wayTo = ways([...cards.values()].map(([, box]) => box), y, em);
    // Managers alone are joined by their arcs, and of many workers only the first row gets a branch.
    const joined = start || [...cards.values()].some(([{manager}]) => !manager) ? [...cards.values()] : [];
    const beside = joined.filter(([{status, manager, units, containers}, box]) => (status || manager || units.length + containers.length > 0)
      && (cards.size <= MAX_BRANCHES || wayTo(box).length === 2));
    const branches = beside.map(([machine, box]) => {
      const serves = [...machine.units, ...machine.containers].some(unit => unit.state === "running" && visited.has(unit.workload));
      const look = failing.has(machine.name) ? "failing" : serves ? "serving" : machine.state === "off" ? "unused" : machine.cutOff && !machine.manager ? "cut" : "";
      return {x: wayTo(box)[0].x, look, d: linePath(wayTo(box))};
    }).sort((a, b) => Number(a.look === "serving") - Number(b.look === "serving"));
    const xs = branches.map(({x}) => x);
    // Visitors that stand below the machines walk up along the left edge.
    const entry = !start ? [{x: Math.min(...xs), y}] : start.top < y ? [{x: start.right, y}] : [{x: start.left, y: start.y}, {x: .1 * em, y: start.y}, {x: .1 * em, y}];
    const served = branches.length < cards.size && visited.size ? xs : branches.filter(({look}) => look === "serving").map(({x}) => x);
    /** @type {(ends: number[], look: string) => unknown} */
    const rail = (ends, look) => ends.length > 0 && svg("path", {class: look, d: linePath([...entry, {x: Math.max(...ends), y}])});
    if (differs(this.lines, branches, entry, served)) {
      setChildren(this.lines, rail(xs, ""), branches.map(({look, d}) => svg("path", {class: look, d})), rail(served, "serving"));
    }

    /** @type {(path: Path) => Route} */
    const route = ([machine, , failure]) => {
      const box = cards.get(machine)?.[1];
      return {points: [...entry, ...box ? wayTo(box) : [{x: entry[0].x + 2 * em, y}]], served: !failure};
    };
    this.#ports = ports.map(port => ({
      share: port.percent / 100,
      served: port.served.map(route),
      failed: port.failed.length || port.percent ? port.failed.map(route) : [route(["", "", "no node has power"])],
    }));
    this.#longest = Math.max(0, ...this.#ports.flatMap(({served, failed}) => [...served, ...failed]).map(({points}) => lengthOf(points)));
  }

  /** @param {boolean} playing */
  animate(playing) {
    const now = performance.now();
    if (playing) this.#millis += Math.min(100, now - this.#lastMillis);
    this.#lastMillis = now;
    this.dots.hidden = !this.#ports.length;
    for (let i = 0; this.#ports.length && i < DOTS; i++) {
      const trips = this.#millis / TRIP_MILLIS + (i + .5) / DOTS, number = Math.floor(trips) * DOTS + DOTS - i, progress = trips % 1;
      const port = this.#ports[number % this.#ports.length], turn = Math.floor(number / this.#ports.length);
      const routes = turn * GOLDEN % 1 < port.share ? port.served : port.failed;
      const {points, served} = routes[Math.floor(turn * Math.SQRT2 % 1 * routes.length)];
      const distance = progress / TRAVEL * this.#longest, ended = distance >= lengthOf(points);
      const dot = this.dots.children[i], classes = served ? "request" : ended ? "request failed" : "request doomed";
      if (dot.className !== classes) dot.className = classes;
      dot.style.transform = centredOn(along(points, distance));
      dot.style.opacity = served && ended ? 0 : 1;
    }
  }
}
