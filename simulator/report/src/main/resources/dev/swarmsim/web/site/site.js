// Entry point of the live page on a static site: the server's page, with a Web Worker as its host, links and an editor.
/** @import {Chapter} from "../course/map.js" */
/** @import {Handover} from "./handover.js" */
/** @import {LivePage} from "../live/live-page.js" */
/** @import {Link} from "./link.js" */
/** @import {Listed, Recorded} from "./preview.js" */
import {addressOf, lessonAfter, lessonsOf} from "../course/map.js";
import {request} from "../live/feed.js";
import {host} from "../live/host.js";
import {html, setChildren} from "../ui/dom.js";
import {Banner, watchWorker} from "./banner.js";
import {simulator} from "./connection.js";
import {ScenarioEditor} from "./editor.js";
import {readLink} from "./link.js";
import {keepOffline} from "./offline.js";
import {Playback} from "./playback.js";
import {Preview} from "./preview.js";
import {ShareDialog} from "./share.js";
import {WorkStore} from "./work.js";

/**
 * As FreeCluster.java writes it. Its website runs at `start`, in virtual microseconds.
 *
 * @typedef {{fragment: string, cluster: string, requests: [url: string, body: string][], start: number, preview: Recorded}} FreeCluster
 */

/**
 * As LiveSite.java writes it.
 *
 * @typedef {object} SiteData
 * @property {FreeCluster[]} free the first is the main cluster also behind a link or a lesson
 * @property {string} version that of swarmsim
 * @property {Chapter[]} course
 * @property {boolean} manual whether the site has one
 * @property {string[]} lateModules those that the page needs only once the simulator has loaded
 * @property {Listed[]} scenarios
 */

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {SiteData} */
const site = JSON.parse(element("data").textContent ?? "");
const inLesson = frameElement?.id === "live-lesson";
/** Another fragment names nodes, as in #m2,m3. */
const hasLink = () => /=|%(25)?3D/i.test(location.hash);
const fragment = () => hasLink() ? location.hash.slice(1) : "";
const free = inLesson ? undefined : site.free.find(cluster => cluster.fragment === fragment());
/** A lesson asks for the live page of its own version. */
const loaded = inLesson && location.search !== new URL(import.meta.url).search
  ? Promise.reject(new Error("This site has just been updated. Reload the page.")) : simulator.start((free ?? site.free[0]).cluster);

host.isServer = false;
host.startsClusters = true;
host.firstBranch = 1;
host.hidesMain = !free;
host.openLesson = (name, fragment = "") => {
  const {location: address} = inLesson ? parent : window, entry = lessonsOf(site.course).find(lesson => lesson.name === name);
  const url = new URL((entry ? addressOf(entry) : "index.html") + fragment, address.href), stays = url.pathname === address.pathname;
  address.assign(url);
  if (stays && inLesson) address.reload();
};
// The worker would have to read every lesson for this list, while the first command waits.
host.send = async (method, url, body, signal) => url.startsWith("lessons?by=chapter")
  ? {status: 200, text: JSON.stringify(site.course)} : simulator.send(method, url, body, signal);

function addHelp() {
  const offline = html("dd", {}, "The site is being stored in this browser.");
  const help = /** @type {HTMLTemplateElement} */ (element("help")).content;
  help.querySelector("dl")?.append(
    html("dt", {}, "In this browser"), html("dd", {}, "The simulator runs in this tab. The browser stores the branch in view, so a reload continues it. Share keeps a run as a link."),
    html("dt", {}, "Offline"), offline,
    html("dt", {}, "The installed program"), html("dd", {}, "It is needed for real clients and tools, for classes, to import your own cluster, and to fuzz or shrink a scenario."),
    html("dt", {}, "Licences"), html("dd", {}, html("a", {href: "NOTICES.txt", target: "_blank"}, "The notices of the libraries in this page")));
  keepOffline().then(state => { offline.textContent = state; });
}

/** It opens in a tab of its own, so that the cluster keeps running. A narrow header has no room for the link. */
function addManual() {
  const link = html("a", {id: "manual-link", href: "manual/index.html", target: "_blank"}, "Manual");
  element("help-button").before(link);
  host.menuItems.push({label: "Manual", hint: "in a new tab", run: () => link.click()});
}

/**
 * In a frame of another page, a run is its drawing, its sentence and Play. An exercise needs the whole page.
 *
 * @param {LivePage} page
 */
function embed(page) {
  document.body.classList.add("embedded");
  page.player.bar.element.append(html("a", {id: "whole-page", href: location.href, target: "_blank"}, "Open in a full page"));
}

