package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.cluster.steps.StepVerdict;
import dev.swarmsim.simulator.diagnosis.PendingReaction;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.read.WorkloadTypos;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds, at the end of a run, the passes that have tested nothing, or less than they seem to. */
final class PassReview {
  /** The subject of a finding that belongs to no check. */
  static final String EARLY_END = "the run ended before the cluster had reacted to its last fault";

  private final ScenarioSpec written;
  private final SimStage stage;
  private final Ledger ledger;
  private final List<Condition> conditions;
  private final ConditionSubjects subjects = new ConditionSubjects();

  /**
   * @param written the scenario before its random choices, which other seeds make differently
   */
  PassReview(ScenarioSpec written, SimStage stage, Ledger ledger) {
    this.written = written;
    this.stage = stage;
    this.ledger = ledger;
    this.conditions = written.expect().claims().stream().map(Claim::that).toList();
    var watched = new ArrayList<>(conditions);
    written.expect().sometimes().forEach(goal -> goal.that().ifPresent(watched::add));
    written
        .exercise()
        .ifPresent(task -> task.goals().forEach(goal -> watched.add(goal.condition())));
    if (!watched.isEmpty()) {
      stage.watchedBy(subjects);
      watched.forEach(subjects::watch);
    }
  }

  boolean hadItsSubjects(Condition that) {
    return subjects.missingIn(that).isEmpty();
  }

  void review(Claim claim, int number) {
    for (ConditionSubjects.Missing missing : subjects.missingIn(claim.that())) {
      if (missing.name().filter(this::occurs).isEmpty()) {
        ledger.leaveOpen(
            number,
            missing.why() + (missing.name().isEmpty() ? "" : ", and no command or file names it"));
        return;
      }
      ledger.note(Ledger.NOT_CHECKED, number, missing.why());
    }
    if (claim.form() == Claim.Form.ALWAYS || claim.form() == Claim.Form.NEVER) {
      return;
    }
    // The id of a step with "when" stands for the start of its wait, which is easily misread.
    for (Step step : written.steps()) {
      if (step.when().isPresent()
          && step.id().isPresent()
          && step.atNanos() == claim.fromNanos()
          && precedes(number, step)) {
        ledger.note(
            Ledger.NOT_CHECKED,
            number,
            "it was decided before step \"%s\" ran, whose id stands for the start of its wait"
                .formatted(step.id().get()));
      }
    }
  }

  /** Returns whether a check was decided before that of a step. */
  private boolean precedes(int number, Step step) {
    String title =
        StepVerdict.title(step.doing(stage.orchestrator().words().spelled(step.action())));
    List<CheckResult> results = ledger.results();
    long decidedNanos = results.get(number).timeNanos().orElseThrow();
    return results.stream()
        .anyMatch(check ->
            check.name().equals(title) && check.timeNanos().orElse(Long.MAX_VALUE) >= decidedNanos);
  }

  /** A mistyped image never gets its behaviour, so a bad release would pass as a good one. */
  void reviewImages() {
    if (conditions.isEmpty() || written.swarm().isPresent()) {
      return;
    }
    for (String image : written.containers().images().keySet()) {
      String[] nameAndTag = image.substring(image.lastIndexOf('/') + 1).split("[:@]", -1);
      if (!Stream.of(nameAndTag).allMatch(word -> word.equals("latest") || occurs(word))) {
        ledger.note(Ledger.WARNING, "images", "no command or file names " + image);
      }
    }
  }

  private boolean occurs(String name) {
    return WorkloadTypos.occursIn(written, name) || WorkloadTypos.occursIn(stage.scenario(), name);
  }

  /** Notes a reaction that is still to come. A test of liveness waits for the reactions itself. */
  void reviewEnd() {
    if (written.liveness().isPresent()
        || stage.scenario().steps().stream().noneMatch(step -> step.action() instanceof Fault)) {
      return;
    }
    List<String> workloads =
        conditions.stream().flatMap(that -> that.services().stream()).distinct().toList();
    PendingReaction.in(stage.cluster(), workloads)
        .ifPresent(pending ->
            ledger.note(
                Ledger.WARNING,
                EARLY_END,
                pending.clause(stage.orchestrator().words()) + "; set a later \"ends\""));
  }
}
