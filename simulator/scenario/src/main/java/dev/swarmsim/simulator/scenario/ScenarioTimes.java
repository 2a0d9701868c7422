package dev.swarmsim.simulator.scenario;

import java.util.stream.LongStream;

/** The times that follow from a scenario's steps and expectations. */
final class ScenarioTimes {
  private ScenarioTimes() {}

  static long lastMentionedNanos(ScenarioSpec scenario) {
    LongStream.Builder times = LongStream.builder().add(scenario.expect().lastNanos());
    scenario.steps().forEach(step -> times.add(step.endNanos()));
    scenario.workload().forEach(clients -> times.add(clients.toNanos()));
    scenario.swarm().ifPresent(random -> times.add(random.toNanos()));
    scenario.liveness().ifPresent(liveness -> times.add(liveness.endNanos()));
    scenario.seen().forEach(effect -> times.add(effect.lastNanos()));
    scenario.seenEvents().forEach(event -> times.add(event.lastNanos()));
    scenario.exercise().ifPresent(exercise -> times.add(exercise.lastNanos()));
    return times.build().max().orElseThrow();
  }

  static long standardEndNanos(ScenarioSpec scenario) {
    long end = lastMentionedNanos(scenario) + Claim.MARGIN_NANOS;
    for (Claim claim : scenario.expect().claims()) {
      end = Math.max(end, claim.neededEndNanos());
    }
    return end;
  }
}
