package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.text.NaturalOrder;
import dev.swarmsim.simulator.text.Suggestions;
import dev.swarmsim.simulator.text.VirtualTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Formats the explanations in a {@link Chronicle} as lines of text: the output of {@code explain}.
 */
public final class Accounts {
  /** The subject that selects all elections. */
  public static final String ELECTIONS = "elections";

  private static final String MARGIN = "            ";

  private final Chronicle chronicle;
  private final long originNanos;

  /** Creates a formatter that shows times relative to virtual time 0. */
  public Accounts(Chronicle chronicle) {
    this(chronicle, 0);
  }

  /**
   * Creates a formatter that shows times relative to an origin.
   *
   * @param originNanos the virtual time that is shown as 0:00
   */
  public Accounts(Chronicle chronicle, long originNanos) {
    this.chronicle = chronicle;
    this.originNanos = originNanos;
  }

  /**
   * Explains a subject: {@code elections}, a service ({@code web}), or a task by name ({@code
   * web.3}) or by an id prefix of at least 6 characters. If policies decided the state of a service
   * or task, the last lines name each setting, its value and what to change.
   *
   * @throws UnknownSubjectException if the subject never existed; suggests the closest name
   */
  public List<String> of(String subject) {
    if (subject.equals(ELECTIONS)) {
      return elections();
    }
    List<Moment> service = chronicle.service(subject);
    if (!service.isEmpty()) {
      return concluded(service(subject, service), chronicle.serviceConclusions(subject));
    }
    List<TaskLife> tasks = chronicle.tasks(subject);
    if (!tasks.isEmpty()) {
      return concluded(
          tasks.stream().flatMap(history -> task(history).stream()).toList(),
          chronicle.taskConclusions(tasks));
    }
    throw new UnknownSubjectException(subject, nearest(subject));
  }

  private static List<String> concluded(List<String> history, List<Conclusion> conclusions) {
    var lines = new ArrayList<>(history);
    for (Conclusion conclusion : conclusions) {
      lines.add("conclusion: " + conclusion.effect());
      lines.add("   setting: " + conclusion.setting());
      lines.add(" to change: " + conclusion.remedy());
    }
    return lines;
  }

  private Optional<String> nearest(String subject) {
    var known = new ArrayList<String>();
    known.add(ELECTIONS);
    known.addAll(chronicle.services());
    chronicle.tasks().stream().map(TaskLife::name).distinct().forEach(known::add);
    return Suggestions.nearest(subject, known);
  }

  private List<String> elections() {
    List<Election> elections = chronicle.elections();
    return elections.isEmpty()
        ? List.of("no election has started yet")
        : elections.stream().flatMap(election -> election(election).stream()).toList();
  }

  private List<String> election(Election election) {
    var lines = new ArrayList<String>();
    lines.add(
        at(
            election.startedNanos(),
            String.format(
                Locale.ROOT,
                "%s %s term %d: %s",
                election.candidate(),
                election.preVote() ? "starts a pre-vote for" : "starts an election for",
                election.term(),
                election.cause())));
    for (Election.Vote vote : election.votes()) {
      lines.add(
          MARGIN
              + "%s votes %s: %s"
                  .formatted(vote.voter(), vote.granted() ? "yes" : "no", vote.reason()));
    }
    for (String voter : election.silent()) {
      lines.add(
          MARGIN
              + voter
              + " has not replied to the candidate"
              + chronicle.obstacle(election, voter).map(why -> ": " + why).orElse(""));
    }
    long yes = 1 + election.votes().stream().filter(Election.Vote::counts).count();
    String count =
        String.format(
            Locale.ROOT,
            "%s of %s, %d needed",
            yes == 1 ? "1 vote" : yes + " votes",
            election.managers() == 1 ? "1 manager" : election.managers() + " managers",
            election.quorum());
    lines.add(
        MARGIN
            + election
                .outcome()
                .map(
                    outcome ->
                        "%s after %s with %s: %s"
                            .formatted(
                                outcome.won() ? "won" : "lost",
                                Quantities.duration(outcome.timeNanos() - election.startedNanos()),
                                count,
                                outcome.how()))
                .orElse("still open with " + count));
    return lines;
  }

  private List<String> service(String name, List<Moment> events) {
    var lines = new ArrayList<String>();
    lines.add("service " + name);
    events.forEach(event -> lines.add(line(event)));
    List<TaskLife> tasks =
        chronicle.tasks().stream()
            .filter(history -> history.service().equals(name) && !history.forgotten())
            .sorted(Comparator.comparing(TaskLife::name, NaturalOrder.INSTANCE))
            .toList();
    lines.add("latest event of each task");
    for (TaskLife history : tasks) {
      Moment last = history.moments().getLast();
      lines.add(line(new Moment(last.timeNanos(), history.name() + " " + last.what(), last.why())));
    }
    return lines;
  }

  private List<String> task(TaskLife history) {
    var lines = new ArrayList<String>();
    lines.add("task %s (%s)".formatted(history.name(), history.id()));
    history.moments().forEach(event -> lines.add(line(event)));
    chronicle.waiting(history.id()).forEach(reason -> lines.add(MARGIN + reason));
    return lines;
  }

  private String line(Moment event) {
    return at(
        event.timeNanos(),
        event.why().isEmpty() ? event.what() : event.what() + ": " + event.why());
  }

  private String at(long nanos, String text) {
    return "%10s  %s".formatted(VirtualTimes.clock(nanos - originNanos), text);
  }
}
