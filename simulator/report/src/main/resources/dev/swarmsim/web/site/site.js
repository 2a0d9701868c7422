// Entry point of the live page on a static site: the server's page, with a Web Worker as its host, links and an editor.
/** @import {Chapter} from "../course/map.js" */
/** @import {Handover} from "./handover.js" */
/** @import {Link} from "./link.js" */
import {request} from "../live/feed.js";
import {host} from "../live/host.js";
import {Player} from "../player/player.js";
import {html, setChildren} from "../ui/dom.js";
import {Banner, watchWorker} from "./banner.js";
import {simulator} from "./connection.js";
import {ScenarioEditor} from "./editor.js";
import {readLink} from "./link.js";
import {keepOffline} from "./offline.js";
import {Playback} from "./playback.js";
import {ShareDialog} from "./share.js";

/**
 * As LiveSite.java writes it.
 *
 * @typedef {object} SiteData
 * @property {string} main the scenario of the main cluster
 * @property {string} version that of swarmsim
 * @property {any} preview a recording of its first frame
 * @property {Chapter[]} course
 * @property {string[]} lateModules those that the page needs only once the simulator has loaded
 * @property {{name: string, text: string}[]} scenarios
 */

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {SiteData} */
const site = JSON.parse(element("data").textContent ?? "");
const inLesson = frameElement?.id === "live-lesson";
/** Another fragment names nodes, as in #m2,m3. */
const hasLink = () => /=|%3D/i.test(location.hash);
const loaded = simulator.start(site.main);

host.isServer = false;
host.startsClusters = true;
host.firstBranch = 1;
// The worker would have to read every lesson for this list, while the first command waits.
host.send = async (method, url, body, signal) => url.startsWith("lessons?by=chapter")
  ? {status: 200, text: JSON.stringify(site.course)} : simulator.send(method, url, body, signal);

function addHelp() {
  const offline = html("dd", {}, "The site is being stored in this browser.");
  const help = /** @type {HTMLTemplateElement} */ (element("help")).content;
  help.querySelector("dl")?.append(
    html("dt", {}, "In this browser"), html("dd", {}, "The simulator runs in this tab, and its clusters end with it. Share keeps a run as a link."),
    html("dt", {}, "Offline"), offline,
    html("dt", {}, "The installed program"), html("dd", {}, "It is needed for real clients and tools, for classes, to import your own cluster, and to fuzz or shrink a scenario."),
    html("dt", {}, "Licences"), html("dd", {}, html("a", {href: "NOTICES.txt", target: "_blank"}, "The notices of the libraries in this page")));
  keepOffline().then(state => { offline.textContent = state; });
}

/** Shows the page, and returns the function that opens the link in its address. */
async function showPage() {
  const {page} = await import("../live/live.js");
  const banner = new Banner("link-banner"), playback = new Playback(page, banner, site.version);
  /** @param {Link} link */
  const play = async link => {
    editor.text = link.scenario;
    const refusal = await playback.open(link);
    if (refusal) editor.open(refusal);
  };
  const editor = new ScenarioEditor(site, scenario => {
    history.replaceState(null, "", location.pathname);
    play({scenario});
  });
  const share = new ShareDialog(page, site.version, scenario => {
    editor.text = scenario;
    editor.open();
  });
  page.header?.append(
    html("button", {type: "button", id: "scenarios", onclick: () => editor.open()}, "Scenarios"),
    html("button", {type: "button", id: "share", onclick: () => share.open()}, "Share"));
  const title = /** @type {HTMLElement} */ (document.querySelector("h1"));
  setChildren(title, html("a", {href: "index.html", title: "The course", target: inLesson ? "_parent" : self !== top && "_blank"}, ...title.childNodes));
  document.querySelector("#start-dialog .clients")?.remove();
  watchWorker(simulator);
  addHelp();
  if (inLesson) page.notify("The cluster is running now. Try anything: Undo returns to the lesson.");

  return () => hasLink() && readLink(location.hash.slice(1), site.scenarios).then(play, error => {
    document.body.classList.remove("opening-link");
    banner.show(`This link cannot be opened. ${error.message}`);
  });
}

/** Draws the main cluster from its recording, while the simulator loads. */
function showPreview() {
  const preview = html("div", {id: "preview", class: "card", inert: true});
  element("connecting").before(preview);
  const player = new Player(preview);
  player.stage.omitted = ["log"];
  player.load(site.preview, {at: site.preview.end});
  return preview;
}

async function openAlone() {
  // That hint is for a page whose scripts do not start.
  element("connecting").querySelector("small")?.remove();
  document.body.classList.toggle("opening-link", hasLink());
  const preview = hasLink() ? null : showPreview();
  try {
    await loaded;
    const openLink = await showPage();
    preview?.remove();
    addEventListener("hashchange", openLink);
    openLink();
  } catch (error) {
    setChildren(element("connecting"), `${/** @type {Error} */ (error).message} `, html("a", {href: "index.html"}, "The recorded lessons"), " work without it.");
  }
}

/** @type {Handover} */
const handover = {
  loaded,
  async resume(name, moves, position) {
    const {ok, text} = await request("POST", `lessons?${new URLSearchParams({name, moves})}`, 1);
    if (!ok) throw new Error(text);
    host.firstBranch = JSON.parse(text).id;
    host.lessonPosition = position;
    await showPage();
  },
};

if (inLesson) Object.assign(window, {handover}); else openAlone();
document.head.append(...site.lateModules.map(href => html("link", {rel: "modulepreload", href})));
