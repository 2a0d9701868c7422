package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpAnswer;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.Optional;

/** Compares trace positions only at inputs, which is enough to detect that a replay diverged. */
final class MarkComparison implements JournalReplayer.Comparison {
  private final AnswerDifferences answers = new AnswerDifferences();
  private Optional<Mark> diverged = Optional.empty();

  @Override
  public void reached(Mark expected, Mark actual) {
    if (diverged.isEmpty() && !expected.equals(actual)) {
      diverged = Optional.of(expected);
    }
  }

  /**
   * Also considers responses: ids and versions are not in the trace, but later requests use them.
   */
  @Override
  public boolean diverged() {
    return diverged.isPresent() || answers.any();
  }

  @Override
  public boolean endsThere() {
    return false;
  }

  @Override
  public void submitted(Exchange recorded) {
    answers.submitted(recorded);
  }

  @Override
  public void answered(Exchange recorded, HttpAnswer answer, WorldStage stage) {
    answers.answered(recorded, answer, stage, true);
  }

  /** Returns the result so far. */
  Relived relived(long requests, WorldStage stage) {
    return new Relived(requests, diverged, answers.linesAtTheEnd(stage), answers.otherTexts());
  }
}
