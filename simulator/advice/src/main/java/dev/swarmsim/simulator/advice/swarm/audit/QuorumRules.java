package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the single failures that cost the quorum, and what prevents its repair. */
final class QuorumRules {
  private static final int MIN_MANAGERS = 3;

  private QuorumRules() {}

  static Optional<Weakness> quorum(AuditedSwarm swarm) {
    SwarmState state = swarm.state();
    List<Node> live = state.managers().stream().filter(state::isUp).toList();
    String managers =
        live.size() == state.managers().size()
            ? "The swarm has " + Prose.count(live.size(), "manager")
            : "Only %s of %s managers %s up"
                .formatted(live.size(), state.managers().size(), live.size() == 1 ? "is" : "are");
    if (!state.hasQuorum()) {
      return Optional.of(
          new Weakness(
              SwarmRule.QUORUM,
              Severity.CRITICAL,
              AuditedSwarm.SUBJECT,
              managers
                  + ", and there is no leader. Nothing else can be checked until there is one.",
              new Weakness.Visible("node", "ls"),
              List::of,
              "The command recover tries the ways back to a quorum."));
    }
    if (state.spareManagers() > 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Weakness(
            SwarmRule.QUORUM,
            Severity.HIGH,
            AuditedSwarm.SUBJECT,
            managers + ", so the quorum does not survive the failure of one.",
            trial(swarm.lossOf(live.getLast())),
            () -> remedies(swarm),
            live.size() < state.managers().size()
                ? "Start the managers that are down."
                : "Run three managers, on three machines."));
  }

  /** A sole manager is its own quorum, and never needs to be forced. */
  static Optional<Weakness> autolock(AuditedSwarm swarm) {
    SwarmState state = swarm.state();
    if (state.managers().size() == 1
        || !state.store().cluster().orElseThrow().getSpec().getAutoLockManagers()) {
      return Optional.empty();
    }
    return Optional.of(
        new Weakness(
            SwarmRule.AUTOLOCK,
            Severity.MEDIUM,
            AuditedSwarm.SUBJECT,
            "Autolock is on, so Docker's usual repair of a lost quorum fails, and takes the"
                + " surviving manager out of service.",
            new Weakness.Visible("info"),
            List::of,
            "Keep the unlock key outside the swarm, and read the repairs in"
                + " docs/guides/recover.md. Or turn it off with docker swarm update"
                + " --autolock=false, which leaves the managers' keys unencrypted on their"
                + " disks."));
  }

  static Stream<Weakness> zones(AuditedSwarm swarm) {
    SwarmState state = swarm.state();
    return swarm.zones().stream()
        .filter(
            zone -> state.spareManagers() > 0 && managersIn(state, zone) > state.spareManagers())
        .map(zone -> ofZone(swarm, zone));
  }

  private static Weakness ofZone(AuditedSwarm swarm, Loss<Node> zone) {
    SwarmState state = swarm.state();
    // With two zones, one of them always has the quorum.
    long zones = swarm.zones().stream().filter(other -> other.unit().equals(zone.unit())).count();
    Severity severity = zones >= MIN_MANAGERS ? Severity.HIGH : Severity.MEDIUM;
    String text =
        "%s has %s of the %s managers, so the quorum does not survive its failure."
            .formatted(zone.name(), managersIn(state, zone), state.managers().size());
    return new Weakness(SwarmRule.QUORUM_ZONE, severity, zone.name(), text, trial(zone))
        .curedBy(() -> remedies(swarm))
        .advising("Spread the managers over at least three values of " + zone.unit() + ".");
  }

  private static long managersIn(SwarmState state, Loss<Node> zone) {
    return state.managers().stream().filter(zone.nodes()::contains).count();
  }

  private static Weakness.Trial trial(Loss<Node> loss) {
    String harm = "there is no leader, so no task is replaced and nothing can be changed";
    return Event.loss(loss, Node::getId).shows(run -> run.noQuorum(harm));
  }

  /** Chooses an odd number of managers in as many zones as possible, and keeps those that fit. */
  private static List<Remedy> remedies(AuditedSwarm swarm) {
    SwarmState state = swarm.state();
    var candidates = new ArrayList<>(swarm.liveNodes());
    int count = Math.max(MIN_MANAGERS, state.managers().size() | 1);
    if (candidates.size() < count) {
      count = MIN_MANAGERS;
    }
    var chosen = new ArrayList<Node>();
    while (chosen.size() < count && !candidates.isEmpty()) {
      Node best =
          Collections.min(
              candidates,
              Comparator.comparingLong((Node node) -> neighbours(swarm, node, chosen))
                  .thenComparing(node -> !state.leads(node))
                  .thenComparing(node -> !state.managers().contains(node))
                  .thenComparingInt(node -> state.usage(node).activeTasks()));
      candidates.remove(best);
      chosen.add(best);
    }
    List<Node> promoted = chosen.stream().filter(node -> !state.managers().contains(node)).toList();
    List<Node> demoted = state.managers().stream().filter(node -> !chosen.contains(node)).toList();
    var commands = new ArrayList<List<String>>();
    // A manager that is down leaves first, since each promotion raises the quorum.
    demoted.stream()
        .filter(node -> !state.isUp(node))
        .forEach(node -> commands.add(List.of("node", "demote", state.reference(node))));
    promoted.forEach(node -> commands.add(List.of("node", "promote", state.reference(node))));
    demoted.stream()
        .filter(state::isUp)
        .forEach(node -> commands.add(List.of("node", "demote", state.reference(node))));
    return chosen.size() < MIN_MANAGERS || promoted.isEmpty()
        ? List.of()
        : List.of(
            new Remedy(
                commands,
                "A new manager needs a fixed address and port 2377. Type the commands on %s, and wait after each until docker node ls shows its effect. %s"
                    .formatted(state.leader().orElseThrow(), DockerFlaws.FIRST_ADDRESS),
                ""));
  }

  /** Counts the chosen nodes that share a zone with a node. */
  private static long neighbours(AuditedSwarm swarm, Node node, List<Node> chosen) {
    return swarm.zones().stream()
        .filter(zone -> zone.nodes().contains(node))
        .flatMap(zone -> chosen.stream().filter(zone.nodes()::contains))
        .count();
  }
}
