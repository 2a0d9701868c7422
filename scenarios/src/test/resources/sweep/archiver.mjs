// Controller that archives the specification of each website, in one config map for each generation.
import {CONFIG_MAPS, WEBSITES, control, fixed, ignore, request, retry} from "./kube.mjs";

control(WEBSITES, async ({metadata: {name, generation}, spec}) => {
  const revision = `${name}-${generation}`;
  const archives = await request("GET", `${CONFIG_MAPS}?labelSelector=revision%3D${revision}`);
  if (archives.items.length > 0) return;
  // Bug: with a generated name, the server cannot reject a repeated request.
  const naming = fixed ? {name: revision} : {generateName: `${revision}-`};
  const archive = {apiVersion: "v1", kind: "ConfigMap", metadata: {...naming, labels: {revision}}, data: {spec: JSON.stringify(spec)}};
  await retry(() => request("POST", CONFIG_MAPS, archive).catch(ignore(409)));
});
