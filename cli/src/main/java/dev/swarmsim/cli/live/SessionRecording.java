package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.output.OutputDirectory;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.journal.SessionTrace;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Records the journal and trace of a session, unless recording is off. */
final class SessionRecording implements AutoCloseable {
  /** Size limit of every trace, and of a journal in a temporary directory. */
  private static final long DEFAULT_MAX_BYTES = 256L << 20;

  /** After Ctrl-C, the process has ten seconds left. */
  private static final long MAX_REWRITE_SECONDS = 5;

  private final Optional<SessionDirectory> directory;
  private final Optional<SessionJournal> journal;
  private final Optional<SessionTrace> trace;
  private boolean settled;

  private SessionRecording(
      Optional<SessionDirectory> directory,
      Optional<SessionJournal> journal,
      Optional<SessionTrace> trace) {
    this.directory = directory;
    this.journal = journal;
    this.trace = trace;
  }

  /**
   * Starts recording. An existing recording stays intact until {@link #settle}.
   *
   * @param directory where to record; empty to record nothing
   * @param header the initial state of the session
   * @throws UserErrorException if the directory is not writable
   */
  static SessionRecording begin(Optional<SessionDirectory> directory, SessionHeader header) {
    if (directory.isEmpty()) {
      return new SessionRecording(directory, Optional.empty(), Optional.empty());
    }
    SessionDirectory where = directory.get();
    long maxBytes = where.kept() ? Long.MAX_VALUE : DEFAULT_MAX_BYTES;
    try {
      // A temporary recording that is resumed in its directory stays without secrets.
      boolean isAskedFor = where.kept() && !SessionJournal.isWithoutSecrets(where.journal());
      return new SessionRecording(
          directory,
          Optional.of(
              isAskedFor
                  ? SessionJournal.begin(where.nextJournal(), header, maxBytes)
                  : SessionJournal.withoutSecrets(where.nextJournal(), header, maxBytes)),
          Optional.of(SessionTrace.begin(where.nextTrace(), header.build(), DEFAULT_MAX_BYTES)));
    } catch (IOException unwritable) {
      throw OutputDirectory.error(where.path(), IoErrorText.of(unwritable));
    }
  }

  /**
   * Moves the recording to its final name once the swarm is served, replacing the resumed one.
   *
   * @param keepReplaced whether to back up the replaced recording because it differs
   * @return the path of the backup, if any
   * @throws UserErrorException if the move fails or the recording is incomplete
   */
  Optional<Path> settle(boolean keepReplaced) {
    if (directory.filter(SessionDirectory::kept).isPresent() && stopped().isPresent()) {
      throw OutputDirectory.error(directory.orElseThrow().path(), stopped().get());
    }
    try {
      Optional<Path> replaced = Optional.empty();
      if (keepReplaced && directory.isPresent() && Files.exists(directory.get().journal())) {
        replaced = Optional.of(directory.get().keepReplaced());
      }
      if (journal.isPresent()) {
        journal.get().moveTo(directory.orElseThrow().journal());
      }
      if (trace.isPresent()) {
        trace.get().moveTo(directory.orElseThrow().trace());
      }
      settled = true;
      return replaced;
    } catch (IOException unwritable) {
      throw OutputDirectory.error(directory.orElseThrow().path(), IoErrorText.of(unwritable));
    }
  }

  /** Returns the options with the observer that writes the trace. */
  RunOptions watching(RunOptions options) {
    return trace.map(options::watchedBy).orElse(options);
  }

  /** Returns the journal that receives every request. */
  Journal journal() {
    return journal.<Journal>map(kept -> kept).orElse(Journal.NONE);
  }

  /** Returns the directory for display; empty if recording is off. */
  Optional<String> place() {
    return directory.map(where -> where.path().toString());
  }

  /** Returns the reason if recording stopped early. */
  Optional<String> stopped() {
    return journal.map(SessionJournal::stopped).filter(reason -> !reason.isEmpty());
  }

  /** Records the failure that stopped the simulation. */
  void failed(WorldStage stage, Throwable failure) {
    journal.ifPresent(kept -> kept.failed(stage, failure));
  }

  /**
   * Closes the recording, and deletes it if it is temporary and has no requests.
   *
   * @param command the command that starts swarmsim
   * @return a summary and follow-up commands to print
   */
  List<String> close(String command) {
    close();
    if (directory.isEmpty()) {
      return List.of();
    }
    if (!settled) {
      directory.get().discard();
      return List.of();
    }
    long calls = journal.map(SessionJournal::calls).orElse(0L);
    if (calls == 0 && !directory.get().kept()) {
      directory.get().remove();
      return List.of();
    }
    String program = DockerCommandLine.quote(command);
    String place = DockerCommandLine.quote(directory.get().path().toString());
    return List.of(
        "recorded "
            + Prose.count(calls, "request")
            + (keep() ? ", with placeholders for secrets; --record DIR keeps their values" : ""),
        "resume:  %s serve --resume %s".formatted(program, place),
        "report:  %s report %s -o session.html".formatted(program, place),
        "replay:  %s replay %s".formatted(program, place));
  }

  /** Completes the files, and returns whether they have placeholders. */
  private boolean keep() {
    try {
      boolean hasHidden = journal.orElseThrow().keep(Duration.ofSeconds(MAX_REWRITE_SECONDS));
      if (hasHidden) {
        Files.deleteIfExists(directory.orElseThrow().trace());
      }
      return hasHidden;
    } catch (IOException unwritable) {
      throw OutputDirectory.error(directory.orElseThrow().path(), IoErrorText.of(unwritable));
    }
  }

  @Override
  public void close() {
    try {
      if (journal.isPresent()) {
        journal.get().close();
      }
      if (trace.isPresent()) {
        trace.get().close();
      }
    } catch (IOException unwritable) {
      // Only the end of the recording is lost, and a replay reports that.
    }
  }
}
