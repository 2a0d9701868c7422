// The kubectl command in the terminal.
/** @import {State} from "../model/types.js" */
/** @import {Client} from "./types.js" */

const KINDS = ["all", "configmaps", "daemonsets", "deployments", "endpointslices", "events", "jobs", "namespaces", "nodes", "pods", "replicasets", "services", "statefulsets"];

/**
 * The commands of KubectlTable.java, with their next words.
 *
 * @type {Record<string, string[]>}
 */
const COMMANDS = {
  get: KINDS, describe: ["deployment", "node", "pod", "replicaset", "service"], delete: ["deployment", "pod", "service"],
  create: ["configmap", "cronjob", "deployment", "job", "namespace", "secret", "service"], apply: ["-f"], run: [],
  scale: ["deployment"], expose: ["deployment", "pod"], set: ["image"], rollout: ["history", "pause", "restart", "resume", "status", "undo"],
  label: ["node", "pod"], annotate: ["deployment", "pod"], patch: ["deployment", "service"], taint: ["node"],
  edit: ["configmap", "deployment", "pod", "service"], config: ["current-context", "get-contexts", "set-context", "use-context", "view"],
  cordon: [], uncordon: [], drain: [], logs: [], exec: [], help: [], wait: [], events: [], version: [], "cluster-info": [], "api-resources": [],
};

/** @type {Record<string, string[]>} */
const OPTIONS = {
  get: ["--output", "--selector", "--show-labels", "--watch"], create: ["--image", "--port", "--replicas"], run: ["--image"], scale: ["--replicas"],
  expose: ["--port", "--target-port", "--type"], drain: ["--force", "--ignore-daemonsets"], delete: ["--force"],
};

/**
 * @param {string[]} words
 * @param {State} state
 */
function nextWords([command, ...rest], {machines, workloads, routes, unplaced}) {
  if (!command) return Object.keys(COMMANDS);
  if (!Object.hasOwn(COMMANDS, command)) return [];
  if (!rest.length && COMMANDS[command].length) return COMMANDS[command];
  if (rest.length === 1 && (command === "rollout" || command === "set")) return ["deployment"];
  const kind = command === "create" ? "" : rest.at(-1) ?? (/logs|exec/.test(command) ? "pod" : /cordon|drain/.test(command) ? "node" : "");
  const named = /^pods?$/.test(kind) ? [...machines.flatMap(({units}) => units), ...unplaced]
    : /^nodes?$/.test(kind) ? machines : /^(services?|svc)$/.test(kind) ? routes
      : /^deploy(ments?)?$/.test(kind) ? workloads.filter(({mode}) => mode === "deployment") : [];
  return [...named.map(({name}) => name), ...OPTIONS[command] ?? []];
}

/** @type {Client} */
export const KUBECTL = {program: "kubectl", nextWords, failures: [[/etcdserver: request timed out/, "not confirmed"], [/\(NotFound\)/, "NotFound"]]};
