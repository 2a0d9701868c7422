package dev.swarmsim.server.cases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list of differences from the recordings: each reason, and below it indented lines {@code
 * CASE: NUMBERS} with the numbers of the commands as the recording has them.
 */
record Differences(SortedMap<String, SortedMap<Integer, String>> byCase) {
  private static final String INDENT = "  ";

  static Differences read(Path file) throws IOException {
    SortedMap<String, SortedMap<Integer, String>> byCase = new TreeMap<>();
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    String reason = "?";
    for (String line : lines) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (!line.startsWith(INDENT)) {
        reason = line;
        continue;
      }
      String[] parts = line.strip().split(": ", 2);
      for (String number : parts[1].split(" ", -1)) {
        byCase
            .computeIfAbsent(parts[0], _ -> new TreeMap<>())
            .put(Integer.parseInt(number), reason);
      }
    }
    return new Differences(byCase);
  }

  /** Why a command differs; empty if it is not listed, or without a reason. */
  Optional<String> reason(String name, RecordedStep step) {
    return Optional.ofNullable(byCase.getOrDefault(name, new TreeMap<>()).get(step.number()))
        .filter(reason -> !reason.equals("?"));
  }

  Differences with(String name, SortedMap<Integer, String> found) {
    var changed = new TreeMap<>(byCase);
    changed.put(name, found);
    return new Differences(changed);
  }

  String text() {
    SortedMap<String, SortedMap<String, List<Integer>>> byReason = new TreeMap<>();
    byCase.forEach((name, differences) ->
        differences.forEach((number, reason) ->
            byReason
                .computeIfAbsent(reason, _ -> new TreeMap<>())
                .computeIfAbsent(name, _ -> new ArrayList<>())
                .add(number)));
    var text =
        new StringBuilder(
            """
            # Where the simulation answers otherwise than the real swarm that was recorded: each reason, and below
            # it the cases with the numbers of the commands.
            """);
    byReason.forEach((reason, cases) -> {
      text.append('\n').append(reason).append('\n');
      cases.forEach((name, numbers) ->
          text.append(INDENT)
              .append(name)
              .append(": ")
              .append(numbers.stream().map(String::valueOf).collect(Collectors.joining(" ")))
              .append('\n'));
    });
    return text.toString();
  }
}
