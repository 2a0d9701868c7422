package dev.swarmsim.server.observed;

import dev.swarmsim.server.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads one cluster without changing it. Call it on the world's thread. */
public interface ApiObserver {
  /**
   * Describes a write or a watch; empty for a read, and for routine writes such as events and
   * leases.
   */
  Optional<ApiCall> describe(HttpRequest request);

  /**
   * Returns the objects, without those that the orchestrator derives from them, such as the pods of
   * a deployment.
   */
  List<ObservedObject> objects();

  /**
   * Returns whether the orchestrator has unfinished work, such as a container that is not ready.
   */
  boolean isWorking();

  /**
   * Returns the identities of all volumes, with their names. A volume that is created again has a
   * new identity.
   */
  Map<String, ObjectName> volumes();
}
