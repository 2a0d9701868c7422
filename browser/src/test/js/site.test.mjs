// The site as a student uses it, in a real browser. scripts/test-site runs this file.
/* global document */
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {after, test} from "node:test";
import {deflateSync, gunzipSync, gzipSync, inflateSync} from "node:zlib";
import {DrivenBrowser, ENTER} from "./driven-browser.mjs";
import {readSite, serve} from "./static-server.mjs";

const {SWARMSIM_SITE, SWARMSIM_BROWSER, SWARMSIM_SCREENSHOTS} = process.env;
const files = readSite(SWARMSIM_SITE), site = await serve(files), browser = await DrivenBrowser.open(SWARMSIM_BROWSER);
const {click, find, read, run, type} = browser;

after(async () => {
  site.close();
  await browser.close();
});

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
  await click("button", "Start a website");
  await find("#output", "converged");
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
  await click("a", "The managers that nobody misses");
  await find("#task", "3 of 5 goals met");
  await command("restart m4", "m4 is gone for good");
  await click("#hint");
  await find("#task", "Hint 1:");
  await picture("exercise");
  await stored("work", '"hints":1');
  await browser.go(await run(() => document.location.href));
  await find("#link-banner", "Your work continues");
  await find("#task", "Hint 1:");
  await command("docker node demote m4 m5", "m5 demoted");
  await find("#task", "Solved");
  await click("#hand-in");
  await find("#share-dialog", "This answer solves the exercise");
  const link = await read("#answer-link input");
  await picture("hand-in");

  await browser.go(`${link}).`);
  await find("#task", "Solved");
  await find("#output", "m4 is gone for good");
  await find("#output", "m5 demoted");
  assert.equal(await run(() => document.querySelector("#link-banner.warning")), null);
  await picture("answer");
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
  await find(".stage-room", "cp3");
  await browser.go(site.url);
  await click("nav a", "Manual");
  await click("a", "exercise");
  await find("h1", "exercise");
  assert.deepEqual(site.missing, []);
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

test("a link that 38a71d5 shared still shows its lost quorum", async () => {
  await browser.go(`${site.url}live.html#${released("38a71d5/link.txt")}`);
  // A later version may have another trace. The banner has this word in both cases.
  await find("#link-banner", "shared");
  await find(".stage-room", "candidate");
  await find(".stage-sentence", "1 of 3 managers");
});

test("an exercise that d5602ce handed out can still be solved", async t => {
  const own = await serve(files);
  t.after(own.close);
  await browser.go(`${own.url}live.html${released("d5602ce/exercise.txt")}`);
  await find("#task", "1 of 3 goals met");
  await click("#hint");
  await find("#task", "says why a task waits");
  await command("docker node update --availability active w2");
  await find("#task", "w2 was drained");
});

test("answers that were handed in with d5602ce show their lines and their result", async () => {
  const [right, wrong] = released("d5602ce/answers.csv").match(/#.*/g);
  await browser.go(`${site.url}live.html${right}`);
  await find("#task", "Solved");
  await find("#output", "no suitable node");

  await browser.go(`${site.url}live.html${wrong}`);
  await find("#output", "docker service scale -d shop=0");
  await find('#task [data-state="lost"]', "The shop never closes");

  await browser.go(`${site.url}live.html${released("d5602ce/shipped/repair-lost-managers.txt")}`);
  await find("#task", "Solved");
  assert.doesNotMatch(await run(() => document.body.textContent), /is not this site's exercise/);
});

test("the result of a lesson from d5602ce shows its guesses", async () => {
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
});
