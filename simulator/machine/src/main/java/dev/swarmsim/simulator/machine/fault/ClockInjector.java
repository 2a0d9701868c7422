package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Applies drift and jumps to the clocks of machines. */
public final class ClockInjector {
  private final Infrastructure infrastructure;

  ClockInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /**
   * Sets the drift of clocks.
   *
   * @param ppm parts per million; 0 for none
   */
  public Injection drift(List<String> names, long ppm) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      LocalClock clock = clock(name);
      long before = clock.driftedNanos(ppm);
      injection.watch(offset(name, () -> clock.driftedNanos(ppm) - before));
      clock.drift(ppm);
      rescheduleTimers(name);
      injection.log(
          ppm == 0
              ? "the clock of %s no longer drifts".formatted(name)
              : "the clock of %s runs %d ppm too %s"
                  .formatted(name, Math.abs(ppm), ppm > 0 ? "fast" : "slow"));
    }
    infrastructure.changed();
    return injection;
  }

  /** Sets wall clocks forward, or back if the time is negative. */
  public Injection jump(List<String> names, long byNanos) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      clock(name).jump(byNanos);
      injection.watch(offset(name, () -> byNanos));
      rescheduleTimers(name);
      injection.log(
          "the clock of %s is set %s by %s"
              .formatted(
                  name, byNanos > 0 ? "forward" : "back", Durations.withDays(Math.abs(byNanos))));
    }
    infrastructure.changed();
    return injection;
  }

  /** Advances the clocks of Raft members to their election deadlines. */
  public Injection timeOut(List<String> names) {
    var injection = new Injection(infrastructure);
    int expired = 0;
    for (String name : names) {
      if (infrastructure.node(name).expireElectionTimer()) {
        injection.log("the election timeout of " + name + " expires early");
        expired++;
      } else {
        injection.miss(
            name, name + " has no election timeout: it is not a running follower or candidate");
      }
    }
    if (expired > 0) {
      injection.add(new FaultEffect.TimeoutsExpired(expired));
    }
    return injection;
  }

  /** Removes the drift; the accumulated offset stays. */
  void removeDrift(List<String> names) {
    List<String> drifting = names.stream().filter(name -> clock(name).driftPpm() != 0).toList();
    for (String name : drifting) {
      clock(name).drift(0);
      rescheduleTimers(name);
    }
    if (!drifting.isEmpty()) {
      infrastructure.changed();
    }
  }

  /**
   * Returns the effect of one fault on a clock. A clock that no process reads has none.
   *
   * @param offsetNanos the offset caused by this fault alone
   */
  private Supplier<List<FaultEffect>> offset(String name, LongSupplier offsetNanos) {
    SimMachine machine = infrastructure.machine(name);
    boolean ranAtStart = machine.hasProcess();
    return () -> {
      long offset = offsetNanos.getAsLong();
      return offset != 0 && (ranAtStart || machine.hasProcess())
          ? List.of(new FaultEffect.ClockOffset(name, offset))
          : List.of();
    };
  }

  private LocalClock clock(String name) {
    return infrastructure.network().clock(name);
  }

  private void rescheduleTimers(String name) {
    infrastructure.machine(name).processes().forEach(SimProcess::clockChanged);
  }
}