/** Shows the page, and returns the function that opens the link in its address, or else the work that was stored. */
async function showPage() {
  const {page} = await import("../live/live.js");
  const banner = new Banner("link-banner"), playback = new Playback(page, banner, site.version), work = new WorkStore(page, site.version, free?.requests.length ?? 0);
  /** @param {Link} link */
  const play = async link => {
    const from = fragment();
    work.take(from);
    editor.text = link.scenario;
    const refusal = await playback.open(link);
    if (refusal) editor.open(refusal); else if (from === fragment()) await work.follow(from);
    const own = site.scenarios.find(({name}) => name === page.task.task?.name && page.task.task.answer);
    const {ok, text} = own && !refusal ? await page.post("exercise", own.text) : {ok: false, text: ""};
    const match = ok ? JSON.parse(text).match : "same";
    if (match === "earlier-goals") banner.show("This answer has the goals of swarmsim 0.5.0, and is judged by them here. Today's exercise demands more, and swarmsim run --answers marks by that.");
    else if (match !== "same") banner.warn("The exercise in this link is not this site's exercise of that name. Its goals or its start may have been changed.");
  };
  const restart = () => {
    if (!confirm("Start again? What you have done here is then lost.")) return;
    work.forget(fragment());
    startAgain();
  };
  const startAgain = async () => {
    // The link may have an answer, and the editor no link at all.
    const {ok, text} = page.task.isExercise ? await page.get("link?unsolved=true") : {ok: false, text: ""};
    if (ok) await play({scenario: JSON.parse(text).scenario}); else location.reload();
  };
  const editor = new ScenarioEditor(site, scenario => {
    history.replaceState(null, "", location.pathname);
    play({scenario});
  });
  const share = new ShareDialog(page, site.version, scenario => {
    editor.text = scenario;
    editor.open();
  });
  page.task.actions = {share: () => share.open(), restart, next(name) {
    const next = lessonAfter(site.course, name);
    return next ? {label: `Next: ${next.title}`, href: addressOf(next)} : {label: "All lessons and exercises", href: "index.html"};
  }};
  host.menuItems.push({label: "Scenarios…", hint: "the shipped ones, and an editor", run: () => editor.open()});
  page.panels.logsWait = true;
  if (site.manual) addManual();
  page.header?.append(html("button", {type: "button", id: "share", onclick: () => share.open()}, "Share"));
  const title = /** @type {HTMLElement} */ (document.querySelector("h1"));
  setChildren(title, html("a", {href: "index.html", title: "The course", target: inLesson ? "_parent" : self !== top && "_blank"}, ...title.childNodes));
  document.querySelector("#start-dialog .clients")?.remove();
  watchWorker(simulator, () => work.forget(fragment()));
  addHelp();
  if (inLesson) page.notify("The cluster is running now. Try anything: Undo returns to the lesson.");
  else if (self !== top && hasLink()) embed(page);

  return async () => {
    const from = fragment(), earlier = work.take(from), isMain = !from || from === free?.fragment && page.branch === 1;
    host.hidesMain ||= !isMain || !!earlier;
    try {
      if (earlier && await playback.resume(earlier, restart)) await work.follow(from);
      else if (!earlier) await (isMain ? work.follow(from) : play(await readLink(from, site.scenarios)));
    } catch (error) {
      document.body.classList.remove("opening-link");
      banner.warn(`This link cannot be opened. ${/** @type {Error} */ (error).message}`);
    }
  };
}

async function openAlone() {
  // That hint is for a page whose scripts do not start.
  element("connecting").querySelector("small")?.remove();
  document.body.classList.toggle("opening-link", !free);
  const preview = new Preview();
  // A link that cannot be read is reported when it is opened.
  if (!free) readLink(fragment(), site.scenarios).then(link => preview.showScenario(link.scenario, site.scenarios), () => {});
  else preview.show(free.preview);
  try {
    await loaded;
    for (const [url, body] of free ? [...free.requests, [`skip?until=${free.start}us`]] : []) await simulator.send("POST", url, body);
    const openLink = await showPage();
    addEventListener("hashchange", openLink);
    openLink().finally(() => preview.remove());
  } catch (error) {
    setChildren(element("connecting"), `${/** @type {Error} */ (error).message} `, html("a", {href: "index.html"}, "The recorded lessons"), " work without it.");
  }
}

/** @type {Handover} */
const handover = {
  loaded,
  async resume(source, moves, position) {
    const {ok, text} = await request("POST", `lessons?${new URLSearchParams({moves})}`, 1, source);
    if (!ok) throw new Error(text);
    host.firstBranch = JSON.parse(text).id;
    host.lessonPosition = position;
    await showPage();
  },
};

if (inLesson) Object.assign(window, {handover}); else openAlone();
document.head.append(...site.lateModules.map(href => html("link", {rel: "modulepreload", href})));
