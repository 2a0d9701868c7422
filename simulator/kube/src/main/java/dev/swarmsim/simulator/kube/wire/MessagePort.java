package dev.swarmsim.simulator.kube.wire;

import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.net.ObjectCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The listening port of a process. What one turn of the process sends to a peer travels together,
 * in order.
 */
public final class MessagePort implements Transport.Listener<List<KubeMessage>> {
  /**
   * etcd's port for its peers. It also stands for the client port 2379, which only the API server
   * of the same machine uses.
   */
  public static final int ETCD = 2380;

  public static final int API_SERVER = ApiEndpoint.PORT;
  public static final int KUBELET = 10_250;
  public static final int CONTROLLER_MANAGER = 10_257;
  public static final int SCHEDULER = 10_259;

  private static final RaftCodec RAFT = new RaftCodec();

  /** Receives messages, and the loss of connections. */
  public interface Receiver {
    void received(String from, KubeMessage message);

    /** Called when messages to or from a peer may have been lost. */
    void lost(String peer);

    /** Called when messages to a peer may have been lost, although later ones can arrive. */
    default void interrupted(String peer) {}
  }

  private final SimProcess process;
  private final Receiver receiver;
  private final Transport<List<KubeMessage>> transport;
  private Map<String, List<KubeMessage>> unsent = new LinkedHashMap<>();
  private long lastId;

  public MessagePort(
      Infrastructure infrastructure, SimProcess process, int port, Receiver receiver) {
    this.process = process;
    this.receiver = receiver;
    this.lastId = infrastructure.nowNanos();
    this.transport =
        infrastructure
            .wires()
            .listen(
                process.gate(),
                port,
                "kubernetes",
                new ObjectCodec<>(MessagePort::awaitsReply),
                this);
  }

  private static boolean awaitsReply(List<KubeMessage> messages) {
    return switch (messages.getLast()) {
      case KubeMessage.ToPeer message ->
          message.body() instanceof KubeMessage.Raft(var envelope) && RAFT.awaitsReply(envelope);
      case KubeMessage.Ping ping -> true;
      case KubeMessage.OpenStream open -> true;
      default -> false;
    };
  }

  /** Names the client of an API server that has an address, such as {@code kubelet on w1}. */
  public static String programAt(String address) {
    int colon = address.lastIndexOf(':');
    String program =
        switch (Integer.parseInt(address.substring(colon + 1))) {
          case CONTROLLER_MANAGER -> "kube-controller-manager";
          case SCHEDULER -> "kube-scheduler";
          default -> "kubelet";
        };
    return program + " on " + address.substring(0, colon);
  }

  /** Returns a new id. They start at the time, so an earlier process has not used it. */
  public long nextId() {
    return ++lastId;
  }

  public void send(String to, KubeMessage message) {
    if (unsent.isEmpty()) {
      process.gate().execute(this::flush);
    }
    unsent.computeIfAbsent(to, _ -> new ArrayList<>(2)).add(message);
  }

  /** Drops the messages to a peer that have not left in this turn. */
  public void discardUnsent(String to) {
    unsent.remove(to);
  }

  private void flush() {
    Map<String, List<KubeMessage>> batches = unsent;
    unsent = new LinkedHashMap<>();
    batches.forEach(transport::send);
  }

  @Override
  public void received(String from, List<KubeMessage> messages) {
    messages.forEach(message -> receiver.received(from, message));
  }

  @Override
  public void reachable(String peer) {
    // A connection is used as soon as it exists.
  }

  @Override
  public void unreachable(String peer) {
    receiver.lost(peer);
  }

  @Override
  public void interrupted(String peer) {
    receiver.interrupted(peer);
  }
}
