package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.MissingCapabilityException;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CustomCheckTest {
  private record OnCommit(String name, Consumer<StoreCommit> action) implements CustomCheck {
    @Override
    public void committed(StoreCommit commit) {
      action.accept(commit);
    }
  }

  private static CustomCheck noServices() {
    return new OnCommit(
        "no-services",
        commit ->
            assertTrue(
                commit.events().stream()
                    .noneMatch(event -> event.about(ObjectKind.SERVICE).isPresent()),
                "a service"));
  }

  private static ScenarioSpec scenario() throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "test",
            """
            scenario: 1
            name: test
            cluster: {managers: 1, workers: 1}
            ends: 8s
            steps:
              - {at: 3s, crash: w1}
              - {at: 5s, on: m1, docker: service create --detach --name web nginx}
            expect: {always: [log-matching]}
            """);
  }

  private static RunResult run(RunOptions options) throws ScenarioException {
    return ScenarioRunner.run(scenario(), options);
  }

  @Test
  void checkThatHoldsIsReportedAndLeavesTheTrace() throws ScenarioException {
    RunResult checked = run(RunOptions.DEFAULT.checkedBy(() -> new OnCommit("idle", _ -> {})));

    assertTrue(checked.held());
    assertTrue(checked.checks().stream().anyMatch(check -> check.name().equals("always idle")));
    assertEquals(run(RunOptions.DEFAULT).traceHash(), checked.traceHash());
  }

  @Test
  void checkStaysWhenObserversAreRemoved() throws ScenarioException {
    RunOptions options = RunOptions.DEFAULT.checkedBy(CustomCheckTest::noServices);

    assertEquals("always no-services", run(options.unwatched()).failure().orElseThrow().check());
  }

  @Test
  void bugInACheckFailsThatCheckWithItsLocation() throws ScenarioException {
    var options =
        RunOptions.DEFAULT.checkedBy(() ->
            new OnCommit(
                "buggy",
                _ -> {
                  throw new IllegalStateException("bug");
                }));

    String text = run(options).failure().orElseThrow().text();

    assertTrue(text.matches("the check threw .*: bug at .*CustomCheckTest.java.*"), text);
  }

  @Test
  void invalidAndBuiltInNamesAreRejected() throws ScenarioException {
    SwarmCampaign campaign = SwarmCampaign.of(scenario());
    for (String name : List.of("", "My check", "log-matching")) {
      Supplier<CustomCheck> check = () -> new OnCommit(name, _ -> {});

      assertThrows(IllegalArgumentException.class, () -> run(RunOptions.DEFAULT.checkedBy(check)));
      assertThrows(IllegalArgumentException.class, () -> campaign.checkedBy(check));
    }
  }

  @Test
  void campaignOnKubernetesRejectsACheck() {
    var campaign = SwarmCampaign.of(SimulatedKubernetes.of(1, 1).scenario());

    assertThrows(
        MissingCapabilityException.class, () -> campaign.checkedBy(CustomCheckTest::noServices));
  }

  @Test
  void checkFailsASimulatedSwarm() {
    var swarm =
        SimulatedSwarm.of(1, 0)
            .checkedBy(CustomCheckTest::noServices)
            .options(RunOptions.DEFAULT)
            .start();

    assertThrows(BrokenInvariantException.class, () -> swarm.docker("service create nginx"));
  }

  @Test
  @Tag("slow")
  void campaignReportsItsLowestFailingSeedShrunk() throws ScenarioException {
    SwarmCampaign campaign = SwarmCampaign.of(scenario()).seeds(0, 3);
    SwarmCampaign checked = campaign.checkedBy(CustomCheckTest::noServices);

    campaign.assertHolds();
    String report = assertThrows(AssertionError.class, checked::assertHolds).getMessage();

    assertEquals(4, checked.run().runs(RunRecord.Verdict.BROKEN));
    assertTrue(report.startsWith("test does not hold with seed 0: always no-services"), report);
    assertTrue(report.contains("service create") && !report.contains("crash"), report);
  }
}
