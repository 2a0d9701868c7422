// The site as a student uses it, in a real browser. scripts/test-site runs this file.
/* global document */
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {after, test as always} from "node:test";
import {deflateSync, gunzipSync, gzipSync, inflateSync} from "node:zlib";
import {ARROW_DOWN, DrivenBrowser, ENTER} from "./driven-browser.mjs";
import {readSite, serve} from "./static-server.mjs";

const {SWARMSIM_SITE, SWARMSIM_BROWSER, SWARMSIM_SCREENSHOTS, SWARMSIM_THIRD} = process.env;
const files = readSite(SWARMSIM_SITE), site = await serve(files), browser = await DrivenBrowser.open(SWARMSIM_BROWSER);
const {click, find, read, run, type} = browser;

after(async () => {
  site.close();
  await browser.close();
});

let tests = 0;

/** Leaves out the tests of the other thirds. Those of stored data run `always`. @type {(name: string, body: (t: import("node:test").TestContext) => unknown) => unknown} */
const test = (name, body) => (!SWARMSIM_THIRD || tests++ % 3 === Number(SWARMSIM_THIRD)) && always(name, body);

/** @param {string} name */
const picture = name => SWARMSIM_SCREENSHOTS && browser.screenshot(`${SWARMSIM_SCREENSHOTS}/${SWARMSIM_BROWSER}-${name}.png`);

/** @type {(scenario: string, fields?: string) => string} */
const linkTo = (scenario, fields = "") => `${site.url}live.html#v=1${fields}&scenario=${deflateSync(scenario).toString("base64url")}`;

/** @type {(line: string, output?: string) => Promise<void>} */
async function command(line, output = line) {
  await type("#docker-line", line + ENTER);
  await find("#output", output);
}

/** Returns the text of a file that an earlier release wrote. @param {string} name */
const released = name => readFileSync(new URL(`../../../../cli/src/test/resources/stored/${name}`, import.meta.url), "utf8").trim();

/** Fails on the serious and critical findings of axe-core, in the light and in the dark theme. */
async function assertAccessible() {
  await browser.call("POST", "/execute/sync", {script: readFileSync(new URL("../../../target/axe.min.js", import.meta.url), "utf8"), args: []});
  for (const theme of ["dark", "light"]) {
    assert.deepEqual(await run(async theme => {
      document.documentElement.dataset.theme = theme;
      // Colours change gradually.
      await Promise.allSettled(document.getAnimations().filter(one => one instanceof globalThis.CSSTransition).map(one => one.finished));
      const {violations} = await globalThis.axe.run({preload: false, resultTypes: ["violations"]});
      return violations.filter(({impact}) => ["serious", "critical"].includes(impact)).map(({id, nodes: [node]}) => `${theme}, ${id}: ${node.html} ${node.failureSummary}`);
    }, theme), []);
  }
}

