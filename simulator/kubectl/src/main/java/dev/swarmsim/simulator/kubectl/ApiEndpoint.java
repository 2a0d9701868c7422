package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A running API server, as kubectl reaches it. The cluster implements it. */
public interface ApiEndpoint {
  /** The port of every API server. */
  int PORT = 6443;

  /** The version of Kubernetes, and of kubectl. */
  String VERSION = "v1.34.3";

  /** Receives the output of a stream. */
  interface StreamReader {
    /** Receives text for channel 1 or 2. The first call says that the stream is open. */
    void output(int channel, String text);

    /** Called before the end if the command has needed something that is not simulated. */
    default void lacked(Gap gap) {}

    /** Called at the end; the error is empty unless the stream failed. */
    void ended(int exitCode, String error);
  }

  /**
   * The client's end of an open stream.
   *
   * @param input receives standard input; empty for its end
   * @param close ends the stream; call it within {@link #serve}
   */
  record OpenStream(Consumer<Optional<String>> input, Runnable close) {}

  /**
   * Returns the custom resources that the server has. It takes no time, like kubectl's cache of the
   * discovery.
   */
  List<CustomType> customTypes();

  /** Returns why no client accepts the server's certificate; empty while it is valid. */
  Optional<String> certificateError();

  /** Returns whether the server has read its roles from etcd. */
  default boolean hasRoles() {
    return true;
  }

  /** Returns whether it knows no permission of the user in {@code admin.conf}. */
  default boolean forbidsAdmin() {
    return false;
  }

  /** Runs a request, as soon as the server's process is not paused. */
  void serve(Consumer<ApiServer> request);

  /**
   * Registers an action for the end of the server's process.
   *
   * @return an action that cancels it
   */
  Runnable onExit(Runnable action);

  /**
   * Opens a stream to a container, through the kubelet of a node. Call it within {@link #serve}.
   *
   * @param kind log, exec or attach
   * @param options the parameters of the request; {@code command} is a list
   */
  OpenStream openStream(
      String node, String kind, String containerId, Tree options, StreamReader reader);
}
