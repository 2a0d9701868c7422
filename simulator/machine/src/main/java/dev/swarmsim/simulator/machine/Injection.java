package dev.swarmsim.simulator.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The result of injecting one fault: its effects so far, the targets that it missed, and the action
 * that ends it. The injector fills it, and each step of that is logged.
 */
public final class Injection {
  /**
   * A target on which a fault could do nothing, such as a machine that is already off.
   *
   * @param reason a sentence for users
   */
  public record Miss(String target, String reason) {}

  private final Infrastructure infrastructure;
  private final List<Supplier<List<FaultEffect>>> effects = new ArrayList<>();
  private final List<Miss> misses = new ArrayList<>();
  private final List<Runnable> ends = new ArrayList<>();
  private boolean applied;

  public Injection(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /** Returns the effects until now; empty if the fault has had none. */
  public List<FaultEffect> effects() {
    return effects.stream().flatMap(source -> source.get().stream()).toList();
  }

  public List<Miss> misses() {
    return List.copyOf(misses);
  }

  /** Returns whether the fault missed all its targets. */
  public boolean missed() {
    return !applied && !misses.isEmpty();
  }

  /** Undoes the fault, as far as that is possible. */
  public void end() {
    ends.forEach(Runnable::run);
  }

  // ---- For injectors

  /** Logs what the fault does to a target. */
  public void log(String text) {
    applied = true;
    infrastructure.log(text);
  }

  /** Records and logs that the fault can do nothing to a target. */
  public void miss(String target, String reason) {
    misses.add(new Miss(target, reason));
    infrastructure.log(reason, true);
  }

  /** Adds an effect that has occurred. */
  public void add(FaultEffect effect) {
    watch(() -> List.of(effect));
  }

  /** Adds effects that may still occur or grow. */
  public void watch(Supplier<List<FaultEffect>> source) {
    effects.add(source);
  }

  /** Adds an effect that occurs when a counter changes; it receives the change since this call. */
  public void count(LongSupplier counter, LongFunction<FaultEffect> effect) {
    long before = counter.getAsLong();
    watch(() -> {
      long change = counter.getAsLong() - before;
      return change == 0 ? List.of() : List.of(effect.apply(change));
    });
  }

  /** Returns an empty injection, for a later change whose effects do not count as this one's. */
  public Injection next() {
    return new Injection(infrastructure);
  }

  /** Adds an action that {@link #end} runs. */
  public void onEnd(Runnable action) {
    ends.add(action);
  }
}
