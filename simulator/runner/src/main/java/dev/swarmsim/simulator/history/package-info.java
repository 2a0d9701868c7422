/**
 * Simulated clients, and the linearizability check of their history.
 *
 * <p>Start at {@link dev.swarmsim.simulator.swarm.clients.Clients}. The clients read and write
 * swarm objects during a run: a key is a config, its value is a label, and every update carries the
 * last version read, as with {@code docker}. Each {@link
 * dev.swarmsim.simulator.history.ClientOperation} succeeds, fails or has an unknown outcome. {@link
 * dev.swarmsim.simulator.history.HistoryChecker} then checks, key by key, that some order explains
 * all responses. The search itself is in {@code raft.history}.
 *
 * <p>SwarmKit serves reads from the leader's local store without consulting a quorum ({@code
 * manager/controlapi}: {@code s.store.View}), so a partitioned leader returns stale data until it
 * steps down. Writes are therefore linearizable and reads are not, and the two are checked
 * separately. A rejection counts as a read, since it reveals the object's state. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.history;
