// Serves a site from loopback as a static host does: under a path, compressed, and with entity tags.
import {once} from "node:events";
import {readFileSync, readdirSync, statSync} from "node:fs";
import {createServer} from "node:http";
import {extname, join} from "node:path";
import {gzipSync} from "node:zlib";

const PREFIX = "/some/course/";
const TYPES = {".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".txt": "text/plain"};

/**
 * Returns the compressed files of a site by their paths, without its Maven repository.
 *
 * @param {string} directory
 */
export function readSite(directory) {
  const paths = readdirSync(directory, {recursive: true}).filter(path => !path.startsWith("maven") && statSync(join(directory, path)).isFile());
  return new Map(paths.map(path => [path, gzipSync(readFileSync(join(directory, path)))]));
}

/**
 * Each server has its own port, so a browser has no cache or storage for it yet.
 *
 * @param {Map<string, Buffer>} files
 * @param {Record<string, string>} headers added to each response
 */
export async function serve(files, headers = {}) {
  const missing = [];
  const server = createServer((request, response) => {
    const path = request.url.replace(/\?.*/, "").replace(PREFIX, "") || "index.html", file = files.get(path);
    // The trailer of gzip is a checksum and the length.
    const tag = `"${file?.subarray(-8).toString("hex")}"`;
    if (!file) missing.push(path);
    if (!file) response.writeHead(404).end();
    else if (request.headers["if-none-match"] === tag) response.writeHead(304, headers).end();
    else response.writeHead(200, {"Content-Type": TYPES[extname(path)] ?? "application/octet-stream", "Content-Encoding": "gzip", "ETag": tag, ...headers}).end(file);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {url: `http://127.0.0.1:${server.address().port}${PREFIX}`, missing, close: () => server.close().closeAllConnections()};
}
