package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a trial, from one or more runs.
 *
 * @param run the run that shows it
 * @param doubt why it is undecided
 */
record TrialVerdict(SweepTrial trial, RunOutcome run, Optional<String> doubt) {
  private static final int MAX_RUNS = 4;

  /** Runs a trial once. */
  interface Runner {
    RunOutcome run(boolean patient) throws InterruptedException;
  }

  /** Runs a trial until it has passed, or has failed twice in the same way. */
  static TrialVerdict decide(SweepTrial trial, Runner runner) throws InterruptedException {
    var failed = new ArrayList<RunOutcome>();
    for (int runs = 1; ; runs++) {
      RunOutcome run = runner.run(runs > 1);
      if (run.fired() && run.doubt().isEmpty()) {
        if (run.failed()
            ? occursAgain(run, failed)
            : failed.isEmpty() || (runs == 2 && isSlowRepair(run, failed.getFirst()))) {
          return new TrialVerdict(trial, run, Optional.empty());
        } else if (run.failed()) {
          failed.add(run);
        }
      }
      // A program that does not resume has already had the whole timeout.
      if (runs == MAX_RUNS || run.has(Deviation.Kind.NOT_RESUMED::equals)) {
        return undecided(trial, run, failed);
      }
    }
  }

  private static boolean occursAgain(RunOutcome run, List<RunOutcome> failed) {
    return failed.stream()
        .anyMatch(earlier -> Deviation.alike(earlier.deviations(), run.deviations()));
  }

  /** A slow program explains the failure of a first run, which is not patient. */
  private static boolean isSlowRepair(RunOutcome second, RunOutcome first) {
    return second.slow() && !first.has(Deviation.Kind::isIrreparable);
  }

  private static TrialVerdict undecided(
      SweepTrial trial, RunOutcome last, List<RunOutcome> failed) {
    if (!failed.isEmpty()) {
      return new TrialVerdict(
          trial,
          failed.getLast(),
          Optional.of("a failure did not occur again when its trial was repeated"));
    }
    String unfired =
        last.failed()
            ? "the program deviated before the fault, so it is not repeatable"
            : "the fault never fired, because the program did not repeat that request";
    return new TrialVerdict(trial, last, Optional.of(last.doubt().orElse(unfired)));
  }

  /**
   * Returns whether the program never sent the trial's read. Reads often depend on how events are
   * batched.
   */
  boolean missedItsRead() {
    return trial.fault() == SweepFault.FAIL_READ && !run.fired() && !run.failed();
  }

  boolean passed() {
    return doubt.isEmpty() && !run.failed();
  }

  boolean failed() {
    return doubt.isEmpty() && run.failed();
  }

  /** Groups trials by cause, or by the reason for doubt. */
  static List<SweepResult.Finding> group(Stream<TrialVerdict> verdicts) {
    var groups = new ArrayList<List<TrialVerdict>>();
    verdicts.forEach(verdict ->
        groups.stream()
            .filter(group -> group.stream().anyMatch(verdict::isLike))
            .findFirst()
            .ifPresentOrElse(
                group -> group.add(verdict), () -> groups.add(new ArrayList<>(List.of(verdict)))));
    return groups.stream()
        .map(group ->
            group.getFirst().finding(group.stream().map(one -> one.trial.toString()).toList()))
        .toList();
  }

  private boolean isLike(TrialVerdict other) {
    return doubt.equals(other.doubt)
        && (doubt.isPresent()
            || ((Deviation.alike(run.deviations(), other.run.deviations())
                    || shape().equals(other.shape()))
                && error().equals(other.error())));
  }

  /**
   * Returns the fault and its result with kinds in place of objects. One bug has the same shape for
   * each object that it hits.
   */
  private List<Object> shape() {
    Deviation first = Deviation.chief(run.deviations()).getFirst();
    return List.of(
        trial.fault(),
        trial.call().map(call -> call.verb() + " " + call.object().kind()),
        first.kind(),
        first.subject().split("/", 2)[0]);
  }

  /** Returns why a program is stuck, without the names and numbers in its message. */
  private String error() {
    Deviation first = Deviation.chief(run.deviations()).getFirst();
    return first.kind() == Deviation.Kind.STUCK
        ? first.detail().replaceAll("\"[^\"]*\"|(?<!\\S)\\S*[0-9_/]\\S*", "")
        : "";
  }

  private SweepResult.Finding finding(List<String> trials) {
    String sentence =
        doubt.orElseGet(() -> trial.clause() + ", " + Deviation.summary(run.deviations()));
    return new SweepResult.Finding(
        Prose.capitalized(sentence) + ".",
        trials,
        run.explanation(),
        run.lastOutput(),
        Optional.of(run.directory()));
  }
}
