package dev.swarmsim.simulator.scenario.yaml.output;

import dev.swarmsim.simulator.base.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builder for a YAML flow mapping: {@code {at: 30s, crash: leader}}. */
public final class FlowMap {
  private final List<String> entries = new ArrayList<>();

  /** Adds a value that is already YAML. */
  public FlowMap put(String key, String yaml) {
    entries.add(YamlScalars.inFlow(key) + ": " + yaml);
    return this;
  }

  /** Adds a YAML value unless it is the default. */
  public FlowMap unless(boolean standard, String key, String yaml) {
    return standard ? this : put(key, yaml);
  }

  public FlowMap text(String key, String text) {
    return put(key, YamlScalars.inFlow(text));
  }

  public FlowMap text(String key, Optional<String> text) {
    text.ifPresent(present -> text(key, present));
    return this;
  }

  /** Adds one text or a list; adds nothing for an empty list. */
  public FlowMap texts(String key, List<String> texts) {
    return unless(texts.isEmpty(), key, YamlScalars.oneOrList(texts));
  }

  public FlowMap duration(String key, long nanos) {
    return put(key, Durations.format(nanos));
  }

  /** Adds a duration unless it is the default. */
  public FlowMap duration(String key, long nanos, long standard) {
    return nanos == standard ? this : duration(key, nanos);
  }

  public FlowMap duration(String key, Optional<Long> nanos) {
    nanos.ifPresent(present -> duration(key, present));
    return this;
  }

  /** Adds a value whose {@code toString} is YAML, unless it is the default. */
  public <T> FlowMap value(String key, T given, T standard) {
    return unless(given.equals(standard), key, given.toString());
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Formats the mapping, wrapping long lines where that helps. */
  public String wrapped(int column) {
    var text = new StringBuilder("{");
    int at = column + 1;
    for (int i = 0; i < entries.size(); i++) {
      String entry = entries.get(i) + (i + 1 < entries.size() ? "," : "}");
      boolean fits = at + 1 + entry.length() <= YamlScalars.MAX_WIDTH;
      boolean fitsBelow = column + 1 + entry.length() <= YamlScalars.MAX_WIDTH;
      if (i > 0 && !fits && fitsBelow) {
        text.append('\n').append(" ".repeat(column + 1)).append(entry);
        at = column + 1 + entry.length();
      } else {
        text.append(i > 0 ? " " : "").append(entry);
        at += (i > 0 ? 1 : 0) + entry.length();
      }
    }
    return entries.isEmpty() ? "{}" : text.toString();
  }

  @Override
  public String toString() {
    return "{" + String.join(", ", entries) + "}";
  }
}
