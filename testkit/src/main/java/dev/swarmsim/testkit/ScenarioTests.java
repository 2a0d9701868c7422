package dev.swarmsim.testkit;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;

/**
 * Turns scenario files into JUnit dynamic tests:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicNode> scenarios() {
 *   return ScenarioTests.in(Path.of("src/test/scenarios"), 1, 2, 3);
 * }
 * }</pre>
 */
public final class ScenarioTests {
  private static final double NANOS = 1e9;

  private ScenarioTests() {}

  /**
   * Returns a container for each scenario file in a directory, with one test per seed.
   *
   * @param directory its {@code .yaml} files are read in name order
   * @param seeds seeds to run in addition to each file's own
   * @throws IllegalArgumentException if the directory has no such file
   */
  public static Stream<DynamicNode> in(Path directory, long... seeds) {
    List<Path> files = files(directory);
    if (files.isEmpty()) {
      throw new IllegalArgumentException("there is no .yaml file in " + directory.toAbsolutePath());
    }
    return files.stream().map(file -> of(file, RunOptions.DEFAULT, seeds));
  }

  /**
   * Returns a container with one test per seed of a file.
   *
   * @param seeds seeds to run in addition to the file's own
   */
  public static DynamicNode of(Path file, RunOptions options, long... seeds) {
    return dynamicContainer(
        file.getFileName().toString(),
        file.toUri(),
        Stream.concat(
            Stream.of(dynamicTest("its own seed", () -> assertHolds(read(file), options))),
            LongStream.of(seeds)
                .mapToObj(seed ->
                    dynamicTest(
                        "seed " + seed, () -> assertHolds(read(file), options.withSeed(seed))))));
  }

  /**
   * Runs a scenario and asserts that it holds.
   *
   * @return the result of the run
   * @throws AssertionError if it does not hold, or has not tested an expectation; lists every check
   *     that did not pass
   */
  public static RunResult assertHolds(ScenarioSpec scenario, RunOptions options) {
    RunResult result = ScenarioRunner.run(scenario, options);
    if (!result.held()) {
      throw new AssertionError(report(result, FailureExplainer.explain(scenario, options, result)));
    }
    result.findings().forEach(finding -> System.err.println(result.scenario() + ": " + finding));
    for (CheckResult check : result.checks()) {
      if (check.outcome() == CheckResult.Outcome.UNDECIDED && result.failure().isEmpty()) {
        System.err.println(
            result.scenario()
                + ": "
                + RunResult.NOT_CHECKED
                + check.name()
                + ": "
                + check.detail());
      }
    }
    return result;
  }

  /**
   * Reads a scenario file.
   *
   * @throws AssertionError if it is invalid; lists all errors
   * @throws UncheckedIOException if it cannot be read
   */
  public static ScenarioSpec read(Path file) {
    try {
      return ScenarioRunner.reader().read(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid.getMessage(), invalid);
    }
  }

  private static List<Path> files(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    } catch (NoSuchFileException missing) {
      throw new UncheckedIOException(
          "there is no directory %s; create it, and put scenario files (.yaml) into it"
              .formatted(directory.toAbsolutePath()),
          missing);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String report(RunResult result, List<FailureExplanation> explanations) {
    List<CheckResult> bad =
        result.checks().stream()
            .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
            .toList();
    return "%s does not hold with seed %s:%n%s"
        .formatted(
            result.scenario(),
            result.seed(),
            bad.isEmpty()
                ? "  the scenario expects a failure, but every check held"
                : bad.stream()
                    .map(check -> line(check, explanations))
                    .collect(Collectors.joining("\n")));
  }

  private static String line(CheckResult check, List<FailureExplanation> explanations) {
    return String.format(
        Locale.ROOT,
        "  line %d, %s at %.3f s: %s: %s",
        check.line(),
        check.outcome(),
        check.timeNanos().orElse(0L) / NANOS,
        check.name(),
        String.join("\n    ", FailureExplanation.linesFor(check, explanations)));
  }
}
