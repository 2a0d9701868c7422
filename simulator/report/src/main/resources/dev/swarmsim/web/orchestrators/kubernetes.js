// Kubernetes on the pages. A manager is a control plane, a workload a deployment or the like, and a unit a pod.
/** @import {Machine, State} from "../model/types.js" */
/** @import {Orchestrator, Program, Sentence} from "./types.js" */
import {SECOND, clockText, plural} from "../ui/format.js";
import {DOCKER} from "./docker.js";
import {ETCD_TOOLS} from "./etcd-tools.js";
import {KUBECTL} from "./kubectl.js";
import {NEUTRAL} from "./neutral.js";

/**
 * By their names in KubeNode.java.
 *
 * @type {Record<string, Program>}
 */
const PROGRAMS = {
  "etcd": {name: "etcd", subject: "etcd", label: "etcd",
    job: "Stores all objects. Its members agree by Raft, and every change needs a quorum of them."},
  "kube-apiserver": {name: "API server", subject: "the API server", label: "API",
    job: "Answers kubectl and all other programs, and writes to the etcd member of its machine."},
  "kube-controller-manager": {name: "controller manager", subject: "the controller manager", label: "controller", short: "ctrl", elected: true,
    job: "Creates and deletes pods until there are as many as desired, and notices lost nodes."},
  "kube-scheduler": {name: "scheduler", subject: "the scheduler", label: "scheduler", short: "sched", elected: true,
    job: "Chooses a node for each new pod."},
  "kubelet": {name: "kubelet", subject: "the kubelet", label: "kubelet", everywhere: true, reports: true,
    job: "Runs the pods of its node, and reports every 10 seconds that the node is alive."},
  "Engine": {name: "Engine", subject: "the Engine", label: "Engine", everywhere: true,
    job: "Runs the containers of its node for the kubelet."},
};

/** @type {(machine: Machine, program: string) => boolean} */
const runs = ({processes}, program) => processes.some(({name, state}) => name === program && state === "up");

/** @param {State} state */
const serverOf = ({machines}) => machines.find(machine => machine.member?.running && runs(machine, "kube-apiserver"))?.name ?? "";

/** @param {State} state */
const serversOf = ({machines}) => machines.filter(({state}) => state === "up").flatMap(({processes}) => processes).filter(({name}) => name === "kube-apiserver");

/** @param {State} state */
function lossSymptom(state) {
  const restarted = serversOf(state).some(({pod, forbids, state}) => pod && (forbids || state === "down"));
  return restarted ? "Without a quorum the API server keeps restarting, so kubectl gets Forbidden or no connection." : "";
}

// The tutorial creates "web".
const CREATE = "create deployment site --image nginx --replicas 5";

/** @param {string} name */
const expose = name => `expose deployment ${name} --port 80 --type NodePort`;

/** @param {State} state */
function suggestions({workloads, routes}) {
  const deployment = workloads.find(({mode, name}) => mode === "deployment" && !name.includes("/"));
  if (!deployment) return [CREATE, "get nodes"];
  const {name, desired} = deployment, exposed = routes.some(route => route.name === name);
  return [exposed ? "get nodes" : expose(name), "get pods -o wide", `scale deployment ${name} --replicas ${desired + 2}`];
}

/**
 * @param {State} state
 * @returns {Sentence | null}
 */
function controlTrouble(state) {
  const servers = serversOf(state).filter(({state}) => state === "up");
  if (servers.length && servers.every(({forbids}) => forbids)) {
    return ["bad", "kubectl gets Forbidden.", "The API server has not read the administrator's role from etcd. If that lasts, etcd has started without its data."];
  }
  if (!serverOf(state)) return ["bad", "No API server can reach etcd.", "Nothing can be read or changed. Running containers keep running."];
  if (state.revisions?.stale.length) {
    const {stale: [first, ...others], store, cached} = state.revisions, who = `The ${first}${others.length ? ` and ${plural(others.length, "more program")}` : ""}`;
    return ["bad", "etcd has gone back in time, and caches are stale.",
      `${who} ${others.length ? "keep" : "keeps"} what etcd has given up.${store < cached ? ` Changes up to revision ${cached} go unnoticed.` : ""}`];
  }
  const processes = state.machines.flatMap(machine => machine.processes).filter(process => process.state === "up");
  const idle = Object.keys(PROGRAMS).find(program => PROGRAMS[program].elected && !processes.some(({name, leads}) => name === program && leads));
  if (!idle) return null;
  const effect = idle === "kube-scheduler" ? "New pods stay Pending" : "No pod is created or replaced";
  return processes.some(({name}) => name === idle)
    ? ["tight", `No ${PROGRAMS[idle].name} holds the lease.`, `${effect} until one takes it over.`]
    : ["bad", `No ${PROGRAMS[idle].name} runs.`, `${effect}.`];
}

