// Controller that gives each website a secret and a service.
import {SECRETS, SERVICES, WEBSITES, control, ensure, find, fixed, retry} from "./kube.mjs";
import {secretOf, serviceOf} from "./website.mjs";

control(WEBSITES, async website => {
  // Bug: the first write is taken as proof of the second.
  const provisioned = await find(fixed ? SERVICES : SECRETS, website.metadata.name);
  if (provisioned) return;
  await retry(() => ensure(SECRETS, secretOf(website)));
  await retry(() => ensure(SERVICES, serviceOf(website)));
});
