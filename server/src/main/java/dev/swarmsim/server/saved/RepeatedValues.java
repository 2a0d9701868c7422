package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Hides the other occurrences of a value that is hidden in one place of a scenario. A value stays
 * readable if the run needs it there: a password can also be the name of a service.
 */
final class RepeatedValues {
  private final Replacements all;
  private final List<String> replaced = new ArrayList<>();
  private final List<String> needed = new ArrayList<>();

  /**
   * Creates a replacer for the values that are already hidden somewhere.
   *
   * @param placeholders the placeholder of each hidden value
   */
  RepeatedValues(Map<String, String> placeholders) {
    this.all = new Replacements(placeholders);
  }

  /** Finds the repeated values, and runs the scenario to test which of them can be hidden. */
  void choose(ScenarioSpec scenario, StageHistory session, ScenarioReader reader) {
    var texts = new StringJoiner("\n");
    rewrite(
        scenario,
        text -> {
          texts.add(text);
          return text;
        });
    String whole = texts.toString();
    String names = String.join(" ", session.workloads()) + " " + String.join(" ", session.images());
    var candidates = new ArrayList<String>();
    for (String value : all.placeholders().keySet()) {
      if (occurs(value, whole)) {
        (occurs(value, names) ? needed : candidates).add(value);
      }
    }
    if (!candidates.isEmpty()) {
      var before = new ScenarioTrial(scenario, session, reader);
      Bisection.choose(
          candidates, replaced, () -> isNoWorse(hide(scenario), before, session, reader));
      candidates.removeAll(replaced);
      needed.addAll(candidates);
    }
  }

  private boolean occurs(String value, String text) {
    return !all.only(value::equals).in(text).equals(text);
  }

  private static boolean isNoWorse(
      ScenarioSpec changed, ScenarioTrial before, StageHistory session, ScenarioReader reader) {
    try {
      return new ScenarioTrial(changed, session, reader).failures() <= before.failures();
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /** Returns the number of hidden values that stay readable in another place. */
  int needed() {
    return needed.size();
  }

  ScenarioSpec hide(ScenarioSpec scenario) {
    return rewrite(scenario, all.only(replaced::contains)::in);
  }

  String hideInNote(String note) {
    return all.forProse().only(value -> !needed.contains(value)).in(note);
  }

  /** Changes each word of the commands, their expected errors, and the files with their names. */
  private static ScenarioSpec rewrite(ScenarioSpec scenario, UnaryOperator<String> change) {
    var files = new TreeMap<String, String>();
    scenario
        .files()
        .inline()
        .forEach((name, text) -> files.put(change.apply(name), change.apply(text)));
    var steps = new ArrayList<Step>();
    for (Step step : scenario.steps()) {
      steps.add(
          step.action() instanceof Action.Command command
              ? step.doing(rewrite(command, change))
              : step);
    }
    return scenario.but().files(new ScenarioFiles(files, Optional.empty())).steps(steps).build();
  }

  private static Action rewrite(Action.Command command, UnaryOperator<String> change) {
    if (command.isShell()) {
      return command.with(command.on(), change.apply(command.command()));
    }
    List<String> typed = DockerCommandLine.parse(command.command());
    var words = new ArrayList<>(typed);
    for (int i = 0; i < words.size(); i++) {
      // Skip the first two words if they name the command, as in "secret create".
      if (i > 1 || !words.get(i).matches("[a-z]+")) {
        words.set(i, change.apply(words.get(i)));
      }
    }
    return new Action.Command(
        command.program(),
        command.on(),
        words.equals(typed) ? command.command() : DockerCommandLine.ofStep(words),
        command.shows(),
        command.lacks(),
        command.refused().map(change),
        command.exit(),
        command.as());
  }
}
