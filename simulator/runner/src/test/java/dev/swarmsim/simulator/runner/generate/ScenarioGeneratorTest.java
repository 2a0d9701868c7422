package dev.swarmsim.simulator.runner.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScenarioGeneratorTest {
  private static final int SEEDS = 200;

  private static ScenarioSpec read(String swarm) throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "test.yaml",
            "scenario: 1\nname: test\ncluster: {managers: 5, workers: 2}\nswarm: " + swarm + "\n");
  }

  private static List<Step> faults(ScenarioSpec scenario) {
    return scenario.steps().stream().filter(step -> step.id().orElse("").startsWith("f")).toList();
  }

  @Test
  void equalSeedsGenerateEqualStepsAndOtherSeedsDiffer() {
    ScenarioSpec campaign = DefaultCampaign.scenario();

    assertEquals(ScenarioGenerator.concrete(campaign, 7), ScenarioGenerator.concrete(campaign, 7));
    assertNotEquals(
        ScenarioGenerator.concrete(campaign, 7).steps(),
        ScenarioGenerator.concrete(campaign, 8).steps());
  }

  @Test
  void concreteStepsAreUnchanged() throws ScenarioException {
    ScenarioSpec plain =
        ScenarioRunner.reader().read("t", "scenario: 1\nname: t\ncluster: {managers: 1}\n");

    assertSame(plain, ScenarioGenerator.concrete(plain, plain.seed()));
    assertEquals(
        Optional.empty(), ScenarioGenerator.concrete(DefaultCampaign.scenario(), 1).swarm());
  }

  @Test
  void generatedFaultsEndWithinTheSpan() throws ScenarioException {
    ScenarioSpec scenario =
        read("{pick: 3..9, from: [crash, pause, delay, partition], during: 10s..60s, for: 1s..5m}");

    for (long seed = 0; seed < SEEDS; seed++) {
      for (Step step : ScenarioGenerator.concrete(scenario, seed).steps()) {
        assertTrue(step.atNanos() >= TimeUnit.SECONDS.toNanos(10), step::toString);
        assertTrue(step.endNanos() <= TimeUnit.SECONDS.toNanos(60), step::toString);
        assertTrue(step.mayFail());
      }
    }
  }

  @Test
  void seriesFollowsItsFirstFaultWithItsOwnValues() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            "{from: [{again: {crash: leader, for: 1s..9s}, times: 4, every: 2s..3s}],"
                + " during: 10s..11s}");
    ScenarioSpec longer =
        read(
            "{from: [{again: {crash: leader, for: 1s..9s}, times: 4, every: 20ms..30ms}],"
                + " during: 10s..11s}");

    List<Step> cutShort = faults(ScenarioGenerator.concrete(scenario, 5));
    List<Step> series = faults(ScenarioGenerator.concrete(longer, 5));

    assertEquals(1, cutShort.size());
    assertEquals(
        List.of("f1", "f1-2", "f1-3", "f1-4"),
        series.stream().map(step -> step.id().orElseThrow()).toList());
    for (int i = 1; i < series.size(); i++) {
      long gap = series.get(i).atNanos() - series.get(i - 1).atNanos();
      assertTrue(gap >= TimeUnit.MILLISECONDS.toNanos(20), "gap of " + gap + " ns");
      assertTrue(gap <= TimeUnit.MILLISECONDS.toNanos(30), "gap of " + gap + " ns");
    }
  }

  @Test
  void extraCommandDoesNotShiftTheFaults() throws ScenarioException {
    String rest = ", from: [crash, pause, slow], during: 10s..60s, commands: [scale, create]}";

    List<Step> few = faults(ScenarioGenerator.concrete(read("{pick: 4, operations: 1" + rest), 5));
    List<Step> many = faults(ScenarioGenerator.concrete(read("{pick: 4, operations: 9" + rest), 5));

    assertEquals(4, few.size());
    assertEquals(few, many);
  }

  @Test
  void quorumBudgetNeverTakesMoreThanAMinority() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            "{pick: 9, from: [{crash: a-live-manager}, {pause: minority}, {kill: majority}],"
                + " during: 10s..60s, for: 5s..40s, budget: quorum}");

    for (long seed = 0; seed < SEEDS; seed++) {
      List<Step> faults = faults(ScenarioGenerator.concrete(scenario, seed));
      for (Step fault : faults) {
        int lost =
            faults.stream()
                .filter(other ->
                    other.atNanos() <= fault.atNanos() && fault.atNanos() <= other.endNanos())
                .mapToInt(ScenarioGeneratorTest::managers)
                .sum();
        assertTrue(lost <= 2, faults::toString);
      }
    }
  }

  private static int managers(Step step) {
    return step.action().toString().endsWith("minority")
        ? 2
        : step.action().toString().endsWith("majority") ? 3 : 1;
  }

  @Test
  @Tag("slow")
  void generatedScenarioRoundTrips() throws ScenarioException {
    for (long seed = 0; seed < 20; seed++) {
      ScenarioSpec drawn = ScenarioGenerator.concrete(DefaultCampaign.scenario(), seed);

      ScenarioSpec read = ScenarioRunner.reader().read("drawn", ScenarioWriter.write(drawn));

      assertEquals(ScenarioWriter.write(drawn), ScenarioWriter.write(read));
      assertEquals(
          drawn.steps().stream().map(Step::action).map(Action::toString).toList(),
          read.steps().stream().map(Step::action).map(Action::toString).toList());
    }
  }

  @Test
  void generatedScenarioRoundTripsWithAServiceOfOtherSeeds() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            "{from: [pause], during: 10s..20s}\nsteps: [{at: 25s, hang: s3, for: 2s}]\n"
                + "expect: {at: [{time: 30s, that: 'running(s3) == 0'}]}");
    ScenarioSpec drawn = ScenarioGenerator.concrete(scenario, 1);

    ScenarioSpec read =
        ScenarioRunner.reader().ofChoicesMade().read("drawn", ScenarioWriter.write(drawn));

    assertEquals(ScenarioWriter.write(drawn), ScenarioWriter.write(read));
  }

  @Test
  void planRoundTrips() throws ScenarioException {
    ScenarioSpec campaign = DefaultCampaign.scenario();
    String text = ScenarioWriter.write(campaign);

    ScenarioSpec read = ScenarioRunner.reader().read("written", text);

    assertEquals(text, ScenarioWriter.write(read));
    assertEquals(campaign.swarm().orElseThrow().toString(), read.swarm().orElseThrow().toString());
    assertEquals(
        ScenarioGenerator.concrete(campaign, 3).steps().size(),
        ScenarioGenerator.concrete(read, 3).steps().size());
  }

  @Test
  void errorsInASwarmSectionAreReported() {
    assertEquals("unknown kind of fault \"crsh\"", error("{from: [crsh], during: 1s..2s}"));
    assertEquals("swarm has no \"during\"", error("{from: [crash]}"));
    assertEquals(
        "\"9..1\": a range must start with the lower value",
        error("{from: [crash], during: 1s..2s, pick: 9..1}"));
    assertEquals(
        "during must be a range of durations, as in 30s..3m",
        error("{from: [crash], during: 1..2}"));
    assertEquals(
        "during must end later than it begins, as in 30s..3m",
        error("{from: [crash], during: 30s..30s}"));
    assertEquals(
        "pick must be at most 10000",
        error("{from: [crash], during: 1s..2s, pick: 1..999999999999}"));
    assertTrue(
        error("{from: [{clog: m1, spells: 0s, every: 0s}], during: 1s..2s}")
            .contains("spells or every must be longer than 0s"));
    assertEquals(
        "again has no \"every\"",
        error("{from: [{again: {crash: leader}, times: 3}], during: 1s..2s}"));
    assertTrue(error("{from: [{crash: m9}], during: 1s..2s}").contains("unknown node \"m9\""));
    assertTrue(
        error("{from: [crash], during: 1s..2s, commands: [service scal web=1]}")
            .startsWith("docker service scal web=1: "));
  }

  private static String error(String swarm) {
    return assertThrows(ScenarioException.class, () -> read(swarm)).problems().getFirst().message();
  }
}
