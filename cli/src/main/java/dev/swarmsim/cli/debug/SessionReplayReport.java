package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionBuildNotice;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionReplay;
import dev.swarmsim.server.session.SessionReplayResult;
import dev.swarmsim.server.session.TracePosition;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.record.Difference;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.record.TraceException;
import dev.swarmsim.simulator.record.TraceFile;
import dev.swarmsim.simulator.record.TraceRecord;
import dev.swarmsim.simulator.run.RunOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Replays a recorded session and reports how it compares with the recording. */
final class SessionReplayReport {
  private static final String CUT = "the recording was cut off, so the session may have continued";
  private static final int MAX_EVENTS = 12;
  private static final long RING = 65_536;

  private final SessionDirectory directory;
  private final Simulator simulator;
  private final CliContext context;
  private final Paint paint;
  private final List<String> lines = new ArrayList<>();

  SessionReplayReport(
      SessionDirectory directory, Simulator simulator, CliContext context, Paint paint) {
    this.directory = directory;
    this.simulator = simulator;
    this.context = context;
    this.paint = paint;
  }

  /** Returns the report after {@link #run}. */
  List<String> lines() {
    return lines;
  }

  /**
   * Replays the session.
   *
   * @return the exit code
   * @throws UserErrorException if the session cannot be read, or on Ctrl-C
   */
  int run() {
    Session session = Session.read(directory, simulator.reader());
    var other = new SessionBuildNotice(session.past().header());
    lines.addAll(other.line());
    SessionReplayResult replayed;
    try {
      replayed =
          SessionReplay.run(
              session.past(),
              session.scenario(),
              RunOptions.DEFAULT,
              EngineServer.handlers(session.scenario().cluster(), simulator.reader()),
              Files.exists(directory.trace()) ? TraceBuffer.whole() : TraceBuffer.lastOf(RING),
              !other.isOther(),
              context.interrupted(),
              new ThreadedHost());
    } catch (CancellationException enough) {
      throw Session.interrupted();
    }
    verdict(session.scenario().name(), replayed);
    replayed.diverged().ifPresent(stretch -> addDivergence(stretch, replayed));
    SessionBuildNotice.responses(replayed.differingResponses()).forEach(this::add);
    if (!replayed.failure().isEmpty()) {
      add("the simulation failed: " + replayed.failure());
    }
    replayed
        .violations()
        .forEach(breach ->
            add(
                "check broken at %s: %s: %s"
                    .formatted(
                        VirtualTimes.clock(breach.timeNanos() - replayed.beganNanos()),
                        breach.check(),
                        breach.text())));
    addEnding(session.past(), replayed);
    return replayed.same() ? ExitCode.SUCCESS : ExitCode.REPLAY_DIFFERED;
  }

  private void verdict(String name, SessionReplayResult replayed) {
    TracePosition reached = replayed.reached();
    String what =
        String.format(
            Locale.ROOT,
            "%s: %s, %s, %,d events, trace %s, %s virtual",
            name,
            Prose.count(replayed.calls(), "request"),
            Prose.count(replayed.responses(), "response"),
            reached.events(),
            reached.hash(),
            VirtualTimes.clock(reached.atNanos() - replayed.beganNanos()));
    lines.add(
        replayed.same()
            ? paint.good("replayed") + "  " + what + ": all identical"
            : paint.bad("differs") + "   " + what);
  }

  /** Reports how the recording ended, unless it ended cleanly. */
  private void addEnding(SessionFile file, SessionReplayResult replayed) {
    String end = file.lines().isEmpty() ? CUT : end(file.lines().getLast());
    if (!end.isEmpty() && replayed.diverged().isEmpty()) {
      add(end + (file.torn() ? "; its incomplete last line is ignored" : ""));
    }
  }

  private static String end(SessionLine last) {
    return switch (last) {
      case SessionLine.Closed closed -> "";
      case SessionLine.Failed failed -> "the recording ends with a failure: " + failed.text();
      case SessionLine.Full full -> "the recording reached its size limit before the session ended";
      case SessionLine.Call call -> CUT;
      case SessionLine.Response response -> CUT;
      case SessionLine.Opened opened -> CUT;
      case SessionLine.Sent sent -> CUT;
      case SessionLine.Ended ended -> CUT;
      case SessionLine.Disconnected gone -> CUT;
      case SessionLine.Checkpoint passed -> CUT;
    };
  }

  private void addDivergence(SessionReplayResult.EventRange stretch, SessionReplayResult replayed) {
    Optional<Difference> exact = exact(replayed.events());
    if (exact.isPresent()) {
      exact.get().lines("recorded", "now").forEach(this::add);
      return;
    }
    add(
        String.format(
            Locale.ROOT,
            "first difference: between events %,d and %,d; identical up to event %,d",
            stretch.equal() + 1,
            stretch.differsBy(),
            stretch.equal()));
    List<TraceRecord> now = replayed.events().from(stretch.equal() + 1);
    add("events in this replay:");
    now.stream().limit(MAX_EVENTS).forEach(record -> add("  " + text(record, replayed)));
    add("the original events were not recorded, or were lost when the process was killed");
  }

  private static String text(TraceRecord record, SessionReplayResult replayed) {
    return new TraceRecord(
            record.number(),
            record.timeNanos() - replayed.beganNanos(),
            record.node(),
            record.what(),
            record.detail(),
            record.hash())
        .text();
  }

  /** Returns the first event that differs, if the recorded trace contains it. */
  private Optional<Difference> exact(TraceBuffer now) {
    if (!Files.exists(directory.trace())) {
      return Optional.empty();
    }
    try (BufferedReader reader = Files.newBufferedReader(directory.trace())) {
      TraceFile recorded = TraceFile.readPartial(reader.lines());
      return Difference.between(recorded, now)
          .filter(found -> found.exact() && found.one().isPresent());
    } catch (IOException unreadable) {
      add("cannot read \"%s\": %s".formatted(directory.trace(), unreadable.getMessage()));
    } catch (TraceException broken) {
      add("cannot use \"%s\": %s".formatted(directory.trace(), broken.getMessage()));
    }
    return Optional.empty();
  }

  private void add(String text) {
    text.lines().forEach(line -> lines.add("  " + line));
  }
}