/** Replaces the query of the manual's search, and returns the addresses of its results. @param {string} query */
async function search(query) {
  await run(() => {
    document.querySelector("#manual-search input").value = "";
    document.getElementById("manual-results").replaceChildren();
  });
  await type("#manual-search input", query);
  await find("#manual-results a");
  return run(() => [...document.querySelectorAll("#manual-results a")].map(({href}) => href.replace(/.*\/manual\//, "")));
}

/** Waits until the browser has stored a text. @type {(key: string, text: string) => Promise<void>} */
const stored = (key, text) => browser.until((key, text) => globalThis.localStorage.getItem(`swarmsim ${key}`)?.includes(text), key, text);

/** Makes the first move that each scene offers, up to a scene. @param {string} goal a selector */
async function learnUntil(goal) {
  const MOVE = ".lesson-list button, .lesson-buttons > :first-child";
  do await Promise.all([find(`${goal}, ${MOVE}`), run(() => new Promise(globalThis.requestAnimationFrame))]);
  while (await run((goal, move) => {
    if (document.querySelector(goal)) return false;
    // A move takes a while, and must not be made twice.
    const button = document.querySelector(move), scene = document.querySelector(".lesson").outerHTML;
    if (scene !== document.body.dataset.leftScene || button?.dataset.move === "skip") button?.click();
    document.body.dataset.leftScene = scene;
    return true;
  }, goal, MOVE));
}

test("a lesson continues on a running cluster where its recording stands, and the student can leave its path", async () => {
  await browser.go(`${site.url}quorum-loss.html`);
  await learnUntil('.lesson[data-step="2"][data-scene="result"]');
  const sentence = await read(".lesson-remark");
  await find("#go-live");
  await picture("recorded");
  await click("#go-live");
  await browser.enterFrame("#live-lesson");
  await find('.lesson[data-step="2"][data-scene="result"] .lesson-remark', sentence);

  await learnUntil('.lesson[data-step="4"][data-scene="task"]');
  await type("#docker-line", `crash w1${ENTER}`);
  await find('.lesson[data-scene="mistake"]');
  await picture("left-path");
  await learnUntil('.lesson[data-scene="end"]');
  await find(".lesson-summary", "Right guesses");
});

test("an experiment becomes a link, whose receiver sees the same run in a frame of another site and goes on", async t => {
  await browser.go(`${site.url}live.html`);
  await find("#share");
  await find("#player", "5/5 running");
  await click('[data-panel="terminal"][aria-pressed="false"]');
  await command("crash m2");
  await command("crash m3");
  await find(".stage-room", "candidate");
  await command("docker node ls", "Error response from daemon");
  await command("explain elections", "term 3");
  await picture("experiment");
  await click("#share");
  const frame = await read(".copyable + .copyable input");
  assert.doesNotMatch(await read("#share-dialog"), /differs|left out/);
  await picture("share");

  const teacher = await serve(new Map([["index.html", gzipSync(`<!doctype html><link rel="icon" href="data:,"><h1>Homework</h1>${frame}`)]]));
  t.after(teacher.close);
  await browser.go(teacher.url);
  await browser.enterFrame("iframe");
  await find(".stage-sentence", "No quorum");
  await picture("embedded");
  assert.deepEqual(await run(() => [...document.querySelectorAll("button")].filter(one => !one.closest(".stage") && one.checkVisibility()).map(one => one.dataset.time ?? one.textContent).filter(one => one !== "Stop")), ["toggle"]);
  assert.ok(await run(() => document.documentElement.scrollHeight <= globalThis.innerHeight));

  await browser.go(await run(link => link.href, await find("#whole-page")));
  await find("#link-banner", "This is the shared run");
  await find("#output", "Error response from daemon");
  await picture("received");
  await click('[data-time="toggle"]');
  await command("restart all");
  await find(".stage-sentence", "is the leader");
  await command("docker service ls", "replicated");

  const retraced = frame.match(/src="([^"]+)"/)[1].replace(/hash=\w+/, "hash=0123456789abcdef").replace(/by=[^&]+/, "by=0.4.9");
  await browser.go(retraced);
  await find("#link-banner", "Only its trace differs");
  await run(url => { document.location = url; }, retraced.replace(/outcome=\w+/, "outcome=0"));
  await find("#link-banner", "It differs in the quorum. The link was made with swarmsim 0.4.9");
  await picture("other-outcome");
  assert.deepEqual(site.missing, []);
});

test("a reload continues an experiment, with the same run", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(`${own.url}live.html`);
  await click('[data-panel="terminal"][aria-pressed="false"]');
  await command("docker service create -d -q --name kept nginx && echo CREATED | tr A-Z a-z", "created");
  const [id] = (await read("#output")).match(/\w{25}/);
  await command("crash m2");
  await find(".stage-room", "no power");
  await type("#docker-line", `ssh w1${ENTER}`);
  await browser.until(() => document.getElementById("docker-node").value === "w1");
  await command("sleep 1000");
  await stored("work", "sleep 1000");

  await browser.go(`${own.url}live.html`);
  await find("#link-banner", "Your work continues");
  await find("#output", id);
  assert.equal(await read("#docker-node"), "w1");
  await click("#interrupt");
  await find("#output", "^C");
  await find(".stage-room", "no power");
});

test("an exercise is solved across a reload, and its link shows the teacher what was typed", async () => {
  await browser.go(site.url);
  await find("#featured pre", "Unreachable");
  await assertAccessible();
  await click("#featured a", "Try this exercise");
  await find("#task", "2 of 5 goals met");
  await find("#task", "only 3 of 5 voting members");
  await command("restart m4", "m4 is gone for good");
  await click("#hint");
  await find("#task", "Hint 1:");
  await picture("exercise");
  await stored("work", '"hints":1');
  await browser.go(await run(() => document.location.href));
  await find("#link-banner", "Your work continues");
  await find("#task", "Hint 1:");
  await command("docker node demote m4 m5", "m5 demoted");
  await find(".task-status", "Solved with 2 lines and 1 hint.");
  await find('#next-exercise[href$="name=repair-lost-managers"]', "Only one manager is left");
  await assertAccessible();
  await click("#hand-in");
  await find("#share-dialog", "This answer solves the exercise");
  const link = await read("#answer-link input");
  await picture("hand-in");

  await browser.go(`${link}).`);
  await find("#task", "Solved");
  await find("#output", "m4 is gone for good");
  await find("#output", "m5 demoted");
  assert.equal(await run(() => document.querySelector("#link-banner.warning")), null);
  await find(".task-summary", "Simulated time");
  const summary = await read("#task > :first-child");
  assert.match(summary, /^An answer without a nameSolvedLines2Hints1 of \dSimulated time\d:\d\d$/);
  assert.equal(await run(() => document.querySelector("#hand-in, #next-exercise")), null);
  await assertAccessible();
  await picture("answer");
  await command("docker service ls", "replicated");
  await stored("work", "docker service ls");
  await browser.go(await run(() => document.location.href));
  await find("#link-banner", "Your work continues");
  assert.equal(await read(".task-summary"), summary, "what the teacher types is no part of the answer");
  const answer = inflateSync(Buffer.from(link.split("scenario=")[1], "base64url")).toString();
  await browser.go(linkTo(answer.replace("up(managers) == managers", "true")));
  await find("#link-banner", "is not this site's exercise");
  await browser.go(site.url);
  await find(".course-lesson.done", "Solved");
});

test("a reload continues a lesson, and its end gives a link with the first guesses", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(`${own.url}quorum-loss.html`);
  await learnUntil('.lesson[data-step="3"]');
  await browser.go(`${own.url}quorum-loss.html`);
  await find('.lesson[data-step="3"]');
  await learnUntil('.lesson[data-scene="end"]');
  const [, right] = (await read(".lesson-summary")).match(/Right guesses: (\d of \d)/);
  await click('[data-move="share"]');
  await type("#own-name", "<b>A (1)");
  const link = await read("#result-dialog input[readonly]");

  await browser.go(link.replace(own.url, site.url) + ".");
  await find("#result-dialog", "The result of <b>A (1)");
  await find("#result-dialog", `${right} first guesses right`);
  await picture("lesson-result");
});

