// Controller that keeps a deployment at the size of each website.
import {DEPLOYMENTS, WEBSITES, control, ensure, fixed, request, retry} from "./kube.mjs";
import {deploymentOf} from "./website.mjs";

control(WEBSITES, async website => {
  const deployment = await ensure(DEPLOYMENTS, deploymentOf(website));
  if (deployment.spec.replicas === website.spec.replicas) return;
  deployment.spec.replicas = website.spec.replicas;
  const update = () => request("PUT", `${DEPLOYMENTS}/${website.metadata.name}`, deployment);
  // Bug: each retry names the same resourceVersion. The retry in control() reads the deployment again.
  await (fixed ? update() : retry(update));
});
