package dev.swarmsim.kubernetes.api;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.Consumer;

/**
 * A component's connection to an API server.
 *
 * <p>Events and responses arrive in the order in which the server sent them, and a server sends the
 * events of a write before its response. No callback runs during the call that registers it.
 */
public interface ApiClient {
  /** Receives what a watch reports. */
  interface Watcher {
    /** Receives all selected objects: at the start, and after the watch was broken. */
    void listed(List<Tree> objects);

    void changed(WatchEvent event);

    /**
     * Called when events may be missed. The watch is opened again. After a restore of etcd it may
     * continue without a list, and what it has missed then stays missing.
     */
    void broken();
  }

  /** Sends a request. Without a response, the result is a server error. */
  void send(ApiRequest request, Consumer<ApiResult> result);

  /** Lists and watches objects until the client is closed. */
  void watch(ObjectFilter filter, Watcher watcher);

  /**
   * Runs a task once, as soon as a {@linkplain ApiKind#isRare rare} kind has an object. That is
   * before any watch reports a later change.
   */
  void whenUsed(ApiKind kind, Runnable task);
}
