/**
 * The simulated clients of a swarm, and the history of its control API.
 *
 * <p>Start at {@code SwarmClients}. The clients read and write swarm objects during a run: a key is
 * a config, its value is a label, and every update carries the last version read, as with {@code
 * docker}.
 *
 * <p>SwarmKit serves reads from the leader's local store without consulting a quorum ({@code
 * manager/controlapi}: {@code s.store.View}), so a partitioned leader returns stale data until it
 * steps down. Writes are therefore linearizable and reads are not, and the two are checked
 * separately. A rejection counts as a read, since it reveals the object's state.
 */
package dev.swarmsim.simulator.swarm.clients;
