package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds nodes that are down, and certificates near their end. */
final class NodeHealthRules {
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration QUARTER = Duration.ofDays(90);

  /** A node renews its certificate after 80% of its validity at the latest. */
  private static final int VALIDITY_PER_RESERVE = 5;

  private NodeHealthRules() {}

  static Stream<Weakness> down(AuditedSwarm swarm) {
    return downNodes(swarm)
        .filter(node -> !mayExpire(swarm, node))
        .map(node -> down(swarm, node, SwarmRule.NODE_DOWN, Severity.LOW, ""));
  }

  static Stream<Weakness> certificates(AuditedSwarm swarm) {
    Stream<Weakness> ofNodes =
        downNodes(swarm)
            .filter(node -> mayExpire(swarm, node))
            .map(node ->
                down(swarm, node, SwarmRule.CERTIFICATE, Severity.MEDIUM, expiry(swarm, node)));
    return Stream.concat(
        Stream.of(swarm.rootValidity().map(NodeHealthRules::root), shortValidity(swarm))
            .flatMap(Optional::stream),
        ofNodes);
  }

  private static Stream<Node> downNodes(AuditedSwarm swarm) {
    return swarm.state().nodes().stream().filter(node -> !swarm.state().isUp(node));
  }

  private static Weakness down(
      AuditedSwarm swarm, Node node, SwarmRule rule, Severity severity, String more) {
    SwarmState state = swarm.state();
    Duration time = downTime(swarm, node);
    Remedy remove = Remedy.of("node", "rm", state.reference(node));
    Remedy remedy =
        SwarmState.isManager(node)
            ? Remedy.of("node", "demote", state.reference(node)).then(remove)
            : remove;
    return new Weakness(
        rule,
        severity,
        state.name(node),
        state.name(node)
            + (time.toHours() == 0
                ? " is down."
                : " has been down for at least " + words(time) + ".")
            + more,
        new Weakness.Visible("node", "ls"),
        () -> List.of(remedy.provided("This is for a node that will not return.")),
        "Otherwise start the node.");
  }

  /** Marking a node as down is an update, so it has been down since its last one or longer. */
  private static Duration downTime(AuditedSwarm swarm, Node node) {
    return Duration.ofNanos(Math.max(0, swarm.nowNanos() - node.getMeta().getUpdatedAt()));
  }

  private static Duration validity(AuditedSwarm swarm) {
    ClusterSpec spec = swarm.state().store().cluster().orElseThrow().getSpec();
    return Duration.ofNanos(
        spec.hasNodeCertificateExpiry()
            ? spec.getNodeCertificateExpiry()
            : Defaults.NODE_CERTIFICATE_EXPIRY_NANOS);
  }

  private static Duration reserve(AuditedSwarm swarm) {
    return validity(swarm).dividedBy(VALIDITY_PER_RESERVE);
  }

  private static boolean mayExpire(AuditedSwarm swarm, Node node) {
    return reserve(swarm).minus(downTime(swarm, node)).compareTo(WEEK) < 0;
  }

  private static String expiry(AuditedSwarm swarm, Node node) {
    Duration earliest = reserve(swarm).minus(downTime(swarm, node));
    Duration latest = validity(swarm).minus(downTime(swarm, node));
    if (latest.isNegative()) {
      return " The node's certificate has expired, so the node must leave the swarm and join"
          + " again.";
    }
    return " The node cannot renew its certificate, which %s. The node must then leave the swarm and join again."
        .formatted(
            earliest.isNegative()
                ? "may have expired, and will within " + words(latest)
                : "expires in " + words(earliest) + " to " + words(latest));
  }

  private static Weakness root(Duration left) {
    Severity later = left.compareTo(QUARTER) < 0 ? Severity.HIGH : Severity.LOW;
    Severity severity = left.compareTo(MONTH) < 0 ? Severity.CRITICAL : later;
    String end = left.isNegative() ? "has expired" : "expires " + words(left) + " after the import";
    String text =
        "The root certificate " + end + ". Without a valid one, no node can connect to another.";
    Remedy rotate =
        Remedy.of("swarm", "ca", "--rotate")
            .provided("This creates a self-signed root and new join tokens.");
    var proof = new Weakness.Visible("swarm", "ca");
    return new Weakness(SwarmRule.CERTIFICATE, severity, "root-ca", text, proof)
        .curedBy(() -> left.isNegative() ? List.of() : List.of(rotate))
        .advising(
            "To keep your own authority, rotate with --ca-cert and --ca-key. A rotation ends only"
                + " when all nodes are up.");
  }

  private static Optional<Weakness> shortValidity(AuditedSwarm swarm) {
    Duration validity = validity(swarm);
    if (validity.compareTo(WEEK) >= 0) {
      return Optional.empty();
    }
    Node node =
        Collections.min(
            swarm.liveNodes(),
            Comparator.comparing(SwarmState::isManager).thenComparing(swarm.state()::leads));
    String name = swarm.state().name(node);
    Duration outage = validity.multipliedBy(2);
    Event event = Event.of(Event.Kind.OUTAGE, name, List.of()).withAmount(outage.toNanos());
    String clause = name + " is off for " + words(outage);
    var trial = new Weakness.Trial(event, clause, run -> lockedOut((SwarmState) run.after(), name));
    return Optional.of(
        new Weakness(
            SwarmRule.CERTIFICATE,
            Severity.MEDIUM,
            AuditedSwarm.SUBJECT,
            "Node certificates are valid for %s, so an outage of %s can outlast one."
                .formatted(words(validity), words(reserve(swarm))),
            trial,
            () ->
                List.of(
                    Remedy.of("swarm", "update", "--cert-expiry", "2160h")
                        .provided("Each node gets the new validity at its next renewal.")),
            ""));
  }

  private static Optional<String> lockedOut(SwarmState after, String node) {
    return after.hasQuorum() && after.node(node).getStatus().getState() == NodeStatus.State.READY
        ? Optional.empty()
        : Optional.of("its certificate has expired, and the node cannot return");
  }

  /** Rounds down to days, hours, minutes or seconds. */
  private static String words(Duration time) {
    if (time.toDays() >= 2) {
      return Prose.count(time.toDays(), "day");
    }
    if (time.toHours() >= 1) {
      return Prose.count(time.toHours(), "hour");
    }
    return time.toMinutes() >= 1
        ? Prose.count(time.toMinutes(), "minute")
        : Prose.count(time.toSeconds(), "second");
  }
}
