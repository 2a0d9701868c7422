package dev.swarmsim.simulator.swarm.audit;

import dev.swarmsim.simulator.audit.AuditRule;
import dev.swarmsim.simulator.audit.RuleScope;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.text.Prose;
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
      case CERTIFICATE, NODE_DOWN, NO_HEALTH_CHECK -> RuleScope.NONE;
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
    return !EnumSet.of(CERTIFICATE, QUORUM, QUORUM_ZONE, NODE_DOWN).contains(this);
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
