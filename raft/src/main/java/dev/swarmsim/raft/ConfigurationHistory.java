package dev.swarmsim.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * History of configurations by log index. Lets a truncation roll a change back, and gives each
 * snapshot the configuration at its last entry.
 */
final class ConfigurationHistory {
  private record Since(long index, Configuration configuration) {}

  private final List<Since> history = new ArrayList<>();
  private Configuration latest;

  ConfigurationHistory(long index, Configuration configuration) {
    appended(index, configuration);
  }

  /** Returns the latest configuration, committed or not: it takes effect when appended (§6). */
  Configuration latest() {
    return latest;
  }

  /** Returns the index of the latest configuration entry, or 0 if there is none. */
  long latestIndex() {
    return history.getLast().index();
  }

  Configuration at(long index) {
    for (int i = history.size() - 1; i > 0; i--) {
      if (history.get(i).index() <= index) {
        return history.get(i).configuration();
      }
    }
    return history.getFirst().configuration();
  }

  void appended(long index, Configuration configuration) {
    history.add(new Since(index, configuration));
    latest = configuration;
  }

  void truncatedFrom(long index) {
    while (history.size() > 1 && history.getLast().index() >= index) {
      history.removeLast();
    }
    latest = history.getLast().configuration();
  }

  /** Discards configurations that were superseded at or before the index. */
  void compactedThrough(long index) {
    while (history.size() > 1 && history.get(1).index() <= index) {
      history.removeFirst();
    }
  }

  void restartAt(long index, Configuration configuration) {
    history.clear();
    appended(index, configuration);
  }
}
