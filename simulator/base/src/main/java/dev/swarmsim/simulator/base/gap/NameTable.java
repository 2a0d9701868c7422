package dev.swarmsim.simulator.base.gap;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A resource that lists the real flags or subcommands of programs, read on first use. The list
 * distinguishes a real but unsimulated name (a {@code Gap}) from a typo. A row has the form {@code
 * KEY, KEY: NAME NAME}, and the rows of a key add up. A line that begins with {@code #} is a
 * comment.
 */
public final class NameTable {
  private final Class<?> owner;
  private final String file;
  private final Map<String, List<String>> names = new HashMap<>();

  /** Names a file in the package of a class. */
  public NameTable(Class<?> owner, String file) {
    this.owner = owner;
    this.file = file;
  }

  /** Returns the names in all rows of a key; the key {@code *} selects every row. */
  public synchronized List<String> get(String key) {
    if (names.isEmpty()) {
      read();
    }
    return Collections.unmodifiableList(names.getOrDefault(key, List.of()));
  }

  private void read() {
    String text;
    try (InputStream in = owner.getResourceAsStream(file)) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    for (String row :
        text.lines().filter(line -> !line.isEmpty() && !line.startsWith("#")).toList()) {
      String[] sides = row.split(": ", 2);
      List<String> own = List.of(sides[1].split(" ", -1));
      for (String key : (sides[0] + ", *").split(", ", -1)) {
        names.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(own);
      }
    }
  }
}