test("the front page leads to Kubernetes and to the manual", async () => {
  await browser.go(site.url);
  await click("nav a", "Kubernetes");
  await find("#player", "5 pods");
  await find("#invitation", "Who takes over?");
  await browser.go(site.url);
  await click("nav a", "Manual");
  await click("main a", "exercise");
  await find("h1", "exercise");
  assert.deepEqual(site.missing, []);
});

test("the free Kubernetes keeps its website across a reload, in a branch, and in a link", async t => {
  const own = await serve(files), url = `${own.url}live.html#v=2&name=k8s-website`;
  t.after(own.close);
  await browser.go(url);
  await click("#invitation button", "Crash cp");
  await stored("work", "crash");
  await find("#player", "no power");
  await click('[data-time="back"]');
  await click("#branch-here");
  await find("#branches [aria-pressed=true]", "Branch 2");
  await click("#branches button", "Main");
  await find("#branches [aria-pressed=true]", "Main");
  await click("#share");
  const link = await read(".copyable input");
  assert.doesNotMatch(await read("#share-dialog"), /differs|left out/);

  await browser.go(url);
  await find("#link-banner", "Your work continues");
  await find("#player", "5 pods");
  await browser.go(link);
  await find("#link-banner", "This is the shared run");
  await find("#player", "no power");
  await find("#player", "5 pods");
});

