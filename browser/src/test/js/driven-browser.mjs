// Operates Chromium, Firefox or WebKit through its WebDriver, with real clicks and keys.
import {spawn} from "node:child_process";
import {once} from "node:events";
import {writeFileSync} from "node:fs";
import {createServer} from "node:net";
import {setTimeout as delay} from "node:timers/promises";

const TIMEOUT_MILLIS = 180_000;
const POLL_MILLIS = 50;
export const ENTER = "\uE007";
export const ARROW_DOWN = "\uE015";

/** With reduced motion, a lesson jumps from stop to stop. */
const DRIVERS = {
  chromium: {command: ["chromedriver"], options: {"goog:chromeOptions": {args: ["--headless", "--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu", "--force-prefers-reduced-motion"]}}},
  firefox: {command: ["geckodriver"], options: {"moz:firefoxOptions": {args: ["-headless"], prefs: {"ui.prefersReducedMotion": 1}}}},
  webkit: {command: ["xvfb-run", "--auto-servernum", "WebKitWebDriver"], options: {}},
};

async function freePort() {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const {port} = server.address();
  await once(server.close(), "close");
  return port;
}

/**
 * Repeats an attempt until it does not throw.
 *
 * @template T
 * @param {() => Promise<T>} attempt
 */
async function eventually(attempt) {
  for (const end = Date.now() + TIMEOUT_MILLIS; ; await delay(POLL_MILLIS)) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

export class DrivenBrowser {
  /** The process group of the driver and the browser. */
  group = 0;
  #url = "";

  /** @param {keyof DRIVERS} name */
  static async open(name) {
    if (!Object.hasOwn(DRIVERS, name)) throw new Error(`unknown browser "${name}"; use one of: ${Object.keys(DRIVERS).join(", ")}`);
    const {command: [program, ...args], options} = DRIVERS[name], port = await freePort(), browser = new DrivenBrowser();
    const driver = spawn(program, [...args, `--port=${port}`], {stdio: "ignore", detached: true});
    await once(driver, "spawn");
    browser.group = driver.pid;
    browser.#url = `http://127.0.0.1:${port}`;
    try {
      await eventually(() => browser.call("GET", "/status"));
      browser.#url += `/session/${(await browser.call("POST", "/session", {capabilities: {alwaysMatch: options}})).sessionId}`;
      await browser.call("POST", "/timeouts", {script: TIMEOUT_MILLIS});
      if (name !== "webkit") await browser.call("POST", "/window/rect", {width: 1280, height: 940});
    } catch (error) {
      await browser.close();
      throw error;
    }
    return browser;
  }

  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  call = async (method, path, body) => {
    const response = await fetch(this.#url + path, {method, body: JSON.stringify(body), headers: {"Content-Type": "application/json"}});
    const {value} = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };

  /** @param {string} url loaded as a new document, even if only its fragment differs */
  async go(url) {
    await this.call("POST", "/url", {url: "about:blank"});
    await this.call("POST", "/url", {url});
  }

  /** Runs a function in the page. @type {(action: Function, ...args: unknown[]) => Promise<any>} */
  run = (action, ...args) => this.call("POST", "/execute/sync", {script: `return (${action})(...arguments)`, args});

  /** Waits until a function in the page returns true. @type {(test: Function, ...args: unknown[]) => Promise<void>} */
  until = (test, ...args) => eventually(async () => {
    if (!await this.run(test, ...args)) throw new Error(`still false: ${test}`);
  });

  /** Waits for a visible element that contains a text. @type {(selector: string, text?: string) => Promise<object>} */
  find = (selector, text = "") => eventually(() => this.#element(selector, text));

  /** @type {(selector: string, text?: string) => Promise<void>} */
  click = (selector, text = "") => eventually(async () => this.call("POST", `/element/${Object.values(await this.#element(selector, text))[0]}/click`, {}));

  /** @type {(selector: string, text: string) => Promise<void>} */
  type = async (selector, text) => this.call("POST", `/element/${Object.values(await this.find(selector))[0]}/value`, {text});

  /** Returns the value of a field, or the text of another element. @type {(selector: string) => Promise<string>} */
  read = async selector => this.run(element => element.value ?? element.textContent, await this.find(selector));

  /** @param {string} selector */
  async enterFrame(selector) {
    await this.call("POST", "/frame", {id: await this.find(selector)});
  }

  /** @param {string} file */
  async screenshot(file) {
    writeFileSync(file, Buffer.from(await this.call("GET", "/screenshot"), "base64"));
  }

  async close() {
    await this.call("DELETE", "").catch(() => {});
    process.kill(-this.group);
  }

  /** @type {(selector: string, text: string) => Promise<object>} */
  #element = (selector, text) => this.run((selector, text) => {
    const {document} = globalThis;
    const found = [...document.querySelectorAll(selector)].find(one => one.textContent.includes(text) && one.checkVisibility({visibilityProperty: true}) && !one.disabled);
    if (!found) throw new Error(`no ${selector} with "${text}" in: ${document.body.innerText.slice(0, 3000)}`);
    return found;
  }, selector, text);
}
