package dev.swarmsim.simulator.world;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tracks active faults and reports the effect of each when it ends.
 *
 * <p>A fault without an effect is a finding, not a failed check: the swarm did nothing wrong, but
 * the scenario did not test what its author intended.
 */
public final class OngoingFaults {
  private final SimWorld world;

  /** Active faults, each with its initial effect, which is already logged. */
  private final Map<Ongoing, String> ongoing = new LinkedHashMap<>();

  private boolean frozen;
  private final List<String> findings = new ArrayList<>();

  OngoingFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * An active fault.
   *
   * @param id the name of its step
   * @param what its description
   * @param heals whether a "heal" step ends it
   * @param effect describes its effect so far; empty for none
   * @param ends ends the fault
   */
  public record Ongoing(
      String id, String what, boolean heals, Supplier<String> effect, Runnable ends) {}

  /** Registers a started fault. */
  public Ongoing begin(Ongoing fault) {
    ongoing.put(fault, fault.effect().get());
    return fault;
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
  public void end(Ongoing fault) {
    if (!frozen && ongoing.containsKey(fault)) {
      String first = ongoing.remove(fault);
      String effect = fault.effect().get();
      fault.ends().run();
      report(fault, first, effect);
    }
  }

  /**
   * Ends the healable fault of one step, or all healable faults.
   *
   * @param links heals the links and returns whether any needed it
   * @return whether anything was healed
   */
  boolean heal(Optional<String> step, BooleanSupplier links) {
    List<Ongoing> healed =
        ongoing.keySet().stream()
            .filter(fault -> fault.heals() && step.map(fault.id()::equals).orElse(true))
            .toList();
    List<String> effects = healed.stream().map(fault -> fault.effect().get()).toList();
    List<String> first = healed.stream().map(ongoing::remove).toList();
    boolean any = links.getAsBoolean();
    for (int i = 0; i < healed.size(); i++) {
      healed.get(i).ends().run();
      report(healed.get(i), first.get(i), effects.get(i));
    }
    return any || !healed.isEmpty();
  }

  /** Reports the effects of the faults that are still active at the end of the run. */
  public void close() {
    ongoing.forEach((fault, first) -> report(fault, first, fault.effect().get()));
    ongoing.clear();
  }

  /** Returns the warnings that do not fail the run, such as faults without an effect. */
  public List<String> findings() {
    return List.copyOf(findings);
  }

  /** Records and logs a finding. */
  public void find(String finding) {
    findings.add(finding);
    world.faults().log(finding);
  }

  private void report(Ongoing fault, String first, String effect) {
    if (effect.isEmpty()) {
      String finding = "%s (%s) had no effect".formatted(fault.id(), fault.what());
      find(finding);
    } else if (!effect.equals(first)) {
      world.faults().log("%s: %s".formatted(fault.id(), effect));
    }
    world.events().observer().faultEnded(world.nowNanos(), fault.id(), effect);
  }
}