/** @type {Orchestrator["outlook"]} */
function outlook({state, evicted, patience, hasDisk}, {status, spared}, {mode, inferred}) {
  /** @param {string} text */
  const waits = text => ({brief: "waits for its node", text});
  if (mode === "pod") return {brief: "not replaced", text: "The pod has no controller, so nothing replaces it."};
  if (mode === "daemonset") return waits("The pod of a daemon set returns only with its node.");
  if (mode === "static pod") return waits("A static pod returns only with its node.");
  if (mode === "statefulset") return waits("A stateful set replaces no pod of a lost node, until the node returns or the pod is deleted by force.");
  if (inferred) return {brief: "unknown", text: "Whether the pod is replaced depends on a controller that does not run here."};
  if (state === "terminating" || state === "obsolete") return waits("The pod stays Terminating until its node returns, and has no replacement so far.");
  if (spared) return waits("So many nodes are lost that Kubernetes evicts no pod from them.");
  if (patience === Infinity) return waits("The pod tolerates a lost node, so Kubernetes does not replace it.");
  const provided = `if it fits on another node.${hasDisk ? " The pod's volume may delay or prevent that." : ""}`;
  if (evicted < Infinity) {
    return {brief: `new pod at ${clockText(evicted, 0)}`, at: evicted, text: `Kubernetes waits in case the node returns. A replacement starts {when}, ${provided}`};
  }
  const seconds = patience / SECOND, wait = seconds % 60 ? plural(seconds, "second") : plural(seconds / 60, "minute");
  return status === "down"
    ? {brief: "new pod later", text: `Kubernetes marks lost nodes one by one, and then waits ${wait}. After that a replacement starts, ${provided}`}
    : {brief: "not noticed yet", text: `Kubernetes notices a lost node within a minute, and then waits at least ${wait}. After that a replacement starts, ${provided}`};
}

