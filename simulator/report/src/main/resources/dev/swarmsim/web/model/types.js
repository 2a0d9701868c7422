// The data model of all pages: machines, the Raft members on them, and the units of work that they run.
// In Swarm a workload is a service, and a unit is one of its tasks. In Kubernetes they are a deployment or
// the like and its pods, and the managers are the control planes. Times are virtual microseconds.
/** @import {Orchestrator, Words} from "../orchestrators/types.js" */

/** @typedef {"good" | "tight" | "bad" | "none"} Tone */
/** @typedef {{tone: Tone, headline: string, detail: string}} Summary */
/** @typedef {[cpuMillis: number, memoryBytes: number]} Resources */

/**
 * What happens next to the units that a workload lacks.
 *
 * @typedef {object} Outlook
 * @property {string} brief in a few words
 * @property {string} text in sentences, in which {when} stands for the time
 * @property {number} [at]
 */

/**
 * See Quorum.java, which computes it.
 *
 * @typedef {object} Quorum
 * @property {string[]} voters
 * @property {number} need
 * @property {string[]} up
 * @property {string[]} reach
 * @property {boolean} writable whether enough voters are up and connected
 * @property {string} [blocked] why writes fail nevertheless, as a clause; see Writability.java
 * @property {string} leader empty for none
 * @property {number} term
 * @property {string} rival empty for none
 * @property {boolean} rivalIsOtherGroup
 * @property {string[]} stale
 */

/**
 * A Raft member; if it is not running, its state on disk.
 *
 * @typedef {object} Member
 * @property {boolean} running
 * @property {boolean} stale whether it acts as leader without a quorum
 * @property {boolean} separate whether it leads another Raft group, which does not count as the cluster
 * @property {string} role
 * @property {number} term
 * @property {string} vote
 * @property {string} leader
 * @property {number} group
 * @property {number} need
 * @property {number} commit
 * @property {number} last
 * @property {[number, number][]} terms the first index and the term of its latest runs of entries
 */

/**
 * @typedef {object} Process
 * @property {string} name
 * @property {"up" | "paused" | "down"} state
 * @property {boolean} leads
 * @property {boolean} [pod] whether another program of its machine starts it
 * @property {boolean} [forbids] whether it denies every request of the administrator
 */

/**
 * @typedef {object} Machine
 * @property {string} name
 * @property {"up" | "off" | "killed" | "paused"} state
 * @property {boolean} manager
 * @property {boolean} removed whether it is a manager whose member has no vote any more, and does not run
 * @property {boolean} autolock whether it is a manager of a swarm that needs the unlock key to start
 * @property {boolean} staleCache whether one of its programs has not noticed a restore
 * @property {Member | null} member
 * @property {Process[]} processes empty in a swarm
 * @property {string} status as the managers store it; empty if they do not know the machine
 * @property {string} availability
 * @property {string} zone
 * @property {Resources} capacity what units may request of it; 0 if unknown
 * @property {boolean} spared whether it is lost together with so many that its units stay
 * @property {string[]} cut the machines that it cannot send to
 * @property {string[]} slow
 * @property {"" | "stalled" | "failing" | "full" | "slow"} disk the fault of the disk with its Raft log
 * @property {number | null} side its side of a partition of the managers
 * @property {boolean} cutOff whether it reaches no other manager
 * @property {Unit[]} units
 * @property {Unit[]} containers those that belong to no workload, as from docker run
 */

/**
 * @typedef {object} Unit
 * @property {string} id
 * @property {string} name
 * @property {string} workload
 * @property {string} slot
 * @property {string} machine
 * @property {"running" | "starting" | "pending" | "lost" | "obsolete" | "unready" | "failing" | "terminating"} state
 * @property {string} status a pod's, as kubectl shows it; empty for a task
 * @property {number} evicted when a pod on a lost node will be deleted; Infinity for never
 * @property {number} patience how long a pod tolerates a lost node; Infinity for always
 * @property {boolean} reported whether the managers list it as running
 * @property {boolean} [standalone] whether it is a container that belongs to no workload
 * @property {boolean} hasDisk whether it needs a persistent volume
 * @property {{text: string, certain: boolean} | null} obstacle why it or its replacement finds no node; not certain if it would fit alone
 * @property {Resources} requests
 * @property {string} namespace
 * @property {string} image empty if unknown
 * @property {string} error
 * @property {number} colour that of its workload
 * @property {number} versionColour that of its workload and image
 */

