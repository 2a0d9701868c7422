// Controller that examines each new volume claim: it marks the claim for backup if its deployment exists, and else deletes it.
import {setTimeout as sleep} from "node:timers/promises";
import {CLAIMS, DEPLOYMENTS, control, find, fixed, informer, request} from "./kube.mjs";

const GRACE_MILLIS = 200;
const deployments = await informer(DEPLOYMENTS, () => {});

/** @param {string} name */
async function deploymentExists(name) {
  if (fixed) return Boolean(await find(DEPLOYMENTS, name));
  // Bug: the cache of deployments can lag behind that of claims by more than any grace period.
  if (!deployments.has(name)) await sleep(GRACE_MILLIS);
  return deployments.has(name);
}

control(CLAIMS, async ({metadata: {name}}) => {
  const claim = await find(CLAIMS, name);
  if (!claim || claim.metadata.deletionTimestamp || claim.metadata.labels.backup) return;
  if (await deploymentExists(claim.metadata.labels.app)) {
    await request("PATCH", `${CLAIMS}/${name}`, {metadata: {labels: {backup: "daily"}}});
  } else {
    await request("DELETE", `${CLAIMS}/${name}`);
  }
});
