package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.time.LocalClock;
import dev.swarmsim.simulator.world.daemon.Daemon;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Applies drift and jumps to machine clocks. */
public final class ClockFaults {
  private final SimWorld world;

  ClockFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Sets the drift of clocks.
   *
   * @param ppm parts per million; 0 for none
   * @return a description of the effect so far
   */
  public Supplier<String> drift(List<String> names, long ppm) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      LocalClock clock = clock(name);
      long before = clock.driftedNanos(ppm);
      effects.add(effect(name, () -> clock.driftedNanos(ppm) - before));
      clock.drift(ppm);
      rescheduleTimers(name);
      world
          .faults()
          .log(
              ppm == 0
                  ? "the clock of %s no longer drifts".formatted(name)
                  : "the clock of %s runs %d ppm too %s"
                      .formatted(name, Math.abs(ppm), ppm > 0 ? "fast" : "slow"));
    }
    world.changed();
    return () -> DiskFaults.together(effects);
  }

  /**
   * Sets wall clocks forward, or back if the time is negative.
   *
   * @return a description of the effect so far
   */
  public Supplier<String> jump(List<String> names, long byNanos) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      clock(name).jump(byNanos);
      effects.add(effect(name, () -> byNanos));
      rescheduleTimers(name);
      world
          .faults()
          .log(
              "the clock of %s is set %s by %s"
                  .formatted(
                      name, byNanos > 0 ? "forward" : "back", Durations.format(Math.abs(byNanos))));
    }
    world.changed();
    return () -> DiskFaults.together(effects);
  }

  /**
   * Advances the Raft clocks of managers to their election deadlines.
   *
   * @return a description of the effect; empty for none
   */
  public String timeOut(List<String> names) {
    int expired = 0;
    for (String name : names) {
      if (world.engine(name).isPresent()
          && world.member(name).filter(raft -> raft.role() != Effect.Role.LEADER).isPresent()) {
        world.faults().log("the election timeout of " + name + " expires early");
        world.daemon(name).flatMap(Daemon::manager).orElseThrow().expireTimer();
        expired++;
      } else {
        world
            .faults()
            .miss(name + " has no election timeout: it is not a running follower or candidate");
      }
    }
    return expired == 0 ? "" : EffectText.count(expired, "election timeout") + " expired";
  }

  /** Removes the drift; the accumulated offset stays. */
  void removeDrift(List<String> names) {
    List<String> drifting = names.stream().filter(name -> clock(name).driftPpm() != 0).toList();
    for (String name : drifting) {
      clock(name).drift(0);
      rescheduleTimers(name);
    }
    if (!drifting.isEmpty()) {
      world.changed();
    }
  }

  /**
   * Describes one fault's effect on a clock.
   *
   * @param wrongNanos the offset caused by this fault alone; negative for behind
   */
  private Supplier<String> effect(String name, LongSupplier wrongNanos) {
    boolean ranAtStart = world.daemon(name).isPresent();
    return () -> {
      long wrong = wrongNanos.getAsLong();
      boolean seen = ranAtStart || world.daemon(name).isPresent();
      return wrong == 0 || !seen
          ? ""
          : "the clock of %s went %s %s"
              .formatted(name, Durations.format(Math.abs(wrong)), wrong > 0 ? "ahead" : "behind");
    };
  }

  private LocalClock clock(String name) {
    return world.network().clock(name);
  }

  private void rescheduleTimers(String name) {
    world.daemon(name).ifPresent(daemon -> daemon.process().clockChanged());
  }
}
