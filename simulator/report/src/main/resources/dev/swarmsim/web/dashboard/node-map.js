// All nodes by zone, in tiles that fill their room.
/** @import {Machine, State} from "../model/types.js" */
/** @import {Pick} from "../drawing/unit-list.js" */
import {limited} from "../drawing/floor.js";
import {CONDITIONS, lostMachines} from "../model/health.js";
import {ensure} from "../model/recording.js";
import {arrange, differs, html, setChildren, setText} from "../ui/dom.js";
import {byName, capital, plural} from "../ui/format.js";
import {rove} from "../ui/roving.js";
import {MAX_SQUARES, NodeTile, Squares, isOfInterest} from "./node-tile.js";

const MAX_TILES = 500;

/** In pixels, with the gaps of dashboard.css: what a zone and a tile need around their content, and the pitch of the squares. */
const ZONE = {width: 14, height: 38};
const TILE = {minWidth: 80, labelledWidth: 120, width: 16, height: 38, labelledHeight: 58};
const SQUARE = {min: 9, labelled: 14, max: 26};
const NAME = {width: 120, height: 19, square: 15};

/**
 * Returns the number of rows with which the squares have names, or else are largest. If none fits, the map scrolls as little as possible.
 *
 * @param {number[]} counts of the nodes in each zone
 * @param {number} units on the fullest node
 * @param {number} width
 * @param {number} height
 */
function layoutOf(counts, units, width, height) {
  const choices = Array.from({length: Math.max(1, ...counts)}, (_, i) => {
    const rows = i + 1, columns = counts.reduce((sum, count) => sum + Math.ceil(count / rows), 0);
    return {rows, tile: (width - counts.length * ZONE.width) / columns};
  });
  const wide = choices.filter(({tile}) => tile >= TILE.minWidth);
  const named = wide.find(({rows, tile}) => height >= ZONE.height + rows * (TILE.labelledHeight + NAME.height * Math.ceil(units / Math.floor((tile - TILE.width) / NAME.width))));
  if (named) return {rows: named.rows, square: NAME.square, look: "labelled named"};
  for (const labelled of [true, false]) {
    for (let square = SQUARE.max; square >= (labelled ? SQUARE.labelled : SQUARE.min); square--) {
      const fitting = wide.find(({rows, tile}) => (!labelled || tile >= TILE.labelledWidth) && height >= ZONE.height
        + rows * ((labelled ? TILE.labelledHeight : TILE.height) + square * Math.ceil(units / Math.floor((tile - TILE.width) / square))));
      if (fitting) return {rows: fitting.rows, square, look: labelled ? "labelled" : ""};
    }
  }
  return {rows: wide[0]?.rows ?? choices.length, square: SQUARE.min, look: "scrolling"};
}

export class NodeMap {
  #zones = html("div", {class: "zones"});
  #key = html("p", {class: "map-key"});
  #waitingTitle = html("b");
  /** @type {Map<string, NodeTile>} */
  #tiles = new Map();
  /** @type {Map<string, HTMLElement>} */
  #zoneElements = new Map();
  #size = {width: 0, height: 0};
  /** It only grows, so that the tiles keep their places. */
  #mostUnits = 1;
  #keepTabStop = rove(this.#zones);
  #unplaced;
  #waiting;
  #pick;
  #select;

