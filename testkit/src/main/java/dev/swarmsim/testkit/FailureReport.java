package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saves the scenario of a failed test, and adds its explanation and its file to the test's error.
 */
final class FailureReport {
  private final String test = FailureFiles.callingTest();
  private final ScenarioSpec recorded;
  private final List<String> omissions;
  private final FailedCheck check;
  private final long failedNanos;

  FailureReport(TestRecording recording, FailedCheck check, long failedNanos) {
    this.recorded =
        recording.scenario(check, failedNanos).but().about("A failure of " + test + ".").build();
    this.omissions = recording.omissions();
    this.check = check;
    this.failedNanos = failedNanos;
  }

  /** Returns the error to throw. In a property, the report waits until jqwik has shrunk it. */
  AssertionError attachTo(AssertionError error) {
    return RunningProperty.defer(error, this) ? error : appendTo(error);
  }

  BrokenInvariantException attachTo(BrokenInvariantException error) {
    if (!RunningProperty.defer(error, this)) {
      suppressIn(error);
    }
    return error;
  }

  /** Returns a copy of an error whose message ends with this report. */
  AssertionError appendTo(AssertionError error) {
    var reported = new AssertionError(error.getMessage() + text());
    reported.setStackTrace(error.getStackTrace());
    Stream.of(error.getSuppressed()).forEach(reported::addSuppressed);
    return reported;
  }

  /** Adds this report to an error whose message cannot be changed. */
  void suppressIn(Throwable error) {
    String text = text();
    if (!text.isEmpty()) {
      error.addSuppressed(new ScenarioHint(text));
    }
  }

  private String text() {
    var lines = new ArrayList<String>();
    try {
      Replay replay = Replay.of(recorded, check, failedNanos);
      lines.addAll(replay.explanation());
      Optional<Path> directory = FailureFiles.directory();
      if (directory.isPresent()) {
        lines.addAll(describe(replay, FailureFiles.write(directory.get(), test, replay.yaml())));
      }
    } catch (IOException | RuntimeException unsaved) {
      // This must not hide the failure of the test.
      lines.add("the scenario could not be saved: " + unsaved);
    }
    return lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
  }

  private List<String> describe(Replay replay, Path file) {
    var lines = new ArrayList<String>();
    lines.add("scenario: " + file);
    lines.add(
        replay
            .difference()
            .map(difference -> "it does not fail in the same way: " + difference)
            .orElse("it fails in the same way; open it with swarmsim run, report or step"));
    omissions.forEach(omission -> lines.add("it lacks " + omission));
    return lines;
  }

  private static final class ScenarioHint extends Exception {
    private static final long serialVersionUID = 1L;

    ScenarioHint(String text) {
      super(text, null, false, false);
    }
  }
}
