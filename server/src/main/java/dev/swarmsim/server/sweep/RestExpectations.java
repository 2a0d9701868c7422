package dev.swarmsim.server.sweep;

import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.cluster.evaluator.ClaimWatch;
import dev.swarmsim.simulator.cluster.steps.ExpectationWatch;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.time.EventQueue;
import java.util.ArrayList;
import java.util.List;

/**
 * The expectations of a swept scenario. Its time advances from rest to rest, since the program
 * works in real time. An {@code eventually} must hold at a rest, so that a program cannot pass by
 * overshooting.
 */
final class RestExpectations {
  private final EventQueue scenarioTime = new EventQueue();
  private final Ledger ledger = new Ledger();
  private final List<Claim> awaited = new ArrayList<>();
  private final SimCluster cluster;

  RestExpectations(SimCluster cluster, ScenarioSpec scenario) {
    this.cluster = cluster;
    var watched = new ArrayList<Claim>();
    for (Claim claim : scenario.expect().claims()) {
      (claim.form() == Claim.Form.EVENTUALLY ? awaited : watched).add(claim);
    }
    ScenarioSpec rest = scenario.but().expect(scenario.expect().withClaims(watched)).build();
    var unused = new ExpectationWatch(cluster, ledger, rest, scenarioTime::at);
  }

  /** Advances to the scenario's time of a rest, and returns the expectations that have not held. */
  List<CheckResult> failuresAt(long nanos) {
    while (scenarioTime.nextNanos() <= nanos) {
      scenarioTime.step();
    }
    var results = new ArrayList<>(ledger.results());
    for (Claim claim : awaited.stream().filter(one -> one.fromNanos() <= nanos).toList()) {
      CheckResult now = new ClaimWatch(cluster, claim, result -> {}).end();
      if (now.outcome() == CheckResult.Outcome.HELD || claim.deadlineNanos() <= nanos) {
        awaited.remove(claim);
        results.add(now);
      }
    }
    results.removeIf(
        result -> result.timeNanos().isEmpty() || result.outcome() == CheckResult.Outcome.HELD);
    return results;
  }
}
