/**
 * The Raft core: one member of a group as a deterministic state machine.
 *
 * <p>Start at {@link dev.swarmsim.raft.RaftNode}: it takes an {@link dev.swarmsim.raft.Input} and
 * the time, and returns {@link dev.swarmsim.raft.Effect}s for its host to perform. The core has no
 * thread, clock, disk, socket or unseeded randomness, which is what makes simulation and replay
 * possible. The {@code host} package has a ready-made host.
 *
 * <h2>Hosting a member</h2>
 *
 * <ol>
 *   <li>Recover a {@link dev.swarmsim.raft.DurableState} from the disk. On an empty disk, use
 *       {@link dev.swarmsim.raft.DurableState#founding} for each initial member of a new group, or
 *       {@link dev.swarmsim.raft.DurableState#EMPTY} for a member that a leader will add. Create
 *       the node and pass it {@link dev.swarmsim.raft.Input.Woken}. Get the peers from {@link
 *       dev.swarmsim.raft.RaftNode#configuration()} and later from {@link
 *       dev.swarmsim.raft.Effect.MembershipChanged}.
 *   <li>Pass one input at a time with a monotonic time, and perform the effects in order.
 *   <li>{@link dev.swarmsim.raft.Effect.Persist}: write in the order of the numbers. Pass {@link
 *       dev.swarmsim.raft.Input.Persisted} once the write and all earlier ones are durable. Never
 *       confirm a failed write; restart the member from its disk.
 *   <li>{@link dev.swarmsim.raft.Effect.Send}: send once the write that it names is durable.
 *       Messages may be lost, duplicated and reordered.
 *   <li>{@link dev.swarmsim.raft.Effect.Restore} and {@link dev.swarmsim.raft.Effect.Apply}: update
 *       the application. After a restart its state is rebuilt from the latest snapshot and the log.
 *   <li>After each step, schedule {@link dev.swarmsim.raft.Input.Woken} for {@link
 *       dev.swarmsim.raft.RaftNode#deadlineNanos()}. An outdated timer is harmless.
 *   <li>Periodically snapshot the application and pass {@link
 *       dev.swarmsim.raft.Input.SnapshotTaken}. Report lost connections with {@link
 *       dev.swarmsim.raft.Input.Unreachable}.
 *   <li>Serve a read on its {@link dev.swarmsim.raft.Effect.ReadReady}: the application then has
 *       everything that was committed when the read was requested. A rejected or slow read can be
 *       retried on any member.
 *   <li>A proposal succeeds when an entry with the index <em>and</em> term of its {@link
 *       dev.swarmsim.raft.Effect.Accepted} is applied. Another term at that index means that it was
 *       lost.
 * </ol>
 *
 * <h2>Structure</h2>
 *
 * <p>{@code RaftNode} dispatches inputs and {@code TermRules} checks terms. Each role ({@code
 * FollowerRole}, {@code PreCandidateRole}, {@code CandidateRole}, {@code LeaderRole}) is a class
 * with one method per message. The leader delegates to {@code ProposalAppender} (proposals), {@code
 * Replicator} (replication), {@code LeaderHeartbeats} (heartbeats, check-quorum, lease), {@code
 * LeaderReads}, {@code LeaderChanges} and {@code LeaderTransfer}. {@code RaftLog} is the log,
 * {@code Progress} is the replication state of one follower, and {@code SafetyRules} holds the
 * rules that safety depends on.
 *
 * <h2>Design choices, compared with etcd/raft</h2>
 *
 * <ul>
 *   <li>A configuration takes effect when it is appended, as in the dissertation (§4.1), and is
 *       rolled back if its entry is truncated. In etcd/raft, and so in Docker, it takes effect when
 *       applied. A removed member is therefore not sent the entry that removes it, and a second
 *       member must take part in committing its own addition.
 *   <li>A candidate counts its own vote, and a leader its own entries, only when durable, as
 *       etcd/raft does with asynchronous storage.
 *   <li>A member that denies a vote in a later term keeps its election timer running; etcd/raft
 *       resets it.
 *   <li>A vote request with an older term is denied, as in figure 2 of the paper; etcd/raft drops
 *       it.
 *   <li>A follower does not forward proposals; its host redirects clients to the leader.
 *   <li>With lease reads, a voter honors the lease across changes of term and role, and for E ticks
 *       after startup. A leader that has sent {@code TimeoutNow} or detects a fast clock falls back
 *       to quorum reads. etcd/raft leaves all of this to its user.
 *   <li>A learner is promoted only when it has all entries committed before the last heartbeat
 *       round. Adding a voter directly is not checked, as in Docker.
 *   <li>There are no witnesses: a commit by one full member and a witness would leave only one copy
 *       of the data.
 *   <li>A snapshot whose last entry is already in the follower's log is not restored; it only
 *       advances the commit index.
 * </ul>
 *
 * <p>Sources: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (cited as
 * §n) and Ongaro's dissertation. E stands for {@link dev.swarmsim.raft.RaftConfig#electionTicks}.
 */
package dev.swarmsim.raft;
