package dev.swarmsim.simulator.base.wording;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fixed hashes that represent the help of docker commands in the trace hash.
 *
 * <p>Help texts are mostly the simulator's own wording, so a resource file maps each usage line to
 * the hash of the original text. Stored traces depend on that file: never change a line, and add
 * one before rewording the help of a new command.
 */
final class HelpTexts {
  private static final String USAGE = "Usage:  ";
  private static final String FILE = "help-in-traces.txt";

  private HelpTexts() {}

  /** Returns the fixed hash of a printed text; empty if it is not a known help text. */
  static Optional<Integer> hash(String printed) {
    int end = printed.indexOf('\n');
    return printed.startsWith(USAGE) && end >= 0
        ? Optional.ofNullable(Known.HASHES.get(printed.substring(USAGE.length(), end)))
        : Optional.empty();
  }

  /** Lazy holder, loaded when the first help is printed. */
  private static final class Known {
    private static final Map<String, Integer> HASHES = read();

    private static Map<String, Integer> read() {
      try (InputStream stream = HelpTexts.class.getResourceAsStream(FILE)) {
        if (stream == null) {
          throw new IllegalStateException(FILE + " is missing from this build");
        }
        return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toMap(parts -> parts[1], parts -> Integer.valueOf(parts[0])));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }
}
