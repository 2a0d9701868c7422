package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An API server's streams to kubelets, for logs, exec and attach. */
public final class StreamProxy {
  private static final long OPEN_TIMEOUT_NANOS = 30 * Times.SECOND;

  /** Receives the output of a stream. */
  public interface Reader {
    /** Receives text for channel 1 or 2. The first call says that the stream is open. */
    void output(int channel, String text);

    /** Called before the end if the command has needed something that is not simulated. */
    default void lacked(Gap gap) {}

    /** Called at the end; the error is empty unless the stream failed. */
    void ended(int exitCode, String error);
  }

  /** The input of an open stream. */
  public final class Handle {
    private final long id = port.nextId();
    private final String node;
    private final String kubelet;
    private final Reader reader;
    private boolean open;

    private Handle(String node, Reader reader) {
      this.node = node;
      this.kubelet = node + ":" + MessagePort.KUBELET;
      this.reader = reader;
    }

    /** Sends standard input; empty for its end. */
    public void input(Optional<String> text) {
      if (passes()) {
        port.send(kubelet, new KubeMessage.StreamInput(id, text));
      }
    }

    /** Returns whether data passes, and otherwise ends the stream, so that it has no gap. */
    private boolean passes() {
      if (passesFirewall(node)) {
        return true;
      }
      port.send(kubelet, new KubeMessage.CloseStream(id));
      fail();
      return false;
    }

    public void close() {
      if (streams.remove(id) != null) {
        port.send(kubelet, new KubeMessage.CloseStream(id));
      }
    }

    private void fail() {
      String cause = isClosed(node) ? "connect: connection refused" : "i/o timeout";
      ended(
          new KubeMessage.StreamEnd(
              id,
              0,
              "error dialing backend: dial tcp " + kubelet + ": " + cause,
              Optional.empty()));
    }
  }

  private final MessagePort port;
  private final Infrastructure infrastructure;
  private final String self;
  private final Map<Long, Handle> streams = new TreeMap<>();

  StreamProxy(MessagePort port, Infrastructure infrastructure, String self) {
    this.port = port;
    this.infrastructure = infrastructure;
    this.self = self;
  }

  /** Returns whether a machine rejects a connection, because no kubelet runs on it. */
  private boolean isClosed(String node) {
    return infrastructure.names().contains(node)
        && infrastructure.machine(node).powered()
        && infrastructure.machine(node).process("kubelet").isEmpty()
        && !infrastructure.network().blocked(self, node)
        && infrastructure.network().filters().firewall(self, node, MessagePort.KUBELET).isEmpty();
  }

  private boolean passesFirewall(String node) {
    return PacketFilters.passes(
        infrastructure.network().filters().firewall(self, node, MessagePort.KUBELET), true);
  }

  /** Opens a stream; see {@link KubeMessage.OpenStream}. */
  public Handle open(
      String node, String kind, String containerId, Tree options, Timers timers, Reader reader) {
    var handle = new Handle(node, reader);
    streams.put(handle.id, handle);
    if (infrastructure.names().contains(node) && passesFirewall(node)) {
      port.send(handle.kubelet, new KubeMessage.OpenStream(handle.id, kind, containerId, options));
    }
    timers.after(
        isClosed(node) ? 0 : OPEN_TIMEOUT_NANOS,
        () -> {
          if (!handle.open) {
            handle.fail();
          }
        });
    return handle;
  }

  void received(String from, KubeMessage.StreamOutput output) {
    Handle handle = streams.get(output.id());
    if (handle == null) {
      port.send(from, new KubeMessage.CloseStream(output.id()));
    } else if (handle.passes()) {
      handle.open = true;
      output.omission().ifPresent(handle.reader::lacked);
      handle.reader.output(output.channel(), output.text());
    }
  }

  void ended(KubeMessage.StreamEnd end) {
    Optional.ofNullable(streams.remove(end.id()))
        .ifPresent(handle -> {
          end.gap().ifPresent(handle.reader::lacked);
          handle.reader.ended(end.exitCode(), end.error());
        });
  }

  void lost(String peer) {
    streams.values().stream()
        .filter(handle -> handle.kubelet.equals(peer))
        .toList()
        .forEach(Handle::fail);
  }
}
