package dev.swarmsim.cli;

import dev.swarmsim.server.session.SessionJournal;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Files of one recorded session. They have temporary names during startup, so that an existing
 * recording stays intact until the swarm is served.
 *
 * <p>When another build resumes a session it writes new files, and keeps those that were there as
 * {@code session.1.jsonl} and {@code trace.1.txt}, with the next free number.
 *
 * @param path the directory
 * @param kept whether the user chose the directory; false for a temporary one
 * @param number backup number of files that another build replaced; 0 for the current files
 */
record SessionFolder(Path path, boolean kept, int number) {
  private static final String JOURNAL = "session.jsonl";
  private static final Pattern ANY_JOURNAL = Pattern.compile("session(?:\\.([0-9]{1,6}))?\\.jsonl");
  private static final String NEXT = ".next";
  private static final List<String> UNSETTLED = List.of(JOURNAL + NEXT, RecordFolder.TRACE + NEXT);
  private static final List<String> OURS =
      List.of(JOURNAL, RecordFolder.TRACE, UNSETTLED.get(0), UNSETTLED.get(1));

  SessionFolder(Path path, boolean kept) {
    this(path, kept, 0);
  }

  /**
   * Creates the directory for a new session.
   *
   * @throws MistakeException if it cannot be created, is not empty, or is in use
   */
  static SessionFolder prepare(Path path) {
    if (isOne(path)) {
      throw OwnFolder.mistake(
          path, "it contains a session; continue it with --resume, or choose another directory");
    }
    var folder = new SessionFolder(path, true);
    folder.refuseWritten(folder.nextJournal());
    OwnFolder.prepare(path, OURS);
    return folder;
  }

  /**
   * Opens the directory of a session to resume.
   *
   * @throws MistakeException if its swarm is still served
   */
  static SessionFolder goOn(Path named) {
    SessionFolder folder = of(named);
    // Check in this order, because the first file is renamed to the second.
    folder.refuseWritten(folder.nextJournal());
    folder.refuseWritten(folder.journal());
    return folder;
  }

  private void refuseWritten(Path file) {
    try {
      if (Files.exists(file) && SessionJournal.isBeingWritten(file)) {
        throw OwnFolder.mistake(
            path, "a running swarm is recording there; choose another directory with --record");
      }
    } catch (IOException unwritable) {
      throw OwnFolder.mistake(path, WhyUnusable.of(unwritable));
    }
  }

  /**
   * Creates a temporary directory that only this user can access.
   *
   * @throws MistakeException if it cannot be created
   */
  static SessionFolder temporary() {
    try {
      return new SessionFolder(Files.createTempDirectory("swarmsim-session-"), false);
    } catch (IOException unwritable) {
      throw new MistakeException(
          ExitCode.USAGE,
          "cannot record in the temporary directory (%s); use --record DIR or --no-record"
              .formatted(WhyUnusable.of(unwritable)));
    }
  }

  /** Returns whether a directory or file is a recorded session. */
  static boolean isOne(Path named) {
    return Files.isRegularFile(named.resolve(JOURNAL)) || isJournal(named);
  }

  /** Returns the session at a path, which is its directory or its journal file. */
  static SessionFolder of(Path named) {
    if (!isJournal(named)) {
      return new SessionFolder(named, true);
    }
    Matcher name = ANY_JOURNAL.matcher(named.getFileName().toString());
    int number = name.matches() && name.group(1) != null ? Integer.parseInt(name.group(1)) : 0;
    return new SessionFolder(named.toAbsolutePath().getParent(), true, number);
  }

  private static boolean isJournal(Path named) {
    return Files.isRegularFile(named)
        && ANY_JOURNAL.matcher(named.getFileName().toString()).matches();
  }

  Path journal() {
    return numbered(JOURNAL);
  }

  Path trace() {
    return numbered(RecordFolder.TRACE);
  }

  private Path numbered(String name) {
    int dot = name.lastIndexOf('.');
    return path.resolve(
        number == 0 ? name : name.substring(0, dot) + "." + number + name.substring(dot));
  }

  /**
   * Backs up the current files under the next free number before they are replaced.
   *
   * @return the path of the journal's backup
   */
  Path keepReplaced() throws IOException {
    int free = 1;
    while (Files.exists(new SessionFolder(path, kept, free).journal())) {
      free++;
    }
    var replaced = new SessionFolder(path, kept, free);
    link(trace(), replaced.trace());
    link(journal(), replaced.journal());
    return replaced.journal();
  }

  /** Links or copies a file instead of moving it, so that the original is never missing. */
  private static void link(Path from, Path to) throws IOException {
    if (!Files.exists(from)) {
      return;
    }
    try {
      Files.createLink(to, from);
    } catch (UnsupportedOperationException | FileSystemException unsupported) {
      Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Returns the journal's temporary path during startup. */
  Path nextJournal() {
    return path.resolve(JOURNAL + NEXT);
  }

  /** Returns the trace's temporary path during startup. */
  Path nextTrace() {
    return path.resolve(RecordFolder.TRACE + NEXT);
  }

  /** Deletes the temporary files after a failed startup. */
  void giveUp() {
    try {
      OwnFolder.empty(path, UNSETTLED);
      if (!kept) {
        Files.deleteIfExists(path);
      }
    } catch (IOException left) {
      // The next start overwrites them.
    }
  }

  /** Deletes the directory and its files. */
  void remove() {
    try {
      OwnFolder.empty(path, OURS);
      Files.deleteIfExists(path);
    } catch (IOException left) {
      // Harmless: the directory is temporary and almost empty.
    }
  }
}
