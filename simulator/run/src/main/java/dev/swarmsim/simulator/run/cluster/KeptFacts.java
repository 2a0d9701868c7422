package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Sample;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * Caches the facts of an orchestrator that reports its changes to a {@link ChangeCounter}.
 * Conditions read the cached values, so the subclass computes a fact only after a change.
 */
public abstract class KeptFacts implements Facts {

  /**
   * The number of ports for which a subclass caches the parts of the fact {@code answers}. A port
   * takes about 1 KiB for each node.
   */
  protected static final int MAX_KEPT_PORTS = 32;

  private static final long MAX_BYTES = 4 << 20;

  /** The size of an entry, without the names in its fact. */
  private static final int ENTRY_BYTES = 300;

  private final ChangeCounter changes;
  private final Map<Fact, Supplier<Optional<Value>>> values = new HashMap<>();
  private long bytes;

  protected KeptFacts(ChangeCounter changes) {
    this.changes = changes;
  }

  /** Returns the parts of the world on which a fact depends, with any orchestrator. */
  private static Set<WorldPart> partsOf(Fact fact) {
    // A swarm's objects and members are lost with the disks of its managers.
    Set<WorldPart> stored = EnumSet.of(WorldPart.MACHINES, WorldPart.OBJECTS);
    return switch (fact) {
      case Fact.Plain plain ->
          plain == Fact.Plain.MANAGERS || plain == Fact.Plain.WORKERS || plain == Fact.Plain.TERM
              ? stored
              : EnumSet.of(WorldPart.MACHINES);
      case Fact.Up up -> EnumSet.of(WorldPart.MACHINES);
      case Fact.Replicas replicas -> stored;
      case Fact.Pending pending -> stored;
      case Fact.New unserved -> stored;
      case Fact.State state -> stored;
      case Fact.Role role -> stored;
      case Fact.Running running -> EnumSet.allOf(WorldPart.class);
      case Fact.Ready ready -> EnumSet.allOf(WorldPart.class);
      case Fact.Updated updated -> EnumSet.allOf(WorldPart.class);
      case Fact.Answers answers -> EnumSet.allOf(WorldPart.class);
    };
  }

  @Override
  public final Optional<Value> known(Fact fact) {
    if (fact == Fact.Plain.TIME) {

      return Facts.super.known(fact);
    }
    Supplier<Optional<Value>> value = values.get(fact);
    return (value == null ? keep(fact) : value).get();
  }

  private Supplier<Optional<Value>> keep(Fact fact) {
    if (bytes > MAX_BYTES) {
      values.clear();
      bytes = 0;
    }
    Supplier<Optional<Value>> value = changes.keep(partsOf(fact), () -> Facts.super.known(fact));
    values.put(fact, value);
    bytes += ENTRY_BYTES + 2L * fact.toString().length();
    return value;
  }

  @Override
  public final Supplier<Sample> watch(Condition condition) {
    Set<WorldPart> parts = EnumSet.noneOf(WorldPart.class);
    condition.facts().forEach(fact -> parts.addAll(partsOf(fact)));
    SortedSet<Long> turns = condition.turningNanos();
    return changes.keep(
        parts,
        () -> {
          turns.tailSet(timeNanos() + 1).forEach(changes::expireAt);
          return condition.sample(this);
        });
  }
}
