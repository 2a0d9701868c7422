package dev.swarmsim.simulator.report.compare;

import java.util.Optional;

/**
 * The phase that one part of the cluster is in.
 *
 * @param subject {@code control-plane}, or a kind and a name, such as {@code node/w1}
 * @param next what follows unless something else happens first
 */
public record PartPhase(String subject, KubernetesPhase phase, String text, Optional<Next> next) {
  /** An expected change, such as {@code new pods}, and its virtual time. */
  public record Next(String text, long atNanos) {}
}
