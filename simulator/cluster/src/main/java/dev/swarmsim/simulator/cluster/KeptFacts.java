package dev.swarmsim.simulator.cluster;

import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Value;
import dev.swarmsim.simulator.time.ChangeCounter;
import dev.swarmsim.simulator.time.WorldPart;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Base for the facts of an orchestrator that reports its {@link ChangeCounter}. A condition then
 * reads kept values, and the subclass computes a fact only after a change.
 */
public abstract class KeptFacts implements Facts {

  private static final long MAX_BYTES = 4 << 20;

  /** The size of an entry, without the names in its fact. */
  private static final int ENTRY_BYTES = 300;

  private final ChangeCounter changes;
  private final Map<Fact, Supplier<Value>> values = new HashMap<>();
  private long bytes;

  protected KeptFacts(ChangeCounter changes) {
    this.changes = changes;
  }

  /** Returns what a fact reads, on any orchestrator. */
  private static Set<WorldPart> partsOf(Fact fact) {
    // A swarm's objects and members are those of its most up-to-date manager that runs.
    Set<WorldPart> stored = EnumSet.of(WorldPart.MACHINES, WorldPart.OBJECTS);
    return switch (fact) {
      case Fact.Plain plain ->
          plain == Fact.Plain.MANAGERS ? stored : EnumSet.of(WorldPart.MACHINES);
      case Fact.Up up -> EnumSet.of(WorldPart.MACHINES);
      case Fact.Replicas replicas -> stored;
      case Fact.Pending pending -> stored;
      case Fact.New unserved -> stored;
      case Fact.State state -> stored;
      case Fact.Role role -> stored;
      case Fact.Running running -> EnumSet.allOf(WorldPart.class);
      case Fact.Answers answers -> EnumSet.allOf(WorldPart.class);
    };
  }

  @Override
  public final Value value(Fact fact) {
    if (fact == Fact.Plain.TIME) {
      changes.expireAt(timeNanos() + 1);
      return fact.read(this);
    }
    Supplier<Value> value = values.get(fact);
    return (value == null ? keep(fact) : value).get();
  }

  private Supplier<Value> keep(Fact fact) {
    if (bytes > MAX_BYTES) {
      values.clear();
      bytes = 0;
    }
    Supplier<Value> value = changes.keep(partsOf(fact), () -> fact.read(this));
    values.put(fact, value);
    bytes += ENTRY_BYTES + 2L * fact.toString().length();
    return value;
  }

  @Override
  public final BooleanSupplier watch(Condition condition) {
    var read = new LinkedHashSet<Fact>();
    condition.expression().addFacts(read);
    Set<WorldPart> parts = EnumSet.noneOf(WorldPart.class);
    read.forEach(fact -> parts.addAll(partsOf(fact)));
    return changes.keep(parts, () -> condition.holds(this))::get;
  }
}
