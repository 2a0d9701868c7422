package dev.swarmsim.simulator.wording;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a text block that lists the real flags or subcommands of programs. They tell a {@link Gap}
 * from a typo. A row has the form {@code KEY, KEY: NAME NAME}, and the rows of a key add up.
 */
public final class NameTable {
  private NameTable() {}

  /** Returns the names in all rows of a key; those of all rows for {@code *}. */
  public static List<String> get(String table, String key) {
    var names = new ArrayList<String>();
    for (String row : table.lines().toList()) {
      String[] sides = row.split(": ", 2);
      if (key.equals("*") || List.of(sides[0].split(", ", -1)).contains(key)) {
        names.addAll(List.of(sides[1].split(" ", -1)));
      }
    }
    return names;
  }
}
