package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.raft.transport.WireCodec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@link Wires} for hosts that run several processes. Each process has its own executor, ports and
 * connections. Power, links and the clock belong to the host.
 *
 * <p>The methods of {@link Wires} that name a host act on all its processes.
 */
public interface ProcessWires extends Wires {
  /** Starts a process, and its host if that is down. Returns the executor of the process. */
  NodeGate startProcess(String host);

  /**
   * Opens a transport that listens as soon as its process runs.
   *
   * @param port the listening port; peers connect to {@code host:port}
   * @param listener called on the executor of the process
   */
  <M> Transport<M> listen(
      NodeGate process,
      int port,
      String cluster,
      WireCodec<M> codec,
      Transport.Listener<M> listener);

  /**
   * Packs a {@link DatagramMessage}. By default, it passes as an object.
   *
   * @return supplies the message at each arrival; empty if it is too large for a datagram
   */
  default <M> Optional<Supplier<M>> datagram(M message, WireCodec<M> codec) {
    return ((DatagramMessage) message).fitsInto(Datagrams.MAX_BYTES)
        ? Optional.of(() -> message)
        : Optional.empty();
  }

  /** Kills one process: its connections are reset, and new ones to its ports are rejected. */
  default void killProcess(NodeGate process) {
    network().kill(process);
  }

  @Override
  default NodeGate start(String host) {
    if (processes(host).stream().anyMatch(process -> !process.crashed())) {
      throw new IllegalStateException("host " + host + " is already up; crash or kill it first");
    }
    return startProcess(host);
  }

  @Override
  default <M> Transport<M> open(
      String host, int port, String cluster, WireCodec<M> codec, Transport.Listener<M> listener) {
    return listen(network().host(host).newest(), port, cluster, codec, listener);
  }

  @Override
  default void crash(String host) {
    network().crash(host);
  }

  @Override
  default void kill(String host) {
    processes(host).forEach(this::killProcess);
  }

  @Override
  default void pause(String host) {
    processes(host).forEach(NodeGate::pause);
  }

  @Override
  default void resume(String host) {
    processes(host).forEach(NodeGate::resume);
  }

  private List<NodeGate> processes(String host) {
    return List.copyOf(network().host(host).processes);
  }
}