/** @type {Orchestrator} */
export const KUBERNETES = {
  ...NEUTRAL,
  id: "kubernetes",
  words: {
    ...NEUTRAL.words,
    name: "Kubernetes", manager: "control plane", worker: "worker", voter: "etcd member", store: "etcd", leader: "etcd's leader", ofGroup: " of etcd", role: "etcd: ",
    unit: "pod", group: "namespace", update: "rollout", killed: "all killed", noMember: "no etcd", down: "NotReady", markedDown: "NotReady", downBadge: "NotReady",
    reports: "Kubernetes reports", counted: "ready",
  },
  glossary: {
    "node": "A machine in a swarm or a Kubernetes cluster.",
    "quorum": "More than half of all managers or etcd members, dead ones included. Every change and every election needs one.",
    "leader": "The one manager or etcd member that accepts changes, and copies them to the others.",
    "service": "In Swarm, a program that is kept running in as many copies as you ask for. In Kubernetes, a name and an address that lead to some pods.",
    "replica": "One copy of a program: a task or a pod.",
    "control plane": "A machine that manages a Kubernetes cluster. It runs etcd, an API server, a controller manager and a scheduler.",
    "etcd": "The database of Kubernetes. Its members elect a leader and copy a log, as a swarm's managers do.",
    "etcd revision": "The number of a write in etcd. Each write gets the next one.",
    "api server": "The program through which kubectl and all parts of Kubernetes read and write objects.",
    "controller manager": "The program that creates and deletes pods until the cluster is as you asked.",
    "scheduler": "The program that chooses a node for each new pod.",
    "kubelet": "The program on each node that runs its pods and reports on them.",
    "lease": "An object that its holder renews every few seconds. If it expires, another can take over.",
    "pod": "The smallest thing that Kubernetes runs: one or more containers with one address, on one node.",
    "deployment": "An object that keeps a number of equal pods running, and replaces them step by step for a new version.",
    "replica set": "The pods of one version of a deployment.",
    "label": "A key and a value on an object, such as app=web.",
    "selector": "A list of labels. It matches the pods that have all of them.",
    "endpoint": "The address of a pod to which a service sends requests.",
    "rollout": "The replacement of a deployment's pods by those of a new version.",
  },
  legend: {
    "Kubernetes": [
      ["process up leads", "scheduler", "A process of a control plane that leads: etcd's leader, or the holder of a lease. Click one to kill it."],
      ["process up", "scheduler", "It runs. A scheduler or controller manager without the lease stands by."],
      ["process down", "scheduler", "It does not run."],
      ["task unready colour-0", "web-x7k2p", "A pod that is running, but not ready, so services send it nothing."],
      ["task failing", "web-x7k2p", "It is failing, and tried again after a pause, as in CrashLoopBackOff."],
      ["task terminating colour-0", "web-x7k2p", "It is deleted, and listed until its kubelet confirms that."],
    ],
  },
  programs: PROGRAMS,
  clients: [KUBECTL, DOCKER, ...ETCD_TOOLS],
  examples: {command: "get pods", site: [CREATE, expose("site")], entry: "scale web"},
  suggestions,
  machineItems(machine, {step, explain, word}) {
    const {name, state, manager} = machine;
    return {
      faults: [state === "up" && runs(machine, "kubelet") && step("Kill the kubelet", "its containers keep running", `kill: ${word(name)}, process: kubelet`)],
      explanations: [explain(manager ? "Explain the node" : "Why?", "its state, and what follows", `node/${name}`)],
    };
  },
  drainItems(machines, {command}) {
    const open = machines.filter(({availability, manager}) => availability === "active" && !manager).map(({name}) => name).join(" ");
    const cordoned = machines.filter(({availability}) => availability === "cordoned").map(({name}) => name).join(" ");
    return [
      open && command("Drain", "evict its pods", `drain ${open} --ignore-daemonsets --delete-emptydir-data`),
      cordoned && command("Uncordon", "accept pods again", `uncordon ${cordoned}`),
    ];
  },
  outlook,
  fullName: workload => workload.includes("/") ? workload : `default/${workload}`,
  firstLesson: {name: "pods-and-deployments", title: "What brings a pod back?"},
  unitItems({name, state, namespace}, {step, command, explain, word}) {
    const pod = `pod ${name}${namespace === "default" ? "" : ` -n ${namespace}`}`, prefix = namespace && `${namespace}/`;
    return [
      explain("Why?", "how it got here", `${prefix}pod/${name}`),
      !!namespace && command("Describe", "its state and events", `describe ${pod}`),
      (state === "running" || state === "unready") && step("Kill", "its containers exit", `die: ${word(prefix + name)}, code: 137`),
      !!namespace && command("Delete", "the whole pod", `delete ${pod} --wait=false`),
    ];
  },
  runsWorkloads: true,
  explainsRoles: false,
  // A static pod is repaired on its own machine, so the terminal stays there.
  takesCommands: ({processes}) => processes.every(({name, state, pod}) => name !== "kube-apiserver" || state === "up" || pod),
  serverOf,
  workerState: ({status, cutOff, availability, units}) => !status ? units.length ? "not listed" : "spare" : cutOff ? "cut off"
    : status === "down" ? "NotReady" : availability !== "active" ? availability : "worker",
  strayName: (workload, slot) => [workload, slot].filter(Boolean).join("-"),
  markedDown: machine => `${machine} is marked NotReady`,
  unformed: "Kubernetes is starting.",
  layout: {"static-pods": "true"},
  lossSymptom,
  controlTrouble,
};
