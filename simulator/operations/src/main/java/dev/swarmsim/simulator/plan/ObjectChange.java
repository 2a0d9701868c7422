package dev.swarmsim.simulator.plan;

import java.util.List;
import java.util.Optional;

/**
 * The effect of a command on one object.
 *
 * @param kind "service", "network", "secret", "config", "node" or "cluster"
 * @param name the object's name
 * @param operation what happens to it
 * @param settings the settings that differ; for a new service, its image
 * @param rollout for a service, what happens to its tasks
 */
public record ObjectChange(
    String kind,
    String name,
    Operation operation,
    List<Setting> settings,
    Optional<Rollout> rollout) {
  /** What happens to an object. */
  public enum Operation {
    ADD,
    CHANGE,
    REMOVE,
    /** The service stays as it is, but its tasks stop or start. */
    RESCHEDULE
  }

  /** A setting with its old and new value for display; empty where it is not set. */
  public record Setting(String name, Optional<String> before, Optional<String> after) {}
}
