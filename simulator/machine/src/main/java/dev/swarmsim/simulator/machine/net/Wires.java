package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;

/**
 * Creates the transports of simulated nodes, and starts, pauses and crashes their hosts.
 *
 * <p>{@link NettyWires}, the default, sends bytes through the production pipelines; {@link
 * DirectWires} passes objects. Both use the connection logic of Raft's {@code PeerLink} and {@code
 * Switchboard}, so they deliver the same messages at the same times and produce the same trace. A
 * seed found on the fast wire therefore reproduces on Netty.
 */
public interface Wires {
  /** Returns the underlying network, where partitions are applied and healed. */
  SimNetwork network();

  /**
   * Starts or restarts a host, without any earlier connections, timers or tasks.
   *
   * @return the executor for the node's tasks
   * @throws IllegalStateException if the host is already up
   */
  NodeGate start(String host);

  /**
   * Opens a transport on a host that is up. It listens as soon as the node runs.
   *
   * @param port the listening port; peers connect to {@code host:port}
   * @param listener called on the node's executor
   */
  <M> Transport<M> open(
      String host, int port, String cluster, WireCodec<M> codec, Transport.Listener<M> listener);

  /** Crashes the machine: its connections go silent, and new ones get no response. */
  void crash(String host);

  /** Kills the node's process: its connections are reset, and new ones are rejected. */
  void kill(String host);

  /** Pauses the node. Incoming messages are queued. */
  void pause(String host);

  /** Resumes a paused node. */
  void resume(String host);
}
