// Correct controller that restores deleted objects. With an old view of the websites, it works against the garbage collector.
import {setTimeout as sleep} from "node:timers/promises";
import {SECRETS, WEBSITES, backOff, ensure, informer, request} from "./kube.mjs";
import {secretOf} from "./website.mjs";

const websites = await informer(WEBSITES, () => {});
for (;;) {
  for (const website of websites.values()) {
    // The finalizer keeps each deletion visible until the next round.
    const secret = secretOf(website);
    await ensure(SECRETS, {...secret, metadata: {...secret.metadata, finalizers: ["example.com/audit"]}}).catch(backOff);
  }
  await sleep(200);
  for (const {metadata} of (await request("GET", SECRETS).catch(backOff))?.items ?? []) {
    if (metadata.deletionTimestamp) await request("PATCH", `${SECRETS}/${metadata.name}`, {metadata: {finalizers: null}}).catch(backOff);
  }
  await sleep(200);
}
