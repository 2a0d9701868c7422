// Prints the seconds that Chromium takes from opening a link until it shows one virtual hour. scripts/bench-compare runs this file.
// Usage: node quiet-hour.mjs SITE SCENARIO
/* global document */
import {readFileSync} from "node:fs";
import {setTimeout as delay} from "node:timers/promises";
import {deflateSync} from "node:zlib";
import {DrivenBrowser} from "./driven-browser.mjs";
import {readSite, serve} from "./static-server.mjs";

const MAX_MILLIS = 600_000;

const [directory, scenario] = process.argv.slice(2);
const site = await serve(readSite(directory), {}), browser = await DrivenBrowser.open("chromium");

/** @returns {Promise<string>} */
const banner = () => browser.run(() => document.getElementById("link-banner")?.textContent ?? "");

try {
  // The browser is busy with its own start for a while.
  await browser.go(`${site.url}NOTICES.txt`);
  await delay(3000);
  const began = performance.now();
  await browser.go(`${site.url}live.html#v=1&at=1h&scenario=${deflateSync(readFileSync(scenario)).toString("base64url")}`);
  while (!(await banner()).includes("This is the scenario at 1:00:00")) {
    if (performance.now() - began > MAX_MILLIS) throw new Error(`the page has not reached 1:00:00; it says "${await banner()}"`);
    await delay(250);
  }
  console.log(((performance.now() - began) / 1000).toFixed(1));
} finally {
  await browser.close();
  site.close();
}
