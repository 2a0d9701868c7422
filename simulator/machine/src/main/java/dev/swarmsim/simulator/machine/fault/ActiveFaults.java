package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tracks active faults and reports the effects of each when it ends.
 *
 * <p>A fault without an effect is a finding, not a failed check: the software did nothing wrong,
 * but the scenario did not test what its author intended.
 */
public final class ActiveFaults {
  /**
   * An active fault.
   *
   * @param id the name of its step
   * @param what its description
   * @param heals whether a "heal" step ends it
   */
  public record Active(String id, String what, boolean heals, Injection injection) {}

  private final Infrastructure infrastructure;

  /** Each with its initial effects, which are already logged. */
  private final Map<Active, List<FaultEffect>> active = new LinkedHashMap<>();

  private boolean frozen;

  ActiveFaults(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /** Registers a started fault. */
  public void add(Active fault) {
    active.put(fault, fault.injection().effects());
  }

  /** Stops faults from expiring. */
  public void freeze() {
    frozen = true;
  }

  /** Returns whether {@link #freeze} was called. */
  public boolean frozen() {
    return frozen;
  }

  /** Ends a fault, unless it has already ended or faults are frozen. */
  public void end(Active fault) {
    if (!frozen && active.containsKey(fault)) {
      List<FaultEffect> first = active.remove(fault);
      List<FaultEffect> effects = fault.injection().effects();
      fault.injection().end();
      report(fault, first, effects);
    }
  }

  /**
   * Ends the healable fault of one step, or all healable faults.
   *
   * @param links heals the links and returns whether any needed it
   * @return whether anything was healed
   */
  boolean heal(Optional<String> step, BooleanSupplier links) {
    List<Active> healed =
        active.keySet().stream()
            .filter(fault -> fault.heals() && step.map(fault.id()::equals).orElse(true))
            .toList();
    List<List<FaultEffect>> effects =
        healed.stream().map(fault -> fault.injection().effects()).toList();
    List<List<FaultEffect>> first = healed.stream().map(active::remove).toList();
    boolean any = links.getAsBoolean();
    for (int i = 0; i < healed.size(); i++) {
      healed.get(i).injection().end();
      report(healed.get(i), first.get(i), effects.get(i));
    }
    return any || !healed.isEmpty();
  }

  /** Reports the effects of the faults that are still active at the end of the run. */
  public void close() {
    active.forEach((fault, first) -> report(fault, first, fault.injection().effects()));
    active.clear();
  }

  private void report(Active fault, List<FaultEffect> first, List<FaultEffect> effects) {
    if (effects.isEmpty()) {
      infrastructure.addFinding("%s (%s) had no effect".formatted(fault.id(), fault.what()));
    } else if (!effects.equals(first)) {
      infrastructure.log(fault.id() + ": " + FaultEffect.describe(effects));
    }
    infrastructure.faultEnded(fault.id(), effects);
  }
}
