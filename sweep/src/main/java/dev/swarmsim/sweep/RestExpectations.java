package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.run.steps.ExpectationWatch;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the expectations of a swept scenario at each {@link Rest}, when the program has stopped
 * making changes. The scenario's time jumps from rest to rest, since the program works in real
 * time. An {@code eventually} must hold at a rest, so that a program cannot pass by overshooting.
 */
final class RestExpectations {
  private final EventQueue scenarioTime = new EventQueue();
  private final Ledger ledger = new Ledger();
  private final List<Claim> awaited = new ArrayList<>();
  private final SimCluster cluster;
  private final List<Claim> claims;
  private final ConditionSubjects subjects;

  /** The lines of the claims that may go untested. */
  private final Set<Integer> optional = new HashSet<>();

  RestExpectations(SimCluster cluster, ScenarioSpec scenario) {
    this.cluster = cluster;
    this.claims = scenario.expect().claims().stream().filter(one -> !one.mayBeUntested()).toList();
    scenario.expect().claims().stream()
        .filter(Claim::mayBeUntested)
        .forEach(one -> optional.add(one.line()));
    this.subjects = ConditionSubjects.of(cluster, claims.stream().map(one -> one.that()).toList());
    var watched = new ArrayList<Claim>();
    for (Claim claim : scenario.expect().claims()) {
      (claim.form() == Claim.Form.EVENTUALLY ? awaited : watched).add(claim);
    }
    ScenarioSpec rest = scenario.but().expect(scenario.expect().withClaims(watched)).build();
    var _ = new ExpectationWatch(cluster, ledger, rest, scenarioTime::at);
  }

  /** Advances to the scenario's time of a rest, and returns the expectations that have not held. */
  List<CheckResult> failuresAt(long nanos) {
    while (scenarioTime.nextNanos() <= nanos) {
      scenarioTime.step();
    }
    var results = new ArrayList<>(ledger.results());
    for (Claim claim : awaited.stream().filter(one -> one.fromNanos() <= nanos).toList()) {
      CheckResult now = new ClaimWatch(cluster, claim, _ -> {}).end();
      if (now.outcome() == CheckResult.Outcome.HELD || claim.deadlineNanos() <= nanos) {
        awaited.remove(claim);
        results.add(now);
      }
    }
    results.removeIf(result ->
        optional.contains(result.line()) && result.outcome() != CheckResult.Outcome.BROKEN);
    results.removeIf(
        result -> result.timeNanos().isEmpty() || result.outcome() == CheckResult.Outcome.HELD);
    return results;
  }

  /** Describes an expectation whose subject has never existed, if there is one. */
  Optional<String> untested() {
    return claims.stream()
        .flatMap(one ->
            subjects
                .missingIn(one.that())
                .map(why -> "\"%s\" was not tested: %s".formatted(one.title(), why))
                .stream())
        .findFirst();
  }
}
