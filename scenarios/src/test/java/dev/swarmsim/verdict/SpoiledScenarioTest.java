package dev.swarmsim.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.testkit.ScenarioTests;
import dev.swarmsim.testkit.SimulatedKubernetes;
import dev.swarmsim.testkit.SimulatedSwarm;
import dev.swarmsim.testkit.SwarmCampaign;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Spoils scenarios that pass. A pass is then false unless {@link SecondOpinion} confirms it. */
class SpoiledScenarioTest {
  private static final int CASES_PER_BATCH = 20;

  /** The ways to run a scenario. */
  enum Way {
    RUN,
    FUZZ,
    SCENARIO_TEST,
    CAMPAIGN_TEST
  }

  @TempDir Path directory;

  /** These are 1,000 cases. */
  static LongStream batches() {
    return LongStream.rangeClosed(1, 50);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("batches")
  void noSpoiledScenarioPassesUntested(long batch) throws IOException {
    for (long seed = batch * CASES_PER_BATCH; seed < (batch + 1) * CASES_PER_BATCH; seed++) {
      spoiledScenarioDoesNotPassUntested(seed);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void spoiledScenarioDoesNotPassUntested(long seed) throws IOException {
    String text = spoiled(seed);

    assertEquals(Optional.empty(), falsePass(text, wayOf(seed), directory), text);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void drawnScenarioPassesAndIsConfirmed(long seed) throws IOException {
    String text = Experiment.draw(seed).text();

    assertTrue(passes(text, wayOf(seed), directory), text);
    assertEquals(Optional.empty(), SecondOpinion.objection(text), text);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void steppedTestFailsWithAWrongNameOrAMistypedCommand(long seed) {
    Experiment drawn = Experiment.draw(seed);
    String wrongName =
        drawn.bound().replaceFirst("\\(\\d+", "(80").replaceFirst("\\([a-z_]+", "(nginx");

    assertTrue(passesStepped(drawn, step -> step, drawn.bound()));
    assertFalse(passesStepped(drawn, step -> step, wrongName));
    assertFalse(
        passesStepped(
            drawn,
            step ->
                step.replace(", lacks", " wbe, may-fail: true, lacks")
                    .replace("node ls wbe", "node ps wbe"),
            drawn.bound()));
  }

  static Way wayOf(long seed) {
    return Way.values()[Math.floorMod(seed, Way.values().length)];
  }

  /** Returns a valid scenario with one mistake. A third of them are shipped ones. */
  static String spoiled(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    boolean shipped = random.nextInt(3) == 0;
    while (true) {
      String text =
          shipped
              ? Files.readString(Experiment.pick(random, shippedFiles()))
              : Experiment.draw(random.nextInt(1000)).text();
      Optional<String> spoiled =
          Experiment.pick(random, List.of(Spoiler.values()))
              .spoil(text, random)
              .filter(edited -> !edited.equals(text) && isPlain(edited));
      if (spoiled.isPresent()) {
        return spoiled.get();
      }
    }
  }

  /** An exercise, or a scenario that is meant to fail, does not pass by its expectations. */
  private static boolean isPlain(String text) {
    return SecondOpinion.read(text)
        .filter(one -> one.exercise().isEmpty() && one.verdict() instanceof ExpectedVerdict.Holds)
        .isPresent();
  }

  private static List<Path> shippedFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("").toAbsolutePath())) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  static Optional<String> falsePass(String text, Way way, Path directory) throws IOException {
    return passes(text, way, directory) ? SecondOpinion.objection(text) : Optional.empty();
  }

  static boolean passes(String text, Way way, Path directory) throws IOException {
    ScenarioSpec scenario = SecondOpinion.read(text).orElseThrow();
    String file = Files.writeString(directory.resolve("spoiled.yaml"), text).toString();
    long seed = scenario.seed();
    return switch (way) {
      case RUN -> exitCode("run", file) == 0;
      case FUZZ -> exitCode("fuzz", file, "--jobs", "1", "--seeds", seed + ".." + seed) == 0;
      case SCENARIO_TEST -> passes(() -> ScenarioTests.assertHolds(scenario, RunOptions.DEFAULT));
      case CAMPAIGN_TEST ->
          // A failing campaign would shrink its failure, which takes long and decides nothing here.
          ScenarioRunner.run(scenario, RunOptions.DEFAULT).failure().isEmpty()
              && passes(() -> SwarmCampaign.of(scenario).seeds(seed, seed).assertHolds());
    };
  }

  private static int exitCode(String... arguments) {
    var context =
        new CliContext(
            new TreeMap<>(Map.of("SWARMSIM_FAILURES", "off")),
            false,
            false,
            false,
            InputStream.nullInputStream(),
            () -> false,
            "swarmsim");
    var nowhere = new PrintWriter(Writer.nullWriter());
    return new Swarmsim(new WorldSimulator(), context).execute(nowhere, nowhere, arguments);
  }

  private static boolean passesStepped(Experiment drawn, UnaryOperator<String> edit, String bound) {
    Duration pause = Duration.ofSeconds(5);
    List<String> steps =
        drawn.steps().values().stream().map(step -> "{" + edit.apply(step) + "}").toList();
    return passes(() -> {
      if (drawn.kubernetes()) {
        SimulatedKubernetes cluster = SimulatedKubernetes.of(drawn.managers(), 3).start();
        steps.forEach(step -> cluster.runFor(pause).inject(step));
        cluster.always(pause, bound);
      } else {
        var files =
            new ScenarioFiles(
                new TreeMap<>(Map.of("shop.yml", Experiment.STACK)), Optional.empty());
        SimulatedSwarm swarm =
            SimulatedSwarm.of(drawn.managers(), 3).with(base -> base.files(files)).start();
        steps.forEach(step -> swarm.runFor(pause).inject(step));
        swarm.always(pause, bound);
      }
    });
  }

  private static boolean passes(Runnable test) {
    try {
      test.run();
      return true;
    } catch (AssertionError failed) {
      return false;
    }
  }
}
