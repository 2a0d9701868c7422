package dev.swarmsim.server.observed;

import dev.swarmsim.server.http.HttpRequest;
import java.util.List;
import java.util.Optional;

/** Reads one cluster without changing it. Call it on the world's thread. */
public interface ApiObserver {
  /**
   * Describes a request; empty if it is about no object or about an event, or opens a stream of a
   * container.
   */
  Optional<ApiCall> describe(HttpRequest request);

  /**
   * Returns the objects, without those that the orchestrator derives from them, such as the pods of
   * a deployment.
   */
  List<ObservedObject> objects();

  /** Returns the name under which {@link #objects} shows what is written to an object. */
  default ObjectName comparedAs(ObjectName written) {
    return written;
  }

  /**
   * Returns the id of the instance that a write addresses; empty if there is none. An object that
   * is created again has another, and so has a container that starts again.
   */
  Optional<String> instanceOf(ApiCall write, HttpRequest request);

  /**
   * Returns whether the orchestrator has unfinished work, such as a container that is not ready.
   */
  boolean isWorking();

  /** Brings the log of effects up to date, and returns it. */
  EffectLog effects();

  /** Returns the revision of the store; 0 if its API cannot read an earlier one. */
  default long revision() {
    return 0;
  }

  /** Returns the request that lets a lease expire; empty if the lease has no holder. */
  default Optional<HttpRequest> expiryOf(ObjectName lease) {
    return Optional.empty();
  }
}
