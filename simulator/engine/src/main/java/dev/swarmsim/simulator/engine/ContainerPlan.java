package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.Task;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Request to create a standalone container ({@code docker create}).
 *
 * @param name without a leading slash; empty to generate one
 * @param task image, command, limits and host ports, expressed as a task without a service; a
 *     published port of 0 is assigned dynamically
 * @param networks the client's endpoint settings by network name or id; {@code default} means
 *     bridge
 * @param autoRemove whether to remove the container when it exits
 * @param config the client's {@code Config}, kept for inspect
 * @param host the client's {@code HostConfig}, kept for inspect
 */
public record ContainerPlan(
    String name,
    Task task,
    Map<String, Object> networks,
    Restart restart,
    boolean autoRemove,
    Map<String, Object> config,
    Map<String, Object> host) {
  public ContainerPlan {
    networks = Collections.unmodifiableMap(new LinkedHashMap<>(networks));
    config = FrozenFields.of(config);
    host = FrozenFields.of(host);
  }

  /**
   * Restart policy of a standalone container.
   *
   * @param when the condition
   * @param most the maximum number of restarts after failures; 0 for no limit
   */
  public record Restart(When when, int most) {
    /** Never restarts. */
    public static final Restart NO = new Restart(When.NO, 0);

    /** Docker's four policies. */
    public enum When {
      NO,
      ON_FAILURE,
      ALWAYS,
      UNLESS_STOPPED
    }

    /**
     * Returns whether to restart a container that exited on its own.
     *
     * @param restarts the number of restarts so far
     */
    public boolean again(int exitCode, int restarts) {
      return switch (when) {
        case NO -> false;
        case ON_FAILURE -> exitCode != 0 && (most == 0 || restarts < most);
        case ALWAYS, UNLESS_STOPPED -> true;
      };
    }
  }

  /** Returns a copy with another name. */
  public ContainerPlan named(String other) {
    return new ContainerPlan(other, task, networks, restart, autoRemove, config, host);
  }

  /** Returns a copy with another task. */
  public ContainerPlan with(Task other) {
    return new ContainerPlan(name, other, networks, restart, autoRemove, config, host);
  }

  /** Returns a copy with other endpoint settings. */
  public ContainerPlan withNetworks(Map<String, Object> endpoints) {
    return new ContainerPlan(name, task, endpoints, restart, autoRemove, config, host);
  }

  /** Returns a copy with another value for one field of {@code HostConfig}. */
  public ContainerPlan withHost(String field, Object value) {
    return with(restart, FrozenFields.of(host).with(field, value));
  }

  /** Returns a copy with another restart policy and {@code HostConfig}. */
  public ContainerPlan with(Restart otherRestart, Map<String, Object> otherHost) {
    return new ContainerPlan(name, task, networks, otherRestart, autoRemove, config, otherHost);
  }
}
