// Correct controller for the benchmark. It writes four objects for a new website, and one for a change of its size.
import {CONFIG_MAPS, SECRETS, SERVICES, WEBSITES, control, ensure} from "./kube.mjs";
import {configMapOf, deploy, secretOf, serviceOf} from "./website.mjs";

control(WEBSITES, async website => {
  await ensure(SECRETS, secretOf(website));
  await ensure(CONFIG_MAPS, configMapOf(website));
  await ensure(SERVICES, serviceOf(website));
  await deploy(website);
});
