// Controller that deploys each website, with its own watch loop.
import {WEBSITES, backOff, fixed, request, retry, watch} from "./kube.mjs";
import {deploy} from "./website.mjs";

/** Deploys the existing websites, then follows their changes until the watch ends. */
async function follow() {
  const list = await retry(() => request("GET", WEBSITES));
  for (const website of list.items) await retry(() => deploy(website));
  for await (const {type, object} of watch(WEBSITES, list.metadata.resourceVersion)) {
    if (type !== "DELETED") await retry(() => deploy(object));
  }
}

setInterval(() => console.log("healthy"), 60_000);

for (;;) {
  try {
    await follow();
  } catch (error) {
    // Bug: only an expired watch is reopened, and the timer keeps the process from exiting.
    if (!fixed && error.status !== 410) break;
    await backOff(error);
  }
}
