package dev.swarmsim.simulator.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupsByReasonTest {
  @Test
  void storedRunsWithOneSignatureAreGroupedByTheirReasons() throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "test",
                """
                scenario: 1
                name: test
                cluster: {managers: 3}
                random: {during: 10s..20s, from: [{crash: leader}, {stall: managers}]}
                expect: {always: [{that: writable, from: 5s}]}
                """);
    var runner = new SeedRunner(RunOptions.DEFAULT, () -> 0);
    var totals = new CampaignTotals();

    for (int seed = 1; seed <= 10; seed++) {
      totals.add(CampaignRun.ofJson(runner.run(scenario, seed).toStoredLine()).orElseThrow());
    }

    assertEquals(
        List.of("disk-stalled", "no-leader+leader-stopped"),
        totals.groups().stream().map(group -> totals.withReason(group).reason()).sorted().toList());
    assertEquals(
        1, totals.groups().stream().map(CampaignTotals.Group::signature).distinct().count());
  }
}
