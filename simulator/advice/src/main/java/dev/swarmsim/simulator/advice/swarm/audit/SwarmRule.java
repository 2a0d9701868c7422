package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.RuleScope;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of weaknesses, in report order. A new kind is one method and one case. */
public enum SwarmRule implements AuditRule {
  NOT_RUNNING,
  CERTIFICATE,
  QUORUM,
  QUORUM_ZONE,
  AUTOLOCK,
  DATA_LEFT_BEHIND,
  SINGLE_PLACE,
  NO_ROOM,
  NO_REPLACEMENT,
  ADDRESSES,
  UPDATE_STUCK,
  UPDATE_UNFINISHED,
  UPDATE_GAP,
  NOT_SPREAD,
  SINGLE_REPLICA,
  NODE_DOWN,
  NO_HEALTH_CHECK;

  @Override
  public String id() {
    return Prose.word(this);
  }

  @Override
  public String description() {
    return switch (this) {
      case NOT_RUNNING -> "Tasks stay pending or keep failing.";
      case CERTIFICATE ->
          "A certificate may end too soon. The root certificate expires within a year, or that of a"
              + " node that is down within a week. Or node certificates are issued for less than a"
              + " week.";
      case QUORUM -> "The loss of a single manager would cost the quorum, or there is no leader.";
      case QUORUM_ZONE -> "One zone has so many of the managers that its loss costs the quorum.";
      case AUTOLOCK -> "Autolock is on, so a lost quorum cannot be repaired by a forced cluster.";
      case DATA_LEFT_BEHIND -> "A service with a local volume can move to another node.";
      case SINGLE_PLACE -> "A service can run on only one node, or in one zone.";
      case NO_ROOM -> "Reservations do not fit after a failure.";
      case NO_REPLACEMENT -> "A restart policy keeps a lost task from being replaced.";
      case ADDRESSES ->
          "A network is running out of addresses. Less than 10 % are free, or too few to replace"
              + " the tasks that one failure takes.";
      case UPDATE_STUCK ->
          "An update with the order start-first needs an extra task, and no node has room for it.";
      case UPDATE_UNFINISHED -> "An update is paused or stuck now.";
      case UPDATE_GAP -> "An update stops all tasks together.";
      case NOT_SPREAD -> "All tasks run on one node or in one zone.";
      case SINGLE_REPLICA -> "A server has one replica.";
      case NODE_DOWN -> "A node is down.";
      case NO_HEALTH_CHECK -> "A service has no health check.";
    };
  }

  @Override
  public RuleScope scope() {
    return switch (this) {
      case NOT_RUNNING, UPDATE_UNFINISHED -> RuleScope.SUBJECT;
      case QUORUM, QUORUM_ZONE -> RuleScope.QUORUM;
      case DATA_LEFT_BEHIND -> RuleScope.DATA;
      case SINGLE_PLACE, NO_REPLACEMENT -> RuleScope.PLACE;
      case NO_ROOM -> RuleScope.ROOM;
      case ADDRESSES -> RuleScope.ADDRESSES;
      case UPDATE_STUCK -> RuleScope.UPDATE;
      case UPDATE_GAP, NOT_SPREAD, SINGLE_REPLICA -> RuleScope.GAP;
      case CERTIFICATE, AUTOLOCK, NODE_DOWN, NO_HEALTH_CHECK -> RuleScope.NONE;
    };
  }

  @Override
  public Optional<String> summary(List<String> subjects) {
    return this == NO_HEALTH_CHECK
        ? Optional.of(
            "%s have no health check, unless their images have one: %s."
                .formatted(Prose.count(subjects.size(), "service"), Prose.list(subjects)))
        : Optional.empty();
  }

  private Stream<Weakness> find(AuditedSwarm swarm) {
    return switch (this) {
      case NOT_RUNNING -> swarm.each(TaskHealthRules::notRunning);
      case CERTIFICATE -> NodeHealthRules.certificates(swarm);
      case QUORUM -> QuorumRules.quorum(swarm).stream();
      case QUORUM_ZONE -> QuorumRules.zones(swarm);
      case AUTOLOCK -> QuorumRules.autolock(swarm).stream();
      case DATA_LEFT_BEHIND -> swarm.each(PlacementRules::dataLeftBehind);
      case SINGLE_PLACE -> swarm.each(PlacementRules::singlePlace);
      case NO_ROOM -> swarm.each(PlacementRules::noRoom);
      case NO_REPLACEMENT -> swarm.each(TaskHealthRules::noReplacement);
      case ADDRESSES -> AddressRule.find(swarm);
      case UPDATE_STUCK -> swarm.each(UpdateRules::stuck);
      case UPDATE_UNFINISHED -> swarm.each(UpdateRules::unfinished);
      case UPDATE_GAP -> swarm.each(UpdateRules::gap);
      case NOT_SPREAD -> swarm.each(PlacementRules::notSpread);
      case SINGLE_REPLICA -> swarm.each(PlacementRules::singleReplica);
      case NODE_DOWN -> NodeHealthRules.down(swarm);
      case NO_HEALTH_CHECK -> swarm.each(TaskHealthRules::noHealthCheck);
    };
  }

  private boolean readsServices() {
    return !EnumSet.of(CERTIFICATE, QUORUM, QUORUM_ZONE, AUTOLOCK, NODE_DOWN).contains(this);
  }

  /** Returns the suspects of all rules, the worst first. Without a quorum, only that is judged. */
  static List<Weakness> suspects(AuditedSwarm swarm) {
    return Arrays.stream(values())
        .filter(rule -> rule == QUORUM || swarm.state().hasQuorum())
        .filter(rule -> !rule.readsServices() || swarm.knowsServices())
        .flatMap(rule -> rule.find(swarm))
        .sorted(Comparator.comparing(Weakness::severity))
        .toList();
  }
}
