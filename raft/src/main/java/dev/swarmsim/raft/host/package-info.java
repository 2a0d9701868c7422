/**
 * Runs a Raft member in real time: connects the core ({@link dev.swarmsim.raft.RaftNode}) to a
 * durable log, a TCP transport and the application. It contains no protocol logic.
 *
 * <p>Start at {@link dev.swarmsim.raft.host.RaftServer} and implement a {@link
 * dev.swarmsim.raft.host.StateMachine}; {@link dev.swarmsim.raft.host.RaftServerOptions} has the
 * settings. {@link dev.swarmsim.raft.host.LocalGroup} runs a whole group in one process for tests
 * and benchmarks. {@link dev.swarmsim.raft.host.Rescue} recovers from permanent quorum loss. {@link
 * dev.swarmsim.raft.host.EffectPump} orders a member's effects; the simulator uses it too.
 *
 * <p>{@code MemberHost} owns one member. {@code StateMachineDriver} applies and restores, {@code
 * LogCompactor} writes snapshots, {@code SnapshotSender} and {@code SnapshotReceiver} transfer
 * them, and {@code MemberEvents} logs and reports metrics. Their file work runs on the threads of a
 * {@link dev.swarmsim.raft.host.HostRuntime}. {@code LogLimits} bounds the log; {@code
 * EvictedEntrySender} and {@code ApplyBacklog} read what has left the heap. {@code FollowerLinks}
 * keeps track of what each follower was sent. {@code LogicUpgrade} delays new replicated logic
 * until all members have it. {@code AdmissionGate} and {@code LogAgreement} stop a member that has
 * lost its log.
 */
package dev.swarmsim.raft.host;
