package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.Optional;

/** Compares trace positions only at inputs, which is enough to detect that a replay diverged. */
final class PositionComparison implements JournalReplayer.Comparison {
  private final ResponseDifferences responses = new ResponseDifferences();
  private Optional<TracePosition> diverged = Optional.empty();

  @Override
  public void reached(TracePosition expected, TracePosition actual) {
    if (diverged.isEmpty() && !expected.equals(actual)) {
      diverged = Optional.of(expected);
    }
  }

  /**
   * Also considers responses: ids and versions are not in the trace, but later requests use them.
   */
  @Override
  public boolean diverged() {
    return diverged.isPresent() || responses.any();
  }

  @Override
  public boolean stopsAtDivergence() {
    return false;
  }

  @Override
  public void submitted(Exchange recorded) {
    responses.submitted(recorded);
  }

  @Override
  public void noted(Exchange recorded, String difference, WorldStage stage) {
    responses.noted(recorded, difference, stage);
  }

  @Override
  public void responded(Exchange recorded, HttpResponse response, WorldStage stage) {
    responses.responded(recorded, response, stage, true);
  }

  /** Returns the result so far. */
  RestoreResult result(long requests, WorldStage stage) {
    return new RestoreResult(
        requests, diverged, responses.linesAtTheEnd(stage), responses.otherTexts());
  }
}
