package dev.swarmsim.browser.worker;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.saved.PlayedScenario;
import dev.swarmsim.server.saved.SavedScenario;
import dev.swarmsim.server.saved.SessionScenario;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The content of a link. Its scenario is played before it is shared, as the receiver's page will
 * play it.
 *
 * @param traceHash the hash that the receiver must get at the link's time
 * @param outcome the {@link LinkOutcome} at that time
 * @param notes what the scenario leaves out, and how it differs from the sender's session
 * @param verbatim whether the text is that of an opened file, with any secrets that it has
 */
record SharedRun(
    String scenario,
    long atNanos,
    String traceHash,
    String outcome,
    List<String> notes,
    boolean verbatim) {
  /** Shares a scenario that has been played without further input. */
  static SharedRun ofFile(String text, long atNanos, ScenarioReview review) {
    return play(text, new EventDigest(atNanos), review);
  }

  /**
   * Shares an exercise. That needs no replay, however long the student has worked, because the
   * lines of its answer are all the input.
   */
  static SharedRun ofExercise(WorldStage stage, Exercise exercise) {
    String text = ScenarioWriter.write(stage.scenario().with(exercise));
    return new SharedRun(text, stage.nowNanos(), stage.traceHash(), "", List.of(), true);
  }

  /** Shares all input of a session, also that after the link's time. */
  static SharedRun ofSession(
      Consumer<Journal> replay, long atNanos, boolean withSecrets, ScenarioReader reader) {
    var seen = new EventDigest(atNanos);
    var session = new SessionScenario();
    replay.accept(
        new Journal() {
          @Override
          public String about() {
            return session.about();
          }

          @Override
          public void began(SessionWorld world) {
            session.began(world);
            world.cluster().watchedBy(seen);
          }

          @Override
          public long called(WorldStage stage, String endpoint, HttpRequest request) {
            return session.called(stage, endpoint, request);
          }
        });
    SavedScenario saved = session.saveExactly(reader, withSecrets);

    var played = new EventDigest(atNanos);
    SharedRun run = play(saved.text(), played, new ScenarioReview(reader));
    var notes = new ArrayList<>(saved.notes());
    if (played.hash != seen.hash) {
      notes.add(
          "differs: not all messages are the same as in this session; open the link to see its"
              + " run");
    }
    return new SharedRun(saved.text(), atNanos, run.traceHash(), run.outcome(), notes, false);
  }

  private static SharedRun play(String text, EventDigest digest, ScenarioReview review) {
    ScenarioSpec scenario =
        PlayedScenario.of(review.requireRunnable("the link", text), false).scenario();
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    var outcome = new LinkOutcome(stage);
    stage.watchedBy(digest);
    stage.scheduleScenario();
    stage.runTo(Math.max(stage.nowNanos(), digest.untilNanos));
    return new SharedRun(
        text, digest.untilNanos, stage.traceHash(), outcome.digest(), List.of(), true);
  }

  Map<String, Object> json() {
    return new JsonObject()
        .put("scenario", scenario)
        .put("at", Math.ceilDiv(atNanos, 1_000))
        .put("hash", traceHash)
        .put("outcome", outcome)
        .put("notes", notes)
        .put("verbatim", verbatim)
        .build();
  }

  /**
   * Hashes a trace without the output of commands, which it has for steps but not for typed lines.
   */
  private static final class EventDigest implements Observer {
    private static final List<String> CLIENTS =
        Orchestrators.profiles().stream().map(OrchestratorProfile::client).toList();

    private final long untilNanos;
    private long hash = TraceHash.START;

    EventDigest(long untilNanos) {
      this.untilNanos = untilNanos;
    }

    @Override
    public void recorded(
        long number, long timeNanos, String node, String what, long detail, long traceHash) {
      boolean isOutput =
          CLIENTS.contains(what)
              || ScenarioCatalogue.isTool(what)
              || what.equals(ScenarioCatalogue.SHELL);
      if (timeNanos <= untilNanos && !isOutput) {
        hash = TraceHash.next(hash, timeNanos, node, what, detail);
      }
    }
  }
}
