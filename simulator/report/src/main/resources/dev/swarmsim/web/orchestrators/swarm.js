// Docker Swarm on the pages.
/** @import {Frame, State} from "../model/types.js" */
/** @import {Orchestrator, Shell} from "./types.js" */
import {DOCKER} from "./docker.js";
import {NEUTRAL} from "./neutral.js";

// The tutorial creates "web" on port 8080.
const CREATE = "service create --name site --replicas 5 -p 80:80 nginx";

/** @param {State} state */
function suggestions({quorum, workloads}) {
  if (!quorum) return workloads.length ? ["info", "ps"] : ["swarm init"];
  const service = workloads.find(({mode}) => mode === "replicated");
  return service ? ["node ls", "service ls", `service ps ${service.name}`, `service scale ${service.name}=${service.desired + 2}`]
    : [CREATE, "node ls"];
}

/**
 * Joins a machine that is in no swarm, or else promotes a worker: a world has a fixed set of machines.
 *
 * @param {Frame} frame
 * @param {Shell} shell
 */
async function addManager(frame, shell) {
  const manager = NEUTRAL.serverOf(frame);
  const others = frame.machines.filter(machine => !machine.manager && machine.state === "up");
  const spare = others.find(({status}) => !status), worker = others.findLast(({status}) => status === "ready");
  if (!frame.quorum && spare) return shell.run(spare.name, "swarm init");
  if (!manager) return shell.notify("No manager is running. Restart one first.");
  if (spare) {
    const {ok, text} = await shell.run(manager, "swarm join-token manager");
    const join = ok && JSON.parse(text).out.match(/swarm join --token .*/)?.[0];
    return join && shell.run(spare.name, join);
  }
  return worker ? shell.run(manager, `node promote ${worker.name}`) : shell.notify("No worker is ready to be promoted. Start over with more machines.");
}

/** @type {Orchestrator} */
export const SWARM = {
  ...NEUTRAL,
  id: "swarm",
  words: {
    ...NEUTRAL.words,
    name: "Swarm", cluster: "swarm", manager: "manager", worker: "worker", voter: "manager", unit: "task", workload: "service", group: "stack",
    processes: "the daemon", resumed: "the daemon continues", paused: "the daemon freezes", killed: "daemon down", unformed: "no swarm",
    leaves: "demoted or removed", reports: "Docker reports", counted: "Docker reports",
  },
  glossary: {
    "swarm": "A group of machines that Docker runs as one.",
    "manager": "A machine that keeps a copy of the swarm's state, and votes on its leader.",
    "worker": "A machine that only runs containers. It has no vote.",
    "follower": "A manager that copies the leader's log.",
    "candidate": "A manager that asks the others to elect it leader.",
    "pre-candidate": "A manager that asks whether the others would vote for it, before it starts a new term.",
    "election": "The managers' vote on a new leader. It starts when the heartbeats stop.",
    "log": "The numbered list of all changes. Every manager has a copy.",
    "committed": "Stored by a quorum of managers. Only then does a change take effect, and it is never lost.",
    "task": "One copy of a service: a container on one machine.",
    "container": "A running program, packed with all that it needs.",
    "routing mesh": "Every node accepts requests on a published port, and passes them to a task on any node.",
    "drain": "Moves all tasks off a node, and keeps new ones away.",
  },
  clients: [DOCKER],
  examples: {command: "node ls", site: [CREATE], entry: "scale web"},
  suggestions,
  machineItems: ({name, manager, status}, {command}) => ({
    commands: [
      !!status && (manager ? command("Demote", "make it a worker", `node demote ${name}`) : command("Promote", "make it a manager", `node promote ${name}`)),
    ],
  }),
  drainItems(machines, {command}) {
    /** @type {(active: boolean, next: string) => string[]} */
    const lines = (active, next) => machines.filter(({availability}) => availability && (availability === "active") === active)
      .map(({name}) => `node update --availability ${next} ${name}`);
    const drains = lines(true, "drain"), activations = lines(false, "active");
    return [
      // Without the pauses, tasks would move to nodes that are drained next.
      drains.length > 0 && command("Drain", "move its tasks away", ...lines(true, "pause").slice(1), ...drains),
      activations.length > 0 && command("Activate", "accept tasks again", ...activations),
    ];
  },
  outlook: (unit, {status}, {mode}) => mode === "global" ? {brief: "waits for its node", text: "The task of a global service returns only with its node."}
    : status === "down" ? {brief: "not replaced", text: "Swarm has created no replacement, as when a restart policy allows none."}
      : {brief: "not noticed yet", text: "Swarm notices a lost node after about 15 seconds by default. It then starts a replacement, if the restart policy allows one and a node suits it."},
  unitItems({name, slot, state, workload}, {step, explain, word}) {
    const [target, hint] = /^\d+$/.test(slot) ? [name, "its container exits"] : [workload, "all containers of its service"];
    return [explain("Why?", "how it got here", name), state === "running" && step("Kill", hint, `die: ${word(target)}, code: 137`)];
  },
  runsWorkloads: true,
  logsFailures: true,
  addManager,
  workerState: ({status, cutOff, availability, units}) => !status ? units.length ? "not listed" : "no swarm" : cutOff ? "cut off"
    : availability !== "active" ? availability : status === "down" ? "marked down" : "worker",
  markedDown: machine => `The managers mark ${machine} as down`,
  unformed: "No swarm yet.",
};
