package dev.swarmsim.simulator.engine;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An event of {@code docker events}.
 *
 * @param timeNanos the virtual time
 * @param scope {@code swarm} for changes that managers see in the store, {@code local} for this
 *     node
 * @param type node, service, network, secret, config or container
 * @param action create, update or remove; for containers create, start, kill, die, stop or destroy
 * @param id the id of the object
 */
public record EngineEvent(
    long timeNanos,
    String scope,
    String type,
    String action,
    String id,
    SortedMap<String, String> attributes) {
  public EngineEvent {
    attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
  }
}
