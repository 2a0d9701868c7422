package dev.swarmsim.testkit;

import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Saves the scenario of a failed test, and adds its explanation and its file to the test's error.
 */
final class FailureReport {
  private final String test;
  private final ScenarioSpec recorded;
  private final List<String> omissions;
  private final FailedCheck check;
  private final long failedNanos;

  FailureReport(TestRecording recording, FailedCheck check, long failedNanos) {
    this(
        PropertyTry.current().map(PropertyTry::test).orElseGet(FailureFiles::callingTest),
        recording,
        check,
        failedNanos);
  }

  FailureReport(String test, TestRecording recording, FailedCheck check, long failedNanos) {
    this.test = test;
    this.recorded =
        recording.scenario(check, failedNanos).but().about("A failure of " + test + ".").build();
    this.omissions = recording.omissions();
    this.check = check;
    this.failedNanos = failedNanos;
  }

  /** Returns the error to throw. In a property, the report waits until jqwik has shrunk it. */
  AssertionError attachTo(ClusterAssertionError error) {
    return PropertyTry.defer(error, this) ? error : error.explainedBy(lines());
  }

  BrokenInvariantException attachTo(BrokenInvariantException error) {
    if (!PropertyTry.defer(error, this)) {
      suppressIn(error);
    }
    return error;
  }

  /** Adds this report to the stack trace of an error whose message cannot be changed. */
  void suppressIn(Throwable error) {
    List<String> lines = lines();
    if (!lines.isEmpty()) {
      error.addSuppressed(new ScenarioHint(ClusterAssertionError.indented(lines)));
    }
  }

  /** Saves the scenario, and returns the explanation and the name of the file. */
  List<String> lines() {
    var lines = new ArrayList<String>();
    try {
      Replay replay = Replay.of(recorded, check, failedNanos);
      if (!isOwn()) {
        lines.addAll(replay.explanation());
      }
      Optional<Path> directory = FailureFiles.directory();
      if (directory.isPresent()) {
        lines.addAll(save(replay, directory.get()));
      }
    } catch (IOException | RuntimeException unsaved) {
      // This must not hide the failure of the test.
      lines.add("the scenario could not be saved: " + unsaved);
    }
    return lines;
  }

  private List<String> save(Replay replay, Path directory) throws IOException {
    Optional<String> yaml = replay.withoutSecrets(failedNanos);
    return yaml.isPresent()
        ? describe(replay, FailureFiles.write(directory, test, yaml.get()))
        : List.of("no scenario is saved, because " + SecretFreeScenario.IMPOSSIBLE);
  }

  private List<String> describe(Replay replay, Path file) {
    var lines = new ArrayList<String>();
    lines.add("scenario: " + file);
    lines.add(
        replay
            .difference()
            .map(difference -> "it does not fail in the same way: " + difference)
            .orElse(sameness() + "; open it with swarmsim run, report or step"));
    omissions.forEach(omission -> lines.add("it lacks " + omission));
    return lines;
  }

  private String sameness() {
    return isOwn()
        ? "it reaches the same state at %s, but passes, because it lacks the line of Java that failed"
            .formatted(VirtualTimes.clock(failedNanos))
        : "it fails in the same way";
  }

  /** Returns the scenario of a failed condition; empty for another failure. */
  Optional<ScenarioSpec> unmetScenario() {
    return check instanceof FailedCheck.Unmet ? Optional.of(recorded) : Optional.empty();
  }

  boolean isOwn() {
    return check instanceof FailedCheck.Own;
  }

  /** Returns what must stay the same while the failure shrinks. */
  Object kind() {
    return check instanceof FailedCheck.Invariant ? check : check.getClass();
  }

  private static final class ScenarioHint extends Exception {
    private static final long serialVersionUID = 1L;

    ScenarioHint(String text) {
      super(text, null, false, false);
    }
  }
}
