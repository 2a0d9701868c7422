package dev.swarmsim.browser.batch;

import dev.swarmsim.browser.worker.WorkerSession;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A worker's session with a scripted real clock, so that its responses repeat. */
final class ScriptedSession {
  private final WorkerSession session;
  private final List<String> responses = new ArrayList<>();
  private long realNanos;

  ScriptedSession(String scenario) throws ScenarioException {
    this.session = new WorkerSession(scenario, () -> realNanos);
  }

  /** Returns the responses that arrive within some real time, without the random ids of worlds. */
  String request(String json, long millis) {
    responses.clear();
    session.request(json, (status, text) -> responses.add(status + " " + text));
    takeTurns();
    realNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    takeTurns();
    return String.join("", responses).replaceAll("\"world\":\"[0-9a-f]+\"", "");
  }

  private void takeTurns() {
    while (session.turn() == 0) {
      // An event at the present time runs only once the clock has moved.
      realNanos++;
    }
  }
}
