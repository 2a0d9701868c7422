// The page of compare -o: the figures, and a player with both recordings. See ComparisonPage.java.
/** @import {Figures} from "../model/comparison.js" */
/** @import {Part} from "../model/recording.js" */
import {Player} from "../player/player.js";
import {setChildren} from "../ui/dom.js";
import {readData} from "../ui/embedded.js";
import {SECOND} from "../ui/format.js";
import {toggleTheme} from "../ui/theme.js";
import {FigureTable} from "./figures.js";

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {{first: Part, second: Part, figures?: Figures}} data the second recording is the longer one */
function show({first, second, figures}) {
  if (figures) {
    const table = new FigureTable();
    table.draw(figures, "");
    setChildren(byId("answer"), table.element);
  }
  byId("player").hidden = byId("theme").hidden = false;
  byId("theme").onclick = toggleTheme;
  const player = new Player(byId("player"));
  player.load(second, {beside: /** @type {any} */ (first)});
  // By then one side has usually recovered from the first fault, and the other has not.
  player.seek(Math.min(first.end, (player.recording.faults[0]?.t ?? Infinity) + 25 * SECOND));
  byId("happened").onclick = ({target}) => {
    if (!(target instanceof HTMLButtonElement)) return;
    player.scrub(Number(target.value));
    byId("player").scrollIntoView({block: "nearest"});
  };
  requestAnimationFrame(() => document.documentElement.setAttribute("data-drawn", "yes"));
}

readData().then(show);
