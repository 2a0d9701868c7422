package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.server.observed.YamlValues;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Replaces the secrets in the scenario of a failure, and runs the result to see that it still fails
 * in the same way.
 *
 * <p>A secret is always replaced where it is stated. Only these may stay, if the failure needs
 * them: the value of a variable whose name suggests no password, and the same word in another
 * meaning, as when both the password and the image are {@code postgres}.
 */
public final class SecretFreeScenario {
  /** Why there is no such scenario, as a clause. */
  public static final String IMPOSSIBLE = "the failure depends on the value of a secret";

  private final ScenarioReader reader = ScenarioRunner.reader().ofChoicesMade();
  private final RunOptions options;
  private final String text;
  private final RecordingSecrets found = new RecordingSecrets();
  private final RunResult original;

  private SecretFreeScenario(ScenarioSpec scenario, RunOptions options) {
    this.options = options;
    this.text = ScenarioWriter.write(withoutImportedValues(scenario));
    found.scenario(text);
    this.original = watch(scenario, options, found);
  }

  /**
   * Returns a scenario without secrets whose run ends like that of the given one.
   *
   * @param scenario with all its files inline; it is returned itself if it has no secrets
   * @return empty if the run takes another course without them
   */
  public static Optional<ScenarioSpec> of(ScenarioSpec scenario, RunOptions options) {
    boolean hasValues = !withoutImportedValues(scenario).cluster().equals(scenario.cluster());
    String text = ScenarioWriter.write(scenario);
    boolean hasScripts = text.contains(ScenarioCatalogue.SHELL + ": ");
    if (!hasValues && !hasScripts && new RecordingSecrets().scenario(text).equals(text)) {
      return Optional.of(scenario);
    }

    var search = new SecretFreeScenario(scenario, options);
    return hasValues || !search.found.all().placeholders().isEmpty()
        ? search.choose()
        : Optional.of(scenario);
  }

  /** Returns the secrets of a scenario, with those in the files that one of its runs reads. */
  public static RecordingSecrets secretsOf(ScenarioSpec scenario) {
    var secrets = new RecordingSecrets();
    secrets.scenario(ScenarioWriter.write(scenario));
    if (!withoutImportedValues(scenario).equals(scenario)) {
      secrets.text(scenario.cluster().imported().orElseThrow().text());
    }
    if (scenario.steps().stream().anyMatch(step -> step.action() instanceof Action.Command)) {
      try {
        watch(scenario, RunOptions.DEFAULT, secrets);
      } catch (RuntimeException | AssertionError failed) {
        // The caller's own run reports this. The secrets up to here are known.
      }
    }
    return secrets;
  }

  /** Returns a scenario whose imported cluster has neither private values nor a hash key. */
  public static ScenarioSpec withoutImportedValues(ScenarioSpec scenario) {
    ClusterLayout cluster = scenario.cluster();
    Optional<ImportedCluster> hidden =
        cluster.imported().map(file -> file.withoutValues(UUID.randomUUID().toString()));
    if (hidden.equals(cluster.imported())) {
      return scenario;
    }
    return scenario
        .but()
        .cluster(
            ClusterLayout.of(hidden.orElseThrow())
                .withSpares(cluster.spares())
                .withStaticPods(cluster.staticPods()))
        .build();
  }

  private static RunResult watch(
      ScenarioSpec scenario, RunOptions options, RecordingSecrets secrets) {
    ScenarioRun run = ScenarioRun.open(scenario, options);
    secrets.watch(run.stage());
    return run.finish();
  }

  private Optional<ScenarioSpec> choose() {
    Set<String> unmistakable = found.unmistakable().placeholders().keySet();
    var optional = new ArrayList<>(found.all().placeholders().keySet());
    optional.removeIf(value -> found.isPassword(value) && unmistakable.contains(value));
    // A failure may need a password replaced in its expectation, and then no trial works before.
    optional.sort(Comparator.comparing(value -> !found.isPassword(value)));

    Optional<ScenarioSpec> whole = trial(List.of());
    List<String> variables = optional.stream().filter(value -> !found.isPassword(value)).toList();
    // If the failure needs a secret, the search would try each value in vain.
    if (whole.isPresent() || trial(variables).or(() -> trial(optional)).isEmpty()) {
      return whole;
    }

    var hidden = new ArrayList<String>();
    Bisection.choose(optional, hidden, () -> trial(others(optional, hidden)).isPresent());
    return trial(others(optional, hidden));
  }

  private static List<String> others(List<String> all, List<String> some) {
    return all.stream().filter(value -> !some.contains(value)).toList();
  }

  /** Returns the scenario in which only some values are readable, if its run ends alike. */
  private Optional<ScenarioSpec> trial(List<String> readable) {
    var secrets = new RecordingSecrets(value -> !readable.contains(value));
    String stated = secrets.scenario(text);
    found.all().placeholders().keySet().stream()
        .filter(value -> found.isPassword(value) || !readable.contains(value))
        .forEach(secrets::password);
    Replacements repeated = secrets.all().only(value -> !readable.contains(value));

    try {
      ScenarioSpec hidden =
          reader.read(
              "scenario",
              new YamlValues(stated)
                  .rewrite((key, value) ->
                      key.matches("name|orchestrator|imported") ? value : repeated.in(value)));
      RunResult result = ScenarioRunner.run(hidden, options);
      ScenarioSpec relaxed = withoutExpectationsOnValues(hidden, result);
      if (!relaxed.steps().equals(hidden.steps())) {
        result = ScenarioRunner.run(relaxed, options);
      }
      return endsAlike(result, secrets.all()) ? Optional.of(relaxed) : Optional.empty();
    } catch (ScenarioException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Drops what a step expects if that holds only for the real value, such as its first letters or
   * its hash. Such an expectation would reveal a part of the secret, too.
   */
  private ScenarioSpec withoutExpectationsOnValues(ScenarioSpec hidden, RunResult result) {
    var lines = new HashSet<Integer>();
    for (int i = 0; i < Math.min(result.checks().size(), original.checks().size()); i++) {
      if (isBroken(result.checks().get(i)) && !isBroken(original.checks().get(i))) {
        lines.add(result.checks().get(i).line());
      }
    }

    var steps = new ArrayList<Step>();
    for (Step step : hidden.steps()) {
      steps.add(
          lines.contains(step.line()) && step.action() instanceof Action.Command command
              ? new Step(
                  step.id(),
                  step.atNanos(),
                  command.expectingNothing(),
                  step.forNanos(),
                  step.line(),
                  true,
                  step.when(),
                  step.mayBeUntested())
              : step);
    }
    return hidden.but().steps(steps).build();
  }

  private static boolean isBroken(CheckResult check) {
    return check.outcome() == CheckResult.Outcome.BROKEN;
  }

  private boolean endsAlike(RunResult result, Replacements all) {
    return outcomes(result).equals(outcomes(original))
        && kindOfFailure(result, all).equals(kindOfFailure(original, all));
  }

  private static List<CheckResult.Outcome> outcomes(RunResult result) {
    return result.checks().stream().map(CheckResult::outcome).toList();
  }

  /** The name of a step's check has its command, which differs; its position says which it is. */
  private static Optional<String> kindOfFailure(RunResult result, Replacements all) {
    return result.failure().map(failure -> Failure.of("", 0, all.in(failure.text())).signature());
  }
}
