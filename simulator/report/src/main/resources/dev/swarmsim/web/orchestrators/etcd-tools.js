// etcdctl, etcdutl, kubeadm and the flags of etcd in the terminal.
/** @import {Client} from "./types.js" */

const RESTORE = ["--bump-revision", "--data-dir", "--initial-advertise-peer-urls", "--initial-cluster", "--initial-cluster-token", "--mark-compacted", "--name"];

/**
 * The commands of ToolCommand.java: the words that can follow some others. NODE stands for the machines.
 *
 * @type {Record<string, string[]>}
 */
const NEXT = {
  "etcdctl": ["alarm", "compact", "defrag", "endpoint", "get", "member", "move-leader", "snapshot"],
  "etcdctl alarm": ["disarm", "list"],
  "etcdctl endpoint": ["health", "status"],
  "etcdctl endpoint health": ["--cluster"],
  "etcdctl endpoint status": ["--cluster", "--write-out=table"],
  "etcdctl get": ["--keys-only", "--prefix"],
  "etcdctl member": ["add", "list", "promote", "remove", "update"],
  "etcdctl member add": ["NODE", "--learner", "--peer-urls="],
  "etcdctl member list": ["--consistency=s", "--write-out=table"],
  "etcdctl member promote": ["NODE"],
  "etcdctl member remove": ["NODE"],
  "etcdctl member update": ["NODE", "--peer-urls="],
  "etcdctl move-leader": ["NODE"],
  "etcdctl snapshot": ["save"],
  "etcdutl": ["snapshot"],
  "etcdutl snapshot": ["restore", "status"],
  "etcdutl snapshot restore": RESTORE,
  "etcd": ["--data-dir=", "--election-timeout=", "--force-new-cluster", "--heartbeat-interval=", "--initial-cluster=", "--initial-cluster-state=", "--pre-vote="],
  "kubeadm": ["certs", "init", "join", "reset", "token"],
  "kubeadm init": ["phase"],
  "kubeadm init phase": ["upload-certs"],
  "kubeadm init phase upload-certs": ["--upload-certs"],
  "kubeadm token": ["create"],
  "kubeadm token create": ["--certificate-key", "--print-join-command"],
  "kubeadm certs": ["check-expiration", "renew"],
  "kubeadm certs renew": ["all"],
  "kubeadm join": ["--control-plane"],
  "kubeadm reset": ["--force"],
};

/**
 * @param {string} program
 * @returns {Client}
 */
const tool = program => ({
  program,
  failures: [[/context deadline exceeded/, "timed out"]],
  nextWords(words, {machines}) {
    const typed = [program, ...words].join(" ") + " ", known = Object.keys(NEXT).filter(start => typed.startsWith(start + " ")).at(-1) ?? program;
    const offers = NEXT[known].flatMap(word => word === "NODE" ? machines.map(({name}) => name) : [word]);
    return known + " " === typed ? offers : offers.filter(word => word.startsWith("--"));
  },
});

export const ETCD_TOOLS = [{...tool("etcdctl"), prefix: /^ETCDCTL_API=3 +/}, tool("etcdutl"), tool("etcd"), tool("kubeadm")];