/**
 * @typedef {object} Workload
 * @property {string} name
 * @property {string} image
 * @property {string} mode
 * @property {boolean} [inferred] whether it is known only from its units
 * @property {string} [group] its namespace or stack
 * @property {string} [error] why its units cannot be created
 * @property {string} update
 * @property {string[]} networks
 * @property {number[]} ports
 * @property {number} desired
 * @property {number} reported how many units the managers list as running
 * @property {number} running
 * @property {number} colour
 * @property {Map<string, {colour: number, running: number}>} versions by image
 */

/**
 * A service of Kubernetes.
 *
 * @typedef {object} Route
 * @property {string} name
 * @property {string} type
 * @property {string} selector
 * @property {number} endpoints how many are ready
 * @property {string[]} workloads those that its endpoints belong to, ready or not
 */

/**
 * Where the store stands after a snapshot or a restore; see RevisionRows.java.
 *
 * @typedef {object} Revisions
 * @property {number} store
 * @property {[name: string, revision: number]} [snapshot] the latest one
 * @property {string[]} stale the programs that have not noticed a restore
 * @property {string[]} machines on which those run
 * @property {number} cached the last revision that they have seen
 */

/** @typedef {[machine: string, unit: string, failure: string]} Path */

/**
 * The visitors of one published port; see DiagramVisitors.java.
 *
 * @typedef {object} Visits
 * @property {string} workload
 * @property {number} percent the share that is served
 * @property {Path[]} served
 * @property {Path[]} failed
 */

/**
 * @typedef {object} Command
 * @property {number} t
 * @property {string} node
 * @property {string} line
 * @property {string} [script] the whole text, if the scenario has run it and no user of the page
 * @property {string} [saved] the text that its editor has saved, if the scenario has run it
 * @property {number} committed when its first change was acknowledged; Infinity for never
 * @property {number} end Infinity while it runs
 * @property {number} exit
 * @property {string} output
 */

/** @typedef {{text: string, major: boolean}} EntryName */
/** @typedef {{t: number, node: string, topic: string, text: string}} Line */
/** @typedef {{t: number, kind: string, key: string, value: any}} Change */

/**
 * A Raft message; RaftMessageKind.java describes its two numbers.
 *
 * @typedef {object} Message
 * @property {number} t
 * @property {number} until the end of its flight in the drawing
 * @property {boolean} inBurst whether it closely follows another like it
 * @property {number} arrived Infinity for never
 * @property {boolean} lost whether it is drawn as stopped
 * @property {string} from
 * @property {string} to
 * @property {string} kind
 * @property {"vote" | "entry" | "heartbeat"} family
 * @property {number} first
 * @property {number} second
 * @property {number} term
 */

/**
 * What changes only with a row of the recording.
 *
 * @typedef {object} State
 * @property {Orchestrator} orchestrator
 * @property {Words} words those of the orchestrator
 * @property {Quorum | null} quorum
 * @property {Machine[]} machines
 * @property {Workload[]} workloads
 * @property {Route[]} routes
 * @property {Revisions | null} revisions null while they do not matter
 * @property {Unit[]} unplaced
 * @property {Visits[]} visits
 * @property {boolean} hasHadPort whether a port is open at any time of the recording
 * @property {number[]} namedIndexes those at which some log has had a major entry, at any time
 * @property {(member: Member, index: number) => EntryName | undefined} entryName
 * @property {(subject: string) => [t: number, what: string, why: string][]} historyOf see DiagramReasons.java
 */

/**
 * What changes with the time alone.
 *
 * @typedef {object} Motion
 * @property {number} t
 * @property {number} stateTime
 * @property {Map<string, {left: number, share: number}>} timers election timers by machine
 * @property {Map<string, number>} votes the votes that each candidate has received, with its own
 * @property {(Message & {isReply: boolean, progress: number})[]} messages
 * @property {Command | null} command the one that is worth showing
 */

/** @typedef {State & Motion} Frame */

/**
 * What a user has clicked.
 *
 * @typedef {{kind: "node", name: string} | {kind: "zone", name: string} | {kind: "process", name: string, machine: string}
 *   | {kind: "link", from: string, to: string} | Unit & {kind: "task"}} Picked
 */

export {};