  /**
   * @param {Pick} pick
   * @param {(workload: string) => void} select
   */
  constructor(pick, select) {
    this.#pick = pick;
    this.#select = select;
    this.#unplaced = new Squares(select);
    this.#waiting = html("div", {class: "unplaced"}, this.#waitingTitle, this.#unplaced.element);
    const room = html("div", {class: "map-room"}, this.#zones);
    this.element = html("div", {class: "node-map", role: "group", "aria-label": "Nodes"}, room, this.#waiting, this.#key);
    new ResizeObserver(() => {
      this.#size = {width: room.offsetWidth, height: room.offsetHeight};
      this.#fit();
    }).observe(room);
  }

  /**
   * @param {State} state
   * @param {Set<string> | null} marked the workloads that stand out; null for all
   */
  draw(state, marked) {
    const lost = new Set(lostMachines(state)), {unit} = state.words;
    const all = state.machines.filter(({manager, zone, units}) => !manager || zone || units.length);
    const shown = limited(all, MAX_TILES, machine => isOfInterest(machine, lost.has(machine), marked));
    this.#tiles = new Map(shown.map(({name}) => [name, this.#tiles.get(name) ?? new NodeTile(name, this.#pick, this.#select)]));
    for (const machine of shown) {
      this.#tiles.get(machine.name)?.draw(machine, lost.has(machine), marked, state);
      this.#mostUnits = Math.min(MAX_SQUARES, Math.max(this.#mostUnits, machine.units.length));
    }
    /** @type {Map<string, Machine[]>} */
    const zones = new Map();
    for (const machine of all) ensure(zones, machine.zone, () => /** @type {Machine[]} */ ([])).push(machine);
    this.#zoneElements = new Map([...zones].sort(([a], [b]) => Number(!a) - Number(!b) || byName(a, b))
      .map(([name, machines]) => [name, this.#drawZone(name, machines, lost, zones.size)]));
    arrange(this.#zones, [...this.#zoneElements.values()]);

    // Units wait for some milliseconds in any case; only those that cannot be placed are worth a row.
    const stuck = state.unplaced.filter(({error}) => error);
    this.#waiting.hidden = !stuck.length;
    setText(this.#waitingTitle, `${plural(stuck.length, unit)} without a node`);
    this.#unplaced.draw(stuck, marked);
    if (differs(this.#key, unit, all.length - shown.length)) {
      setChildren(this.#key, `${capital(unit)}s:`, CONDITIONS.toReversed().map(word => html("span", {}, html("i", {class: `square is-${word}`}), word)),
        html("span", {}, "Bars: requested CPU and memory, not load"), all.length > shown.length && html("b", {}, `${plural(all.length - shown.length, "more node")} not drawn`));
    }
    this.#fit();
    this.#keepTabStop();
  }

  /**
   * @param {string} name
   * @param {Machine[]} machines
   * @param {Set<Machine>} lost
   * @param {number} zones
   */
  #drawZone(name, machines, lost, zones) {
    const zone = this.#zoneElements.get(name) ?? html("div", {}, !name ? html("p") : html("button",
      {type: "button", tabindex: -1, "data-zone": name, "aria-haspopup": "menu", onclick: () => this.#pick({kind: "zone", name}, zone.firstChild)}), html("div", {class: "tiles"}));
    const down = machines.filter(machine => lost.has(machine)).length, count = plural(machines.length, "node");
    arrange(zone.lastChild, machines.flatMap(machine => this.#tiles.get(machine.name)?.element ?? []));
    if (differs(zone, down, count, zones)) {
      zone.className = `map-zone tone-${!down ? "none" : down < machines.length ? "tight" : "bad"}`;
      setChildren(zone.firstChild, html("b", {}, name ? `Zone ${name}` : zones > 1 ? "No zone" : ""), " ", html("span", {}, down ? `${down} of ${count} lost` : count));
    }
    return zone;
  }

  #fit() {
    const zones = [...this.#zoneElements.values()], counts = zones.map(zone => zone.children[1].childElementCount), {width, height} = this.#size;
    if (!width || !differs(this.#zones, [...this.#zoneElements.keys()], counts, this.#mostUnits, width, height)) return;
    const {rows, square, look} = layoutOf(counts, this.#mostUnits, width, height);
    this.#zones.className = `zones ${look}`;
    // With a fixed size, the tiles keep their layout while the grids around them try other heights.
    this.#zones.style.cssText = `width: ${width}px; height: ${height}px; --square: ${square}px; --rows: ${rows}`;
    zones.forEach((zone, i) => zone.style.setProperty("--columns", String(Math.ceil(counts[i] / rows) || 1)));
  }
}