test("the free cluster stores no work before its first input, and the empty Kubernetes of 0.5.0 stays empty", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(`${own.url}live.html`);
  await find("#invitation", "Who takes over?");
  await find("html[data-offline]");
  assert.equal(await run(() => globalThis.localStorage.getItem("swarmsim work")), null);

  await browser.go(`${own.url}live.html#v=2&name=k8s-empty`);
  await find("#invitation", "Nothing runs on this cluster yet");
});

test("a cluster's picture and an exercise's task need no simulator", async t => {
  const broken = await serve(new Map([...files].filter(([path]) => path !== "simulator.js")));
  t.after(broken.close);
  for (const fragment of ["", "#v=2&name=k8s-website"]) {
    await browser.go(`${broken.url}live.html${fragment}`);
    await find("#preview", "5/5 running");
    await find("#preview", "100 %");
  }

  await browser.go(`${broken.url}live.html#v=2&name=repair-lost-managers`);
  await find("#preview .stage-sentence", "No quorum");
  await find("#preview-task h2", "Only one manager is left");
  await find("#preview-task li", "accepts changes");
  await find("#connecting", "The simulator cannot run");
  await assertAccessible();
  await picture("preview");

  await browser.go(`${broken.url}live.html${released("d5602ce/exercise.txt")}`);
  await find("#preview-task h2", "Half a shop");
  await find("#preview-task li", "Both workers serve it");

  const scenario = 'about: >-\n  Two\n  lines.\nexercise:\n  title: "<img src=x>: A"\n  goals:\n    - {text: "One, \\"two\\"", if: x}\n    - text: Three\n      if: x\n  hints:\n    - text: hidden\n';
  await browser.go(linkTo(scenario).replace(site.url, broken.url));
  await find("#preview-task", "<img src=x>: ATwo lines.");
  assert.equal(await read("#preview-task ul"), 'One, "two": not known yet.Three: not known yet.');
});

