package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.explain.ElectionHistory;
import dev.swarmsim.simulator.run.explain.ElectionRecorder;
import dev.swarmsim.simulator.run.explainer.Explainer;
import java.util.List;

/**
 * Writes the rows with reasons: {@code election}, and the {@code history} of a task or service. The
 * world keeps these anyway, for {@code explain}, so they are copied only when a page needs them.
 */
public final class DiagramReasons {

  private final DiagramRows rows;
  private final ObjectDrawing objects;
  private final Explainer explained;

  public DiagramReasons(DiagramRecorder diagram, Explainer explained) {
    this.rows = diagram.rows();
    this.objects = diagram.objects();
    this.explained = explained;
  }

  /**
   * Writes what is known about one subject, if anything is.
   *
   * @param subject {@code elections}, {@code task:ID} or {@code service:NAME}
   * @throws IllegalArgumentException for any other
   */
  public void write(String subject) {

    if (subject.equals(ElectionRecorder.SUBJECT)) {
      explained.elections().all().forEach(this::write);
    } else if (subject.matches("(?s)(task|service):.*")) {
      objects.writeHistory(subject);
    } else {
      throw new IllegalArgumentException(
          "expected elections, task:ID or service:NAME, not \"" + subject + "\"");
    }
  }

  private void write(ElectionHistory election) {
    JsonObject json =
        new JsonObject()
            .put("t", rows.micros(election.startedNanos()))
            .put("candidate", election.candidate())
            .put("term", election.term())
            .put("preVote", election.preVote())
            .put("cause", election.cause())
            .put("need", election.quorum())
            .put(
                "votes",
                election.votes().stream()
                    .map(vote ->
                        List.of(
                            rows.micros(vote.timeNanos()),
                            vote.voter(),
                            vote.granted(),
                            vote.reason()))
                    .toList())
            .put("silent", election.silent());
    election
        .outcome()
        .ifPresent(end ->
            json.put("outcome", List.of(rows.micros(end.timeNanos()), end.won(), end.how())));
    rows.set(
        "election",
        election.candidate() + " " + election.startedNanos() + " " + election.preVote(),
        json.build());
  }

  void writeAll() {
    write(ElectionRecorder.SUBJECT);
    objects.writeHistory("");
  }
}
