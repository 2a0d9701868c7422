package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Adds the parts of the originally opened scenario to a saved session: the name, the description,
 * the expectations (also those of steps), and the steps that have not run yet. So a fix for a
 * failure that was shared as a scenario is saved with the same expectations.
 */
final class OpenedParts {
  private final ScenarioSpec opened;
  private final StageHistory history;
  private final List<Step> steps;
  private final Set<Integer> restored = new TreeSet<>();
  private final List<String> outdatedNotes = new ArrayList<>();
  private boolean hasLaterSteps;

  private OpenedParts(ScenarioSpec saved, ScenarioSpec opened, StageHistory history) {
    this.opened = opened;
    this.history = history;
    this.steps = new ArrayList<>(saved.steps());
  }

  /**
   * @param saved the session with its exact times
   * @param notes receives what the result keeps or lacks
   */
  static ScenarioSpec addTo(
      ScenarioSpec saved,
      ScenarioSpec opened,
      StageHistory history,
      ScenarioReader reader,
      List<String> notes) {
    var parts = new OpenedParts(saved, opened, history);
    for (int i = 0; i < opened.steps().size(); i++) {
      Step step = opened.steps().get(i);
      parts.restore(step, step.id().orElse("step " + (i + 1)));
    }
    ScenarioSpec whole = parts.scenario(saved);
    Optional<String> problem = ScenarioWriter.problem(whole, reader);
    if (problem.isPresent()) {
      notes.add(
          "left out: the expectations and later steps of the opened scenario, because "
              + problem.get());
      return saved;
    }
    notes.removeIf(note -> parts.outdatedNotes.stream().anyMatch(note::startsWith));
    if (parts.hasLaterSteps) {
      notes.add("kept: the later steps and the files of the opened scenario, with any secrets");
    }
    return whole;
  }

  private void restore(Step written, String id) {
    List<FaultBegan> runs = history.began.stream().filter(one -> one.id().equals(id)).toList();
    runs.forEach(run -> restorePast(written, run));
    // This includes a step that found no target: it has not begun, and will find none again.
    if (runs.isEmpty()) {
      hasLaterSteps = true;
      restored.add(steps.size());
      steps.add(written);
    }
  }

  /** Restores a past step. The saved command stays: it has resolved targets and no secrets. */
  private void restorePast(Step written, FaultBegan run) {
    Optional<String> id = written.id().filter(_ -> written.when().isEmpty());
    for (int i = 0; i < steps.size(); i++) {
      Step saved = steps.get(i);
      Optional<Action> action = merged(saved.action(), run.action());
      if (saved.atNanos() == run.timeNanos() && action.isPresent() && restored.add(i)) {
        steps.set(
            i,
            new Step(
                id.or(saved::id),
                saved.atNanos(),
                action.get(),
                saved.forNanos(),
                written.line(),
                written.mayFail(),
                Optional.empty(),
                written.mayBeUntested() && written.when().isEmpty()));
        return;
      }
    }
    if (!(run.action() instanceof Fault || run.action() instanceof Action.Command)) {
      restored.add(steps.size());
      outdatedNotes.add("left out: " + SessionSteps.query(run.action()));
      steps.add(
          new Step(
              id,
              run.timeNanos(),
              run.action(),
              run.forNanos(),
              written.line(),
              written.mayFail(),
              Optional.empty(),
              written.mayBeUntested() && written.when().isEmpty()));
    }
  }

  private static Optional<Action> merged(Action saved, Action written) {
    if (saved instanceof Action.Command typed && written instanceof Action.Command expected) {
      if (expected.isShell() && !typed.isShell() && typed.on().equals(expected.on())) {
        // A shell line with a single plain command was saved as a step of that command.
        return Optional.of(expected.with(typed.on(), typed.program() + " " + typed.command()));
      }
      boolean same = typed.program().equals(expected.program()) && typed.on().equals(expected.on());
      return same ? Optional.of(expected.with(typed.on(), typed.command())) : Optional.empty();
    }
    return saved.getClass().equals(written.getClass()) ? Optional.of(saved) : Optional.empty();
  }

  private ScenarioSpec scenario(ScenarioSpec saved) {
    steps.sort(Comparator.comparingLong(Step::atNanos));
    var files = new TreeMap<>(saved.files().inline());
    if (hasLaterSteps) {
      opened.files().inline().forEach(files::putIfAbsent);
    }
    ScenarioSpec.Builder whole =
        saved
            .but()
            .name(opened.name())
            .about(opened.about())
            .steps(steps)
            .files(new ScenarioFiles(files, Optional.empty()))
            .workload(opened.workload())
            .liveness(opened.liveness())
            .end(opened.end())
            .verdict(opened.verdict());
    if (!opened.expect().equals(Expectations.none())
        || hasLaterSteps
        || opened.replay().isPresent()) {
      whole.expect(opened.expect()).seen(opened.seen()).replay(opened.replay());
    }
    return whole.endsNanos(Math.max(saved.endsNanos(), opened.endsNanos())).build();
  }
}
