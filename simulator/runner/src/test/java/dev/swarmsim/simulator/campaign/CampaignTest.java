package dev.swarmsim.simulator.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CampaignTest {
  @TempDir private Path directory;

  /** A short scenario that either passes or fails with every seed. */
  private static ScenarioSpec scenario(boolean holds) throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "quick.yaml",
            """
            scenario: 1
            name: quick
            cluster: {managers: 1}
            network: {wire: direct}
            ends: 5s
            expect:
              at: [{time: 4s, that: "leader %s"}]
              sometimes: [election, rollback, {that: "leader exists"}]
            """
                .formatted(holds ? "exists" : "== none"));
  }

  private static List<RunRecord> run(Campaign campaign, int jobs) throws InterruptedException {
    var runs = new ArrayList<RunRecord>();
    ExecutorService threads = Executors.newFixedThreadPool(jobs);
    try {
      campaign.run(threads, jobs, run -> runs.add(run.result()));
    } finally {
      threads.shutdown();
    }
    return runs;
  }

  private static Campaign campaign(ScenarioSpec scenario, long seeds, Shard shard, StopRules stop) {
    return new Campaign(
        List.of(new SeededScenario(scenario, new SeedRange(0, seeds - 1))),
        shard,
        stop,
        RunOptions.DEFAULT,
        () -> 0);
  }

  private static List<RunRecord> read(Path file) throws IOException {
    var runs = new ArrayList<RunRecord>();
    ResultLog.read(file, (run, _) -> runs.add(run.result()));
    return runs;
  }

  private static List<String> lines(List<RunRecord> runs) {
    return runs.stream().map(RunRecord::toJson).sorted().toList();
  }

  @Test
  void numberOfThreadsAndMachinesChangesNoResult() throws ScenarioException, InterruptedException {
    ScenarioSpec scenario = scenario(true);

    List<RunRecord> alone = run(campaign(scenario, 6, Shard.WHOLE, StopRules.NONE), 1);
    List<RunRecord> together = run(campaign(scenario, 6, Shard.WHOLE, StopRules.NONE), 3);
    List<RunRecord> parts = new ArrayList<>();
    for (int part = 0; part < 2; part++) {
      parts.addAll(run(campaign(scenario, 6, new Shard(part, 2), StopRules.NONE), 1));
    }

    assertEquals(6, alone.size());
    assertEquals(lines(alone), lines(together));
    assertEquals(lines(alone), lines(parts));
  }

  @Test
  void scenariosHaveTheirOwnSeedsAndAlternate() throws ScenarioException, InterruptedException {
    ScenarioSpec few = scenario(true);
    ScenarioSpec many = few.but().name("many").build();
    var shard = new Shard(1, 2);
    var campaign =
        new Campaign(
            List.of(
                new SeededScenario(few, new SeedRange(-3, 0)),
                new SeededScenario(many, new SeedRange(10, 17))),
            shard,
            StopRules.NONE,
            RunOptions.DEFAULT,
            () -> 0);

    List<RunRecord> runs = run(campaign, 1);

    assertEquals(
        List.of("quick -3", "many 11", "quick -1", "many 13", "many 15", "many 17"),
        runs.stream().map(run -> run.scenario() + " " + run.seed()).toList());
    assertEquals(runs.size(), campaign.size());
  }

  @Test
  void oneInTwentyIsRunTwiceAndMarksAreCounted() throws ScenarioException, InterruptedException {
    var tally = new CampaignTotals();

    run(campaign(scenario(true), 3, Shard.WHOLE, StopRules.NONE), 1)
        .forEach(run -> tally.add(CampaignRun.of(run)));

    assertEquals(3, tally.runs(RunRecord.Verdict.HELD));
    assertEquals(1, tally.repeated());
    assertEquals(3, tally.reached().get("leader exists"));
    assertEquals("[election]", tally.missed(List.of("election", "leader exists")).toString());
  }

  @Test
  void bootstrapIsNotCountedAsAMembershipChange() throws ScenarioException, InterruptedException {
    String text =
        """
        scenario: 1
        name: quiet
        cluster: {managers: 3, workers: 1}
        network: {wire: direct}
        steps:
          - {at: 20s, crash: %s, for: 1s}
        ends: 40s
        """;
    ScenarioSpec quiet = ScenarioRunner.reader().read("quiet.yaml", text.formatted("w1"));
    ScenarioSpec crash = ScenarioRunner.reader().read("crash.yaml", text.formatted("m3"));

    RunRecord still = run(campaign(quiet, 1, Shard.WHOLE, StopRules.NONE), 1).getFirst();
    RunRecord moved = run(campaign(crash, 1, Shard.WHOLE, StopRules.NONE), 1).getFirst();

    assertFalse(still.marks().containsKey("membership-changed"), still::toJson);
    assertFalse(still.marks().containsKey("manager-returns"), still::toJson);
    assertEquals(1, moved.marks().get("manager-returns"), moved::toJson);
  }

  @Test
  void runThatCannotBeRepeatedNamesTheFirstEventThatDiffers()
      throws ScenarioException, InterruptedException {
    var made = new AtomicInteger();
    RunOptions unsteady =
        RunOptions.DEFAULT.withMembers((id, config, durable, _, now) ->
            new RaftNode(id, config, durable, new SplittableRandom(made.incrementAndGet()), now));
    ScenarioSpec elects =
        ScenarioRunner.reader()
            .read(
                "elects.yaml",
                """
                scenario: 1
                name: elects
                cluster: {managers: 3}
                steps:
                  - {at: 20s, crash: leader}
                ends: 60s
                """);

    RunRecord run =
        run(
                new Campaign(
                    List.of(new SeededScenario(elects, new SeedRange(0, 0))),
                    Shard.WHOLE,
                    StopRules.NONE,
                    unsteady,
                    () -> 0),
                1)
            .getFirst();

    assertEquals(RunRecord.Verdict.NOT_DETERMINISTIC, run.verdict());
    assertEquals(
        "determinism: the same seed gave another run over the other wire", run.signature());
    String text = run.failure().orElseThrow().text();
    assertTrue(text.contains("first difference: event "), text);
  }

  @Test
  void outOfMemoryIsAnErrorOfThatSeed() throws ScenarioException, InterruptedException {
    RunOptions hungry =
        RunOptions.DEFAULT.withMembers((_, _, _, _, _) -> {
          throw new OutOfMemoryError("Java heap space");
        });
    var seeds = new SeededScenario(scenario(true), new SeedRange(0, 1));

    List<RunRecord> runs =
        run(new Campaign(List.of(seeds), Shard.WHOLE, StopRules.NONE, hungry, () -> 0), 1);

    assertEquals(
        List.of(RunRecord.Verdict.ERROR, RunRecord.Verdict.ERROR),
        runs.stream().map(RunRecord::verdict).toList());
  }

  @Test
  void failuresOfOneKindAreOneGroupAndEndACampaign()
      throws ScenarioException, InterruptedException {
    var tally = new CampaignTotals();

    run(
            campaign(
                scenario(false), 50, Shard.WHOLE, new StopRules(Long.MAX_VALUE, 3, () -> false)),
            1)
        .forEach(run -> tally.add(CampaignRun.of(run)));

    assertEquals(3, tally.failures());
    assertEquals(1, tally.groups().size());
    assertEquals(3, tally.groups().getFirst().runs());
  }

  @Test
  void killedCampaignResumesAfterItsLastResult()
      throws ScenarioException, InterruptedException, IOException {
    ScenarioSpec scenario = scenario(true);
    Path file = directory.resolve("results.jsonl");
    try (ResultLog log = ResultLog.create(file, header(scenario, "1.0"))) {
      for (RunRecord run : run(campaign(scenario, 2, Shard.WHOLE, StopRules.NONE), 1)) {
        log.add(CampaignRun.of(run));
      }
    }
    // Half a line, as a killed program leaves it.
    Files.writeString(file, Files.readString(file) + "{\"scenario\":\"qui");

    var earlier = new ArrayList<RunRecord>();
    Campaign rest = campaign(scenario, 4, Shard.WHOLE, StopRules.NONE);
    try (ResultLog log =
        ResultLog.resume(
            file, header(scenario, "1.0"), false, (run, _) -> earlier.add(run.result()))) {
      earlier.forEach(rest::skip);
      for (RunRecord run : run(rest, 1)) {
        log.add(CampaignRun.of(run));
      }
    }

    assertEquals(2, earlier.size());
    assertEquals(
        lines(run(campaign(scenario, 4, Shard.WHOLE, StopRules.NONE), 1)), lines(read(file)));
  }

  @Test
  void campaignDoesNotResumeWithResultsOfAChangedScenario() throws ScenarioException, IOException {
    Path file = directory.resolve("results.jsonl");
    ResultLog.create(file, header(scenario(true), "1.0")).close();

    assertEquals(
        "its results belong to different scenarios: \"quick\" has changed; choose another"
            + " directory",
        rejection(file, header(scenario(false), "1.1")));
  }

  @Test
  void campaignKilledDuringItsHeaderStartsAgain()
      throws ScenarioException, InterruptedException, IOException {
    ScenarioSpec scenario = scenario(true);
    Path file = directory.resolve("results.jsonl");
    List<RunRecord> runs = run(campaign(scenario, 1, Shard.WHOLE, StopRules.NONE), 1);
    for (String begun : List.of("", "{\"schemaVersion\":2,\"swarm")) {
      Files.writeString(file, begun);
      assertEquals(List.of(), read(file));

      try (ResultLog log = ResultLog.resume(file, header(scenario, "1.0"), false, (_, _) -> {})) {
        log.add(CampaignRun.of(runs.getFirst()));
      }

      assertEquals(lines(runs), lines(read(file)));
    }
  }

  @Test
  void anotherBuildWritesAHeaderAboveItsRuns()
      throws ScenarioException, InterruptedException, IOException {
    ScenarioSpec scenario = scenario(true);
    Path file = directory.resolve("results.jsonl");
    List<RunRecord> runs = run(campaign(scenario, 3, Shard.WHOLE, StopRules.NONE), 1);
    try (ResultLog log = ResultLog.create(file, header(scenario, "1.0"))) {
      log.add(CampaignRun.of(runs.get(0)));
    }

    for (RunRecord run : runs.subList(1, 3)) {
      try (ResultLog log = ResultLog.resume(file, header(scenario, "1.1"), false, (_, _) -> {})) {
        log.add(CampaignRun.of(run));
      }
    }

    var builds = new ArrayList<String>();
    ResultLog.read(file, (_, build) -> builds.add(build.version()));
    assertEquals(List.of("1.0", "1.1", "1.1"), builds);
    assertEquals(5, Files.readAllLines(file).size());
  }

  @Test
  void scenarioSerializedDifferentlyByAnotherBuildIsTheSame()
      throws ScenarioException, IOException {
    ScenarioSpec scenario = scenario(true);
    String text = "# in another form\n" + ScenarioWriter.write(scenario);
    var source = new LogHeader.Source("quick.yaml", "0", List.of(), Optional.of(text));
    var header = new LogHeader(new Build("0.9", "", "25"), new TreeMap<>(Map.of("quick", source)));
    Path file = directory.resolve("results.jsonl");
    ResultLog.create(file, header).close();

    ResultLog.resume(file, header(scenario, "1.0"), false, (_, _) -> {}).close();

    assertEquals(2, Files.readAllLines(file).size());
  }

  private static LogHeader header(ScenarioSpec scenario, String version) {
    return new LogHeader(
        new Build(version, "1a2b3c4", "25"),
        new TreeMap<>(Map.of("quick", LogHeader.Source.of("quick.yaml", scenario))));
  }

  private static String rejection(Path file, LogHeader header) {
    return assertThrows(
            IOException.class, () -> ResultLog.resume(file, header, false, (_, _) -> {}))
        .getMessage();
  }

  @Test
  @Tag("slow")
  void failuresOfAnEarlierCampaignDoNotEndThisOne() throws ScenarioException, InterruptedException {
    ScenarioSpec breaks = scenario(false);
    var stop = new StopRules(Long.MAX_VALUE, 2, () -> false);
    Campaign rest = campaign(breaks, 5, Shard.WHOLE, stop);

    run(campaign(breaks, 5, Shard.WHOLE, stop), 1).forEach(rest::skip);

    assertEquals(List.of(2L, 3L), run(rest, 1).stream().map(RunRecord::seed).toList());
  }

  @Test
  void campaignSaysWhatEndedIt() throws ScenarioException, InterruptedException {
    ScenarioSpec breaks = scenario(false);

    assertEquals(
        CampaignStopReason.SEEDS, ending(breaks, new StopRules(Long.MAX_VALUE, 2, () -> false)));
    assertEquals(
        CampaignStopReason.FAILURES, ending(breaks, new StopRules(Long.MAX_VALUE, 1, () -> false)));
    assertEquals(CampaignStopReason.TIME, ending(breaks, new StopRules(0, 1, () -> false)));
    assertEquals(CampaignStopReason.INTERRUPTED, ending(breaks, new StopRules(0, 1, () -> true)));
  }

  private static CampaignStopReason ending(ScenarioSpec scenario, StopRules stop)
      throws InterruptedException {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      return campaign(scenario, 2, Shard.WHOLE, stop).run(thread, 1, _ -> {});
    }
  }

  @Test
  void runSetContainsExactlyTheAddedRuns() {
    var set = new RunSet();

    assertTrue(set.add("a", -1));
    assertTrue(set.add("a", 1024));
    assertFalse(set.add("a", -1));
    assertTrue(set.contains("a", -1));
    assertFalse(set.contains("a", 1023));
    assertFalse(set.contains("a", 0));
    assertFalse(set.contains("b", -1));
  }

  @Test
  void recordRoundTrips() {
    var run =
        new RunRecord(
            "a",
            -3,
            RunRecord.Verdict.NOT_DETERMINISTIC,
            Optional.of(Failure.of("liveness", 5, "m1 \"waits\"\nfor m2")),
            "00ff",
            1,
            2,
            3,
            true,
            new TreeMap<>(Map.of("election", 2L)));

    assertEquals(Optional.of(run), RunRecord.ofJson(run.toJson()));
    assertFalse(run.toJson().contains("\n"));
    assertTrue(RunRecord.ofJson("{\"scenario\":\"a").isEmpty());
  }

  @Test
  void quickestOfAGroupIsTheOneWithTheFewestEvents() {
    var tally = new CampaignTotals();
    for (long events : List.of(9L, 4L, 6L)) {
      tally.add(
          CampaignRun.of(
              new RunRecord(
                  "a",
                  events,
                  RunRecord.Verdict.BROKEN,
                  Optional.of(Failure.of("x", 0, "in term " + events)),
                  "",
                  0,
                  events,
                  0,
                  false,
                  new TreeMap<>())));
    }

    assertEquals(4, tally.groups().getFirst().quickest().seed());
    assertEquals(3, tally.groups().getFirst().runs());
  }
}
