/**
 * A client for any state machine, and the port on which a member serves it.
 *
 * <p>Start at {@link dev.swarmsim.raft.client.RaftClient} and {@link
 * dev.swarmsim.raft.client.RaftService}. {@code ClientCalls} finds the leader and retries within a
 * session. A {@link dev.swarmsim.raft.client.ClientProtocol} encodes requests and responses. Both
 * ends run on a {@link dev.swarmsim.raft.transport.Wiring}, and so also with TLS and in a
 * simulation.
 */
package dev.swarmsim.raft.client;
