package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Records the elections of all Raft groups of a cluster, with the reason for each vote. */
public final class ElectionRecorder {
  /** The subject of {@code explain} that selects them. */
  public static final String SUBJECT = "elections";

  private final Map<String, Elections> groups = new TreeMap<>();
  private final BiFunction<String, String, Optional<String>> obstacles;
  private String voterNoun = "manager";

  /** Creates a recorder; see {@link Reasons#obstacle}. */
  public ElectionRecorder(BiFunction<String, String, Optional<String>> obstacles) {
    this.obstacles = obstacles;
  }

  public void started(String group, RaftStart start) {
    groups.forEach((name, recorded) -> {
      if (name.equals(group)) {
        recorded.started(start);
      } else {
        recorded.startedElsewhere(start);
      }
    });
  }

  public void stepped(String group, RaftStep step) {
    groups.computeIfAbsent(group, _ -> new Elections(obstacles, voterNoun)).stepped(step);
  }

  /** Returns all elections, ordered by start time. */
  public List<ElectionHistory> all() {
    return groups.values().stream()
        .flatMap(group -> group.all().stream())
        .sorted(Comparator.comparingLong(ElectionHistory::startedNanos))
        .toList();
  }

  /** Sets what a voter is called, such as {@code etcd member}. */
  public void callVoters(String noun) {
    voterNoun = noun;
  }

  /** Adds all elections to a text. */
  public void explain(ExplanationText text) {
    List<ElectionHistory> elections = all();
    if (elections.isEmpty()) {
      text.title("no election has started yet");
    }
    elections.forEach(election -> explain(election, text));
  }

  private void explain(ElectionHistory election, ExplanationText text) {
    text.at(
        election.startedNanos(),
        "%s %s term %s: %s"
            .formatted(
                election.candidate(),
                election.preVote() ? "starts a pre-vote for" : "starts an election for",
                election.term(),
                election.cause()));
    for (ElectionHistory.Vote vote : election.votes()) {
      text.detail(
          "%s votes %s: %s".formatted(vote.voter(), vote.granted() ? "yes" : "no", vote.reason()));
    }
    for (String voter : election.silent()) {
      text.detail(
          voter
              + " has not replied to the candidate"
              + obstacle(election, voter).map(why -> ": " + why).orElse(""));
    }
    long yes = 1 + election.votes().stream().filter(ElectionHistory.Vote::counts).count();
    String count =
        "%s of %s, %s needed"
            .formatted(
                Prose.count(yes, "vote"),
                Prose.count(election.managers(), voterNoun),
                election.quorum());
    text.detail(
        election
            .outcome()
            .map(outcome ->
                "%s after %s with %s: %s"
                    .formatted(
                        outcome.won() ? "won" : "lost",
                        Quantities.duration(outcome.timeNanos() - election.startedNanos()),
                        count,
                        outcome.how()))
            .orElse("still open with " + count));
  }

  /** Returns what kept a voter from replying when an election started, as a clause. */
  private Optional<String> obstacle(ElectionHistory election, String voter) {
    return groups.values().stream()
        .flatMap(group -> group.obstacle(election, voter).stream())
        .findFirst();
  }
}
