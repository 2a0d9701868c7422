package dev.swarmsim.simulator.run;

import java.util.function.Consumer;

/**
 * One line of a run's log.
 *
 * @deprecated use {@link RunLogLine}
 */
@Deprecated
public record StoryLine(long timeNanos, Kind kind, String node, String text) {
  /** The constants of {@link RunLogLine.Kind} that were released under this name. */
  public enum Kind {
    FAULT,
    COMMAND,
    LATE,
    OUTPUT,
    RAFT,
    NODE,
    TASK,
    CHECK
  }

  static StoryLine of(RunLogLine line) {
    Kind kind =
        switch (line.kind()) {
          case FAULT -> Kind.FAULT;
          case COMMAND -> Kind.COMMAND;
          case LATE -> Kind.LATE;
          case OUTPUT -> Kind.OUTPUT;
          case RAFT -> Kind.RAFT;
          case NODE -> Kind.NODE;
          case TASK -> Kind.TASK;
          case CHECK -> Kind.CHECK;
        };
    return new StoryLine(line.timeNanos(), kind, line.node(), line.text());
  }

  static Consumer<RunLogLine> adapt(Consumer<StoryLine> log) {
    return line -> log.accept(of(line));
  }

  RunLogLine toRunLogLine() {
    return new RunLogLine(timeNanos, RunLogLine.Kind.valueOf(kind.name()), node, text);
  }
}