test("the manual has the site's theme, a list of pages, contents and neighbours", async t => {
  const own = await serve(files), background = () => run(() => globalThis.getComputedStyle(document.body).backgroundColor);
  t.after(own.close);
  await browser.go(own.url);
  await click("#theme");
  const chosen = await background();
  await click("nav a", "Manual");
  await click("#manual-pages summary", "Teach quorum loss");
  await click("#manual-pages a", "Bring back a lost quorum");
  await find('#manual-pages [aria-current="page"]', "Bring back a lost quorum");
  assert.equal(await background(), chosen);
  assert.deepEqual(await run(() => [...document.scripts].map(({src}) => src.replace(/.*\//, ""))), ["manual.js"]);
  await assertAccessible();
  await picture("manual");

  // In a narrow window, such as WebKit's, the contents begin closed.
  if (await run(() => document.querySelector("#manual-contents details:not([open])") !== null)) await click("#manual-contents summary");
  await click("#manual-contents a", "Repair etcd");
  await find("h2:target", "Repair etcd");
  await click('[rel="next"]');
  await click('[rel="prev"]', "Bring back a lost quorum");
  await click("nav a", "Exercises");
  await find("#exercises");
  assert.deepEqual(own.missing, []);
});

test("each page of the manual is in its side list, and each link to it arrives", () => {
  const pages = new Map([...files].filter(([path]) => /^manual\/.*\.html$/.test(path)).map(([path, file]) => [path, gunzipSync(file).toString()]));
  assert.deepEqual([...pages.keys()].filter(path => !pages.get(path).includes('aria-current="page"')), []);
  for (const [path, page] of pages) {
    for (const [, href] of page.matchAll(/<a [^>]*href="([^":]+)"/g)) {
      const {pathname, hash} = new URL(href, `file:///${path}`), target = pathname.slice(1);
      assert.ok(files.has(target) && (!hash || (pages.get(target)?.includes(`id="${decodeURIComponent(hash.slice(1))}"`) ?? true)), `${path} links to ${href}`);
    }
  }
});

test("the manual's search answers a newcomer's questions, by keyboard, and a query stays text", async () => {
  await browser.go(`${site.url}manual/guides/teaching.html`);
  for (const [query, address] of Object.entries({
    "lost quorum": "guides/recover.html",
    "restore etcd": "reference/etcd.html#restore-a-snapshot",
    "exit code": "reference/exit-codes.html",
    "hand in": "guides/exercises.html",
    "qourum": "concepts/swarm.html#the-quorum",
    "--force-new-cluster": "guides/recover.html#repair-a-swarm",
  })) {
    const best = (await search(query)).slice(0, 3);
    assert.ok(best.some(found => found.startsWith(address)), `${query}: ${best}`);
  }
  await find("#manual-results mark", "force");
  await assertAccessible();
  await picture("search");

  await search("quorum:* +^~ <img src=x>");
  await run(() => { document.querySelector("#manual-search input").value = ""; });
  await type("#manual-search input", "<qqq>");
  await find("#manual-search p", "Nothing in the manual matches “<qqq>”");

  const [, second] = await search("restore etcd");
  await type("#manual-search input", ARROW_DOWN + ENTER);
  await browser.until(address => document.location.href.endsWith(address) && !!document.querySelector(":target"), second);
});

test("a page never runs the modules of another version, and the stored copy stands in for a broken server", async t => {
  const served = new Map(files), own = await serve(served, {"Cache-Control": "no-store"});
  t.after(own.close);
  const text = path => gunzipSync(files.get(path)).toString(), [, version] = text("live.html").match(/swarmsim site (\w+)/);
  const update = path => served.set(path, gzipSync(text(path).replaceAll(version, "next").replace("<title>swarmsim", "<title>next")));
  await browser.go(own.url);
  await find("html[data-offline]");

  // During an upload, the old page has all its files from the copy.
  update("simulator.js");
  served.delete("web/live/live.js");
  await browser.go(`${own.url}live.html`);
  await find(".stage-sentence", "Healthy");
  served.delete("live.html");
  await browser.go(`${own.url}live.html`);
  await find("#share");

  update("live.html");
  await browser.go(`${own.url}live.html`);
  await find("#connecting", "has just been updated");

  for (const path of files.keys()) if (!path.startsWith("manual")) update(path);
  await browser.go(`${own.url}live.html`);
  await find("#share");
  assert.equal(await run(() => document.title), "next");
});

always("a link that 38a71d5 shared still shows its lost quorum", async () => {
  await browser.go(`${site.url}live.html#${released("38a71d5/link.txt")}`);
  // A later version may have another trace. The banner has this word in both cases.
  await find("#link-banner", "shared");
  await find(".stage-room", "candidate");
  await find(".stage-sentence", "1 of 3 managers");
});

always("an exercise that d5602ce handed out can still be solved", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(`${own.url}live.html${released("d5602ce/exercise.txt")}`);
  await find("#task", "1 of 3 goals met");
  await click("#hint");
  await find("#task", "says why a task waits");
  await command("docker node update --availability active w2");
  await find("#task", "w2 was drained");
});

always("answers that were handed in with d5602ce show their lines and their result", async () => {
  const [right, wrong] = released("d5602ce/answers.csv").match(/#.*/g);
  await browser.go(`${site.url}live.html${right}`);
  await find("#task", "Solved");
  await find("#output", "no suitable node");

  await browser.go(`${site.url}live.html${wrong}`);
  await find("#output", "docker service scale -d shop=0");
  await find('#task [data-state="lost"]', "The shop never closes");
  await find(".task-summary", "Not solved");

  await browser.go(`${site.url}live.html${released("d5602ce/shipped/repair-lost-managers.txt")}`);
  await find("#task", "Solved");
  await find("#link-banner:not(.warning)", "the goals of swarmsim 0.5.0");
  assert.doesNotMatch(await run(() => document.body.textContent), /is not this site's exercise/);
});

always("an answer that was handed in with 9950b02 shows its lines and its result", async () => {
  await browser.go(`${site.url}live.html${released("9950b02/answer.txt")}`);
  await find("#task", "Solved");
  await find("#output", "docker node update --availability active w2");
});

always("the lesson, the exercise and the free swarm that 9950b02 stored continue", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(own.url);
  await run(items => Object.entries(items).forEach(([key, text]) => globalThis.localStorage.setItem(key, text)), JSON.parse(released("9950b02/storage.json")));

  await browser.go(`${own.url}quorum-loss.html`);
  await find('.lesson[data-step="3"]');

  await browser.go(`${own.url}live.html#v=2&name=repair-lost-managers`);
  await find("#link-banner", "Your work continues");
  await find("#task", "Hint 1:");
  await find("#output", "Swarm initialized");

  await browser.go(`${own.url}live.html`);
  await find("#link-banner", "Your work continues");
  await find("#output", "idle-runs");
  await find("#output", "project-up");
  await find(".stage-room", "no power");
});

always("the result of a lesson from d5602ce shows its guesses", async () => {
  await browser.go(`${site.url}quorum-loss.html${released("d5602ce/lesson-result.txt")}`);
  await find("#result-dialog", "The result of Student 1");
  await find("#result-dialog", "2 of 5 first guesses right");
  await find("#result-dialog", "Guessed wrong: Still 7");
});

test("Kubernetes runs from a link, takes commands, and goes back in time", async () => {
  await browser.go(`${site.url}live.html#v=1&name=k8s-leader-lost&at=60s`);
  await find("#link-banner", "This is the scenario at 1:00");
  await click('[data-time="back"]');
  await click("#branch-here");
  await find("#branches [aria-pressed=true]", "Branch 3");
  await click('[data-time="toggle"]');
  await type("body", "/");
  await command("kubectl get nodes", "control-plane");
  await picture("kubernetes");
});

test("the editor marks an error at its line as plain text, and checks a scenario as the program does", async () => {
  await browser.go(linkTo("scenario: 1\nname: wrong\ncluster: {managers: 3}\nsteps:\n  - {at: 5s, crash: <img src=x>}\n"));
  await click("#editor li button", "Line 5");
  assert.equal(await read("#editor mark"), "5");
  assert.equal(await run(() => document.images.length), 0);
  await picture("editor");

  await run(select => {
    select.value = "quorum-loss";
    select.dispatchEvent(new Event("change"));
  }, await find("#editor select"));
  await click("#editor button", "Check");
  const [, hash] = readFileSync(new URL("../../../../README.md", import.meta.url), "utf8").match(/, trace (\w+)/);
  await find("#editor", `passes: 6 of 6 expectations held; 21 built-in checks passed. Trace hash: ${hash}`);
  await click("#editor button", "Play");
  await find("#log", "web");
});

test("a link of another run says so, and a long run can be stopped", async () => {
  const follow = url => run(url => { document.location = url; }, url);
  await browser.go(`${site.url}live.html#v=1&name=drain&at=5s&hash=0123456789abcdef`);
  await find("#link-banner", "not exactly the run that was shared");
  await follow(linkTo("some text").slice(0, -3));
  await find("#link-banner", "cut off");

  await follow(`${site.url}live.html#v=1&name=drain&at=24h`);
  await click("#link-banner button", "Stop");
  await find("#link-banner", "Stopped before");

  await follow(linkTo("{scenario: 1, name: huge, cluster: {managers: 3, workers: 400}, steps: [{at: 1s, docker: service create --replicas 50000 nginx}]}", "&at=1h"));
  await click("#worker-banner button", "End the simulation");
  await find("#worker-banner button", "Start over");
  await picture("ended");
});

test("without the simulator the recording stays, and the page says why", async t => {
  const broken = await serve(new Map([...files].filter(([path]) => path !== "simulator.js")));
  t.after(broken.close);
  await browser.go(`${broken.url}first-minute.html`);
  await find("#recording-only", "The simulator cannot run");
  await learnUntil('.lesson[data-scene="result"]');
  await picture("fallback");
});

test("after one visit to the front page, the site works without its server", async t => {
  const once = await serve(files);
  t.after(once.close);
  await browser.go(once.url);
  await find("html[data-offline]");
  once.close();

  await browser.go(once.url);
  await click("a", "Start with the first minute");
  await click("#go-live");
  await browser.enterFrame("#live-lesson");
  await find(".lesson");

  await browser.go(`${once.url}manual/index.html`);
  await search("exit code");
  await type("#manual-search input", ENTER);
  await find("h1", "Exit codes");
});
