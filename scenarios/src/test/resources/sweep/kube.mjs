// Minimal Kubernetes client and informer for the controllers in this directory. It has no planted bug.
import {readFileSync} from "node:fs";
import {setTimeout as sleep} from "node:timers/promises";

/** @typedef {{metadata: Record<string, any>, [field: string]: any}} Resource */
/** @typedef {{type: string, object: Resource}} WatchEvent */

export const CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
export const CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
export const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
export const SECRETS = "/api/v1/namespaces/default/secrets";
export const SERVICES = "/api/v1/namespaces/default/services";
export const WEBSITES = "/apis/example.com/v1/namespaces/default/websites";

/** Whether the program runs as its corrected version. */
export const fixed = process.argv.includes("fixed");

const RETRY_MILLIS = 250;
const TIMEOUT_MILLIS = 10_000;
const kubeconfig = readFileSync(process.env.KUBECONFIG, "utf8");
// The simulator's port also accepts plain HTTP.
const server = `http://${kubeconfig.match(/server: https:\/\/(\S+)/)[1]}`;
const authorization = `Bearer ${kubeconfig.match(/token: (\S+)/)[1]}`;

/** Error response of the API server. */
class ApiError extends Error {
  /** @param {{code: number, message: string}} status */
  constructor({code, message}) {
    super(`${code} ${message}`);
    this.status = code;
  }
}

/**
 * Sends one request, without retry. A PATCH is a merge patch.
 * @type {(method: string, path: string, body?: object) => Promise<Resource>}
 */
export async function request(method, path, body) {
  const response = await fetch(server + path, {
    method,
    headers: {authorization, "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json"},
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  });
  const result = await response.json();
  if (!response.ok) throw new ApiError(result);
  if (method !== "GET") console.log(method, path, body?.metadata?.name ?? "");
  return result;
}

/**
 * Returns an error handler that ignores one HTTP status.
 * @type {(status: number) => (error: ApiError) => undefined}
 */
export function ignore(status) {
  return error => {
    if (error.status !== status) throw error;
  };
}

/**
 * Reads an object from the server, if it exists.
 * @type {(collection: string, name: string) => Promise<Resource | undefined>}
 */
export function find(collection, name) {
  return request("GET", `${collection}/${name}`).catch(ignore(404));
}

/**
 * Creates an object unless it exists, and returns the stored one.
 * @type {(collection: string, object: Resource) => Promise<Resource>}
 */
export async function ensure(collection, object) {
  return await find(collection, object.metadata.name) ?? request("POST", collection, object);
}

/**
 * Logs an error, and waits before the next attempt.
 * @type {(error: Error) => Promise<void>}
 */
export function backOff(error) {
  console.error(`retrying after: ${error.message}`);
  return sleep(RETRY_MILLIS);
}

/**
 * Retries an action until it succeeds.
 * @type {<T>(action: () => Promise<T>) => Promise<T>}
 */
export async function retry(action) {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      await backOff(error);
    }
  }
}

/**
 * Yields the changes after a version. Throws when the watch ends, with status 410 if the version has expired.
 * @type {(collection: string, version: string) => AsyncGenerator<WatchEvent>}
 */
export async function* watch(collection, version) {
  const response = await fetch(`${server}${collection}?watch=true&resourceVersion=${version}`, {headers: {authorization}});
  if (!response.ok) throw new ApiError(await response.json());
  let partialLine = "";
  for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
    const lines = (partialLine + text).split("\n");
    partialLine = lines.pop();
    for (const line of lines) {
      const event = JSON.parse(line);
      if (event.type === "ERROR") throw new ApiError(event.object);
      yield event;
    }
  }
  throw new Error("the watch has ended");
}

/**
 * Returns a cache of a collection by name, once it is filled. Lists again whenever the watch ends.
 * @type {(collection: string, onChange: (cache: Map<string, Resource>) => unknown) => Promise<Map<string, Resource>>}
 */
export function informer(collection, onChange) {
  const cache = new Map();
  return new Promise(resolve => retry(async () => {
    const list = await request("GET", collection);
    cache.clear();
    for (const object of list.items) cache.set(object.metadata.name, object);
    resolve(cache);
    onChange(cache);
    for await (const {type, object} of watch(collection, list.metadata.resourceVersion)) {
      if (type === "DELETED") cache.delete(object.metadata.name);
      else cache.set(object.metadata.name, object);
      onChange(cache);
    }
  }));
}

/**
 * Reconciles the objects of a collection one by one after each change, and again after an error.
 * @type {(collection: string, reconcile: (object: Resource) => Promise<void>) => void}
 */
export function control(collection, reconcile) {
  let queue = Promise.resolve();
  informer(collection, cache => {
    queue = queue.then(() => retry(async () => {
      for (const object of cache.values()) await reconcile(object);
    }));
  });
}
