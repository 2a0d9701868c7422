package dev.swarmsim.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Deliberate differences of responses from their reference, with reasons. The file has lines {@code
 * PROBLEM: REASON}; {@code *} in the problem matches any text.
 */
final class Deviations {
  private final List<Deviation> all;
  private final TreeSet<String> used = new TreeSet<>();

  private Deviations(List<Deviation> all) {
    this.all = all;
  }

  /** One line. */
  private record Deviation(String glob, Pattern pattern, String reason) {}

  /** Reads a file of {@code /engine-api}. */
  static Deviations read(String file) {
    var all = new ArrayList<Deviation>();
    try (var in =
        new BufferedReader(
            new InputStreamReader(
                Deviations.class.getResourceAsStream("/engine-api/" + file),
                StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (!line.isBlank() && !line.startsWith("#")) {
          int colon = line.indexOf(": ");
          String glob = line.substring(0, colon);
          String pattern = "\\Q" + glob.replace("*", "\\E.*\\Q") + "\\E";
          all.add(new Deviation(glob, Pattern.compile(pattern), line.substring(colon + 2).strip()));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return new Deviations(all);
  }

  /** Those problems that no line allows. */
  List<String> without(Collection<String> problems) {
    return problems.stream().filter(problem -> !isAllowed(problem)).toList();
  }

  private boolean isAllowed(String problem) {
    return reason(problem).isPresent();
  }

  /** Why something is as it is, by the first line that fits. */
  Optional<String> reason(String problem) {
    Optional<Deviation> found =
        all.stream().filter(known -> known.pattern().matcher(problem).matches()).findFirst();
    found.ifPresent(known -> used.add(known.glob()));
    return found.map(Deviation::reason);
  }

  /** Returns the lines that allowed nothing, which should be removed. */
  List<String> unused() {
    return all.stream().map(Deviation::glob).filter(glob -> !used.contains(glob)).toList();
  }

  /** All reasons with their problems, for people. */
  List<String> lines() {
    return all.stream()
        .map(known -> "| `" + known.glob() + "` | " + known.reason() + " |")
        .toList();
  }
}
