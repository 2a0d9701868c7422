// Stores all files of the site at the first visit. Pages come from the server if it responds, and all else from the copy.
// A page names its version in the address of each file that it loads, so it never gets one of another version from here.
// SiteVersion.java fills in the first constant, and writes this file to the top of the site, which is then its scope.

/** @type {{version: string, files: string[]}} */
const SITE = {version: "", files: []};

/** A network that is connected but dead gives no error. Once it has been silent this long, it is not asked for a while. */
const SILENCE_MILLIS = {limit: 4000, remembered: 60_000};

const worker = /** @type {any} */ (self);
/** Several sites may share an origin, and with it their caches. */
const PREFIX = `swarmsim ${worker.registration.scope} `;
const URLS = new Set(SITE.files.map(file => new URL(file, location.href).href));
let silentUntil = 0;

/**
 * Returns the version in the last line of a file; none if that is cut off.
 *
 * @param {Blob} file
 */
const versionOf = async file => /swarmsim site (\w+)\W*$/.exec(await file.slice(-100).text())?.[1];

/**
 * Some servers redirect x.html to x, and a navigation rejects a response that was redirected.
 *
 * @type {(file: Blob, response: Response) => Response}
 */
const plainCopy = (file, response) => new Response(file, {headers: {"Content-Type": response.headers.get("Content-Type") ?? ""}});

/** Fails during an upload, and the browser then tries again at the next visit. */
async function install() {
  const missing = [...URLS], copies = new Map();
  // Few downloads at a time leave connections for the page.
  const download = async () => {
    for (let url; (url = missing.pop());) {
      const response = await fetch(url.endsWith(".html") ? url : `${url}?v=${SITE.version}`, {cache: "no-cache"}), file = await response.blob();
      if (!response.ok || await versionOf(file) !== SITE.version) throw new Error(`${url} is not of version ${SITE.version}`);
      copies.set(url, plainCopy(file, response));
    }
  };
  await Promise.all([download(), download()]);
  const cache = await caches.open(PREFIX + SITE.version);
  for (const [url, copy] of copies) await cache.put(url, copy);
  await worker.skipWaiting();
}

/** Keeps the previous version too, for the pages that are still open. */
async function activate() {
  const others = (await caches.keys()).filter(name => name.startsWith(PREFIX) && name !== PREFIX + SITE.version);
  for (const name of others.slice(0, -1)) await caches.delete(name);
  await worker.clients.claim();
}

/**
 * Returns a page of the server if it arrives whole, and else the stored one.
 *
 * @param {Request} request
 * @param {string} url its file
 */
async function page(request, url) {
  const copy = await caches.match(url, {cacheName: PREFIX + SITE.version});
  if (!copy) return fetch(request);
  if (Date.now() < silentUntil) return copy;
  const signal = AbortSignal.timeout(SILENCE_MILLIS.limit);
  try {
    const response = await fetch(request, {cache: "no-cache", signal});
    if (response.type === "opaqueredirect") return response;
    const file = await response.blob();
    return response.ok && await versionOf(file) ? plainCopy(file, response) : copy;
  } catch {
    if (signal.aborted) silentUntil = Date.now() + SILENCE_MILLIS.remembered;
    return copy;
  }
}

worker.oninstall = (/** @type {any} */ event) => event.waitUntil(install());
worker.onactivate = (/** @type {any} */ event) => event.waitUntil(activate());
worker.onfetch = (/** @type {any} */ event) => {
  const {request} = event, plain = request.url.replace(/[?#].*/s, ""), version = new URL(request.url).searchParams.get("v");
  const url = [plain, `${plain}.html`, `${plain}index.html`].find(candidate => URLS.has(candidate));
  if (request.method !== "GET") return;
  if (version) event.respondWith(caches.match(url ?? plain, {cacheName: PREFIX + version}).then(copy => copy ?? fetch(request, {cache: "no-cache"})));
  else if (url) event.respondWith(page(request, url));
};
