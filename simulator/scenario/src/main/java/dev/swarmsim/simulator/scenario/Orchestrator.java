package dev.swarmsim.simulator.scenario;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the two built-in orchestrators. {@link OrchestratorProfile} says more about it.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public enum Orchestrator {
  SWARM,
  KUBERNETES;

  /** Returns the orchestrator that a person means by a word, such as {@code k8s}. */
  public static Optional<Orchestrator> named(String word) {
    return Stream.of(values()).filter(one -> one.toProfile().isCalled(word)).findFirst();
  }

  /** Returns its profile. */
  public OrchestratorProfile toProfile() {
    return switch (this) {
      case SWARM -> OrchestratorProfile.SWARM;
      case KUBERNETES -> OrchestratorProfile.KUBERNETES;
    };
  }

  /** Returns its name in a sentence. */
  public String title() {
    return toProfile().title();
  }

  /** Returns the name of its command, such as {@code kubectl}. */
  public String client() {
    return toProfile().client();
  }

  /** Returns what it calls the manager m1 or cp1. Other names stay as they are. */
  public String nodeName(String name) {
    return toProfile().nodeName(name);
  }

  /** Returns its name in scenario syntax. */
  @Override
  public String toString() {
    return toProfile().name();
  }
}
