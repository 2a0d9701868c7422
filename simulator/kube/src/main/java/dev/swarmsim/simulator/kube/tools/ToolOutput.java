package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Prints rows in the format that {@code --write-out} asks for. */
final class ToolOutput {
  static final String VERSION = "3.6.5";
  static final String STORAGE_VERSION = "3.6.0";

  private static final List<String> FORMATS = List.of("simple", "table", "json");

  private final ToolRun run;
  private final String format;

  /** Throws if the format is unknown, so create it before the command has any effect. */
  ToolOutput(ToolRun run) {
    this.run = run;
    this.format = run.line().text("write-out", "simple");
    if (format.matches("fields|protobuf")) {
      throw ToolException.lacking(
          "swarmsim does not simulate the output format \"%s\"; it prints %s"
              .formatted(format, String.join(", ", FORMATS)));
    } else if (!FORMATS.contains(format)) {
      throw new ToolException("unsupported output format", ToolException.BAD_FEATURE);
    }
  }

  boolean isSimple() {
    return format.equals("simple");
  }

  /**
   * Prints a result.
   *
   * @param header the names of the columns, separated by commas
   */
  void print(String header, List<List<String>> rows, Object json) {
    switch (format) {
      case "json" -> run.print(Json.compact(json));
      case "table" -> table(List.of(header.toUpperCase(Locale.ROOT).split(", ")), rows);
      default -> rows.forEach(row -> run.print(String.join(", ", row)));
    }
  }

  private void table(List<String> header, List<List<String>> rows) {
    int[] widths = header.stream().mapToInt(String::length).toArray();
    for (List<String> row : rows) {
      Arrays.setAll(widths, column -> Math.max(widths[column], row.get(column).length()));
    }
    var rule = new StringBuilder("+");
    for (int width : widths) {
      rule.append("-".repeat(width + 2)).append('+');
    }
    run.print(rule.toString());
    run.print(row(header, widths, 2));
    run.print(rule.toString());
    rows.forEach(row -> run.print(row(row, widths, 1)));
    run.print(rule.toString());
  }

  /** Pads each cell. The free space is divided by {@code share} for its left side. */
  private static String row(List<String> cells, int[] widths, int share) {
    var line = new StringBuilder("|");
    for (int i = 0; i < widths.length; i++) {
      int free = widths[i] - cells.get(i).length();
      line.append(" ".repeat(1 + free / share))
          .append(cells.get(i))
          .append(" ".repeat(1 + free - free / share))
          .append('|');
    }
    return line.toString();
  }

  /** Returns the header of a member's response in JSON. */
  static JsonObject header(EtcdMember member, boolean withRevision) {
    var header =
        new JsonObject()
            .put("cluster_id", unsigned(member.group().clusterId()))
            .put("member_id", unsigned(member.id()));
    if (withRevision) {
      header.put("revision", member.store().revision());
    }
    return header.put("raft_term", member.raft().term());
  }

  static Json.Written unsigned(long id) {
    return new Json.Written(new BigInteger(Long.toHexString(id), 16).toString());
  }

  /** Formats a size as go-humanize does: {@code 20 kB}, {@code 2.1 GB}. */
  static String bytes(long bytes) {
    long unit = 1;
    int power = 0;
    for (; bytes >= 1000 * unit; power++) {
      unit *= 1000;
    }
    long tenths = (10 * bytes + unit / 2) / unit;
    String number =
        tenths < 100 && bytes >= 10
            ? tenths / 10 + "." + tenths % 10
            : Long.toString((tenths + 5) / 10);
    return number + " " + List.of("B", "kB", "MB", "GB", "TB", "PB").get(power);
  }
}
