// Stores all files of the site at the first visit, and serves them when its server does not respond.
// LiveSite.java fills in the first constant, and writes this file to the top of the site, which is then its scope.

/** @type {{version: string, files: string[]}} */
const SITE = {version: "", files: []};

/** A network that is connected but dead gives no error. Once it has been silent this long, it is not asked for a while. */
const SILENCE_MILLIS = {limit: 4000, remembered: 60_000};

const worker = /** @type {any} */ (self);
/** Several sites may share an origin, and with it their caches. */
const PREFIX = `swarmsim ${worker.registration.scope} `;
const CACHE = PREFIX + SITE.version;
const URLS = new Set(SITE.files.map(file => new URL(file, location.href).href));
let silentUntil = 0;

async function install() {
  const cache = await caches.open(CACHE), missing = [...URLS];
  // Few downloads at a time leave connections for the page.
  const download = async () => {
    for (let url; (url = missing.pop());) {
      const response = await fetch(url, {cache: "no-cache"});
      if (!response.ok) throw new Error(`${url}: status ${response.status}`);
      // Some servers redirect x.html to x, and a navigation rejects a response that was redirected.
      await cache.put(url, new Response(await response.blob(), {headers: {"Content-Type": response.headers.get("Content-Type") ?? ""}}));
    }
  };
  await Promise.all([download(), download()]);
  await worker.skipWaiting();
}

async function activate() {
  for (const name of await caches.keys()) {
    if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name);
  }
  await worker.clients.claim();
}

/**
 * Asks the server whether each file has changed, so that a page does not mix two versions.
 *
 * @param {Request} request
 * @param {string} url its file
 */
async function respond(request, url) {
  const copy = await caches.match(url, {cacheName: CACHE});
  if (!copy) return fetch(request);
  if (Date.now() < silentUntil) return copy;
  const silence = new AbortController(), timer = setTimeout(() => silence.abort(), SILENCE_MILLIS.limit);
  const response = await fetch(request, {cache: "no-cache", signal: silence.signal}).catch(() => null);
  clearTimeout(timer);
  if (silence.signal.aborted) silentUntil = Date.now() + SILENCE_MILLIS.remembered;
  return response && response.status < 500 ? response : copy;
}

worker.oninstall = (/** @type {any} */ event) => event.waitUntil(install());
worker.onactivate = (/** @type {any} */ event) => event.waitUntil(activate());
worker.onfetch = (/** @type {any} */ event) => {
  const plain = event.request.url.replace(/[?#].*/s, "");
  const url = [plain, `${plain}.html`, `${plain}index.html`].find(candidate => URLS.has(candidate));
  if (url && event.request.method === "GET") event.respondWith(respond(event.request, url));
};
