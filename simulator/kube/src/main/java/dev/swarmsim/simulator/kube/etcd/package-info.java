/**
 * etcd on the machines: its members, their data, and the groups that they form.
 *
 * <p>Start with {@link EtcdPod}, which starts an {@link EtcdMember} from its {@link EtcdFlags} and
 * a {@link DataDirectory}; {@link EtcdBootstrap} creates such directories. A member applies its log
 * to an {@link EtcdState}, sends through a {@link PeerChannel}, and changes Raft's membership with
 * {@link MemberUpkeep}. The members that share a log are an {@link EtcdGroup}. Each restore and
 * each forced cluster begins another one, and {@link EtcdGroups} has them all.
 *
 * <p>With static pods, {@link EtcdFiles} keeps the directories and snapshots among the files of the
 * machine.
 *
 * <p>The commands of operators are in {@code kube.tools}.
 */
package dev.swarmsim.simulator.kube.etcd;
