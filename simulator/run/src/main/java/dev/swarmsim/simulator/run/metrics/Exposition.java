package dev.swarmsim.simulator.run.metrics;

import java.util.SortedMap;

/** Writes metrics in the Prometheus text format 0.0.4. */
public final class Exposition {
  /** Media type of the format. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private static final double LARGEST_WHOLE = 1e15;

  private final StringBuilder text = new StringBuilder();

  /**
   * Starts a metric family.
   *
   * @param type {@code gauge} or {@code counter}
   */
  public void family(String name, String type, String help) {
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  /** Formats a label, escaping its value. */
  public static String label(String name, String value) {
    return name
        + "=\""
        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
        + "\"";
  }

  /**
   * Writes one sample.
   *
   * @param labels separated by commas; may be empty
   */
  public void line(String name, String labels, double value) {
    text.append(name);
    if (!labels.isEmpty()) {
      text.append('{').append(labels).append('}');
    }
    boolean whole = value == Math.rint(value) && Math.abs(value) < LARGEST_WHOLE;
    text.append(' ')
        .append(whole ? Long.toString((long) value) : Double.toString(value))
        .append('\n');
  }

  /** Writes a family with a single unlabelled sample. */
  public void single(String name, String type, String help, double value) {
    family(name, type, help);
    line(name, "", value);
  }

  /** Writes one sample per state. */
  public void states(String name, String node, SortedMap<String, Long> states) {
    states.forEach((state, count) ->
        line(name, label("node", node) + "," + label("state", state), (double) count));
  }

  /** Returns the text written so far. */
  public String text() {
    return text.toString();
  }
}
