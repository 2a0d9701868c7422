package dev.swarmsim.server.journal;

import dev.swarmsim.server.session.RecordedNames;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.simulator.base.stored.StoredLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a journal up to the first damaged line. */
public final class JournalReader {
  private final List<SessionLine> lines = new ArrayList<>();
  private long atNanos;
  private long calls;

  private JournalReader() {}

  /**
   * Reads a journal, ignoring a truncated last line.
   *
   * @throws IOException if the file cannot be read
   * @throws SessionException if it is not a journal or a line is damaged
   */
  public static SessionFile read(Path file) throws IOException, SessionException {
    SessionFile found = readIntactPart(file);
    if (found.damage().isPresent()) {
      throw found.damage().get();
    }
    return found;
  }

  /**
   * Reads a journal up to the first damaged line.
   *
   * @throws IOException if the file cannot be read
   * @throws SessionException if it is not a journal or its header is damaged
   */
  public static SessionFile readIntactPart(Path file) throws IOException, SessionException {
    return new JournalReader().parse(file);
  }

  private SessionFile parse(Path file) throws IOException, SessionException {
    try (StoredLines stored = StoredLines.open(file)) {
      StoredLines.Line first =
          stored
              .next()
              .filter(line -> line.state() != StoredLines.State.CUT_OFF)
              .orElseThrow(() -> new SessionException(1, "the file has no complete line"));
      requireIntact(first);
      SessionHeader header = new JournalFields(first.number(), first.text()).header();
      atNanos = header.beginsNanos();
      boolean torn = false;
      Optional<SessionException> damage = Optional.empty();
      Optional<StoredLines.Line> next = stored.next();
      while (next.isPresent() && damage.isEmpty() && !torn) {
        torn = next.get().state() == StoredLines.State.CUT_OFF;
        damage = torn ? Optional.empty() : add(next.get());
        next = stored.next();
      }
      if (torn && next.isPresent()) {
        damage = Optional.of(changed(next.get().number() - 1));
      }
      return new SessionFile(header, RecordedNames.added(lines), torn, damage);
    }
  }

  /** Adds a line, or returns the error if it is damaged. */
  private Optional<SessionException> add(StoredLines.Line stored) {
    try {
      requireIntact(stored);
      SessionLine line = new JournalFields(stored.number(), stored.text()).line();
      requireOrder(stored.number(), line);
      lines.add(line);
      return Optional.empty();
    } catch (SessionException damage) {
      return Optional.of(damage);
    }
  }

  private static void requireIntact(StoredLines.Line line) throws SessionException {
    if (line.state() == StoredLines.State.DAMAGED) {
      throw changed(line.number());
    }
  }

  private static SessionException changed(long number) {
    return new SessionException(number, "it was changed after it had been written");
  }

  /** Checks the order of times and request numbers, to detect damage without checksums. */
  private void requireOrder(long number, SessionLine line) throws SessionException {
    long now = SessionFile.atNanos(line);
    if (now < atNanos) {
      throw new SessionException(
          number, "time goes backwards; this line or an earlier one was changed");
    }
    atNanos = now;
    if (line instanceof SessionLine.Call call) {
      calls++;
      if (call.number() != calls) {
        throw new SessionException(
            number, "call %d follows call %d".formatted(call.number(), calls - 1));
      }
    }
  }
}
