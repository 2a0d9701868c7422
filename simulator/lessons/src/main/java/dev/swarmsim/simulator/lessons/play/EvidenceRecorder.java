package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.explain.ElectionRecorder;
import dev.swarmsim.simulator.scenario.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Observes a stage and turns what happened into {@link Evidence}. */
final class EvidenceRecorder implements Observer {
  /** Progress lines, which docker overwrites on a terminal. */
  private static final Pattern PROGRESS =
      Pattern.compile("(overall progress|verify|rollback|[0-9a-f]{12}):.*");

  private static final Pattern TASK_PROGRESS = Pattern.compile("[0-9]+/[0-9]+:.*");

  /** The first line of an election in an explanation, which starts with its time. */
  private static final Pattern ELECTION = Pattern.compile(" *[0-9].*");

  private final WorldStage stage;
  private final ReplicationLog messages = new ReplicationLog();
  private final RecentLines log = new RecentLines();
  private final RecentLines output = new RecentLines();
  private Optional<FaultBegan> began = Optional.empty();
  private Optional<CommandEnd> ended = Optional.empty();
  private int electionsSeen;

  private EvidenceRecorder(WorldStage stage) {
    this.stage = stage;
  }

  static EvidenceRecorder attachedTo(WorldStage stage) {
    var recorder = new EvidenceRecorder(stage);
    stage.watchedBy(recorder);
    stage.watchedBy(recorder.messages);
    return recorder;
  }

  @Override
  public void logged(RunLogLine line) {
    switch (line.kind()) {
      case OUTPUT -> output.add(line.text());
      case FAULT, RAFT, NODE, TASK ->
          log.add(
              "%10s  %s"
                  .formatted(
                      VirtualTimes.clock(line.timeNanos() - stage.beganNanos()),
                      (line.node() + " " + line.text()).strip()));
      case COMMAND, LATE, CHECK -> {}
    }
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    began = began.or(() -> Optional.of(fault));
  }

  @Override
  public void commandEnded(CommandEnd end) {
    if (began.filter(action -> action.timeNanos() == end.startNanos()).isPresent()) {
      ended = Optional.of(end);
    }
  }

  /** Discards the log, the elections and the messages so far. */
  void clear() {
    log.drain();
    messages.drain();
    newElections();
  }

  /** Starts recording the next command or fault. */
  void beginCommand() {
    began = Optional.empty();
    ended = Optional.empty();
    output.drain();
    messages.drain();
  }

  /** Returns the command or fault since {@link #beginCommand}, with its targets resolved. */
  Evidence.Timed command(Action written, Optional<String> error) {
    if (ended.isPresent()) {
      CommandEnd end = ended.get();
      // The log shortens scripts and hides what looks like a password, so its line may not run.
      String line =
          written instanceof Action.Command command && command.mentions().isEmpty()
              ? typed(command)
              : end.line();
      return new Evidence.Timed(
          end.endNanos(),
          new Evidence.Command(
              end.node(), line, withFinalProgress(end.output()), end.exitCode() != 0));
    }
    return new Evidence.Timed(
        stage.nowNanos(),
        new Evidence.Command(
            "",
            began.map(FaultBegan::action).orElse(written).toString(),
            output.isEmpty() ? error.stream().toList() : output.drain(),
            error.isPresent()));
  }

  /** Returns a command as it is typed into a shell. */
  static String typed(Action.Command command) {
    return (command.isShell() ? "" : command.program() + " ") + command.command().strip();
  }

  Evidence show(LessonAction.Show view) {
    return switch (view) {
      case SWARM -> QuorumArithmetic.picture(stage);
      case LOG -> listing("Log", log.drain());
      case ELECTIONS -> listing("Elections", newElections());
      case MESSAGES -> listing("Raft messages, without heartbeats", messages.drain());
    };
  }

  private static Evidence listing(String title, List<String> lines) {
    return new Evidence.Listing(title, lines.isEmpty() ? List.of("(none)") : lines);
  }

  private List<String> newElections() {
    var fresh = new RecentLines();
    int number = 0;
    for (String line : stage.explainer().of(ElectionRecorder.SUBJECT)) {
      number += ELECTION.matcher(line).matches() ? 1 : 0;
      if (number > electionsSeen) {
        fresh.add(line);
      }
    }
    electionsSeen = number;
    return fresh.drain();
  }

  /** Returns docker's output with only the last progress line of each kind. */
  private static List<String> withFinalProgress(String output) {
    var kinds = new TreeSet<String>();
    var kept = new ArrayList<String>();
    for (String line : output.lines().toList().reversed()) {
      Matcher progress = PROGRESS.matcher(line);
      if (progress.matches()
          ? kinds.add(progress.group(1))
          : !line.isBlank() && !TASK_PROGRESS.matcher(line).matches()) {
        kept.add(line.stripTrailing());
      }
    }
    return kept.reversed();
  }
}
