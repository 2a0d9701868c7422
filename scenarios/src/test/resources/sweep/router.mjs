// Controller that publishes a route for each website. Routes are in another namespace, so they can have no owner.
import {WEBSITES, backOff, ensure, fixed, ignore, request, watch} from "./kube.mjs";

const ROUTES = "/api/v1/namespaces/kube-public/configmaps";

/** @param {import("./kube.mjs").Resource} website */
function publish({metadata: {name}}) {
  return ensure(ROUTES, {apiVersion: "v1", kind: "ConfigMap", metadata: {name, labels: {route: name}}, data: {backend: `${name}.default`}});
}

/** @param {import("./kube.mjs").Resource} websiteOrRoute */
function withdraw({metadata: {name}}) {
  return request("DELETE", `${ROUTES}/${name}`).catch(ignore(404));
}

/**
 * Publishes all websites, and returns the version of their list.
 * @param {boolean} prune whether to delete routes without a website
 */
async function synchronize(prune) {
  const websites = await request("GET", WEBSITES);
  for (const website of websites.items) await publish(website);
  if (prune) {
    const routes = await request("GET", `${ROUTES}?labelSelector=route`);
    for (const route of routes.items) {
      if (!websites.items.some(website => website.metadata.name === route.metadata.name)) await withdraw(route);
    }
  }
  return websites.metadata.resourceVersion;
}

let version;
let starting = true;
for (;;) {
  try {
    // Bug: only the first list prunes, although an expired watch can also miss a deletion.
    version ??= await synchronize(starting || fixed);
    starting = false;
    for await (const {type, object} of watch(WEBSITES, version)) {
      await (type === "DELETED" ? withdraw(object) : publish(object));
      version = object.metadata.resourceVersion;
    }
  } catch (error) {
    if (error.status === 410) version = undefined;
    await backOff(error);
  }
}
