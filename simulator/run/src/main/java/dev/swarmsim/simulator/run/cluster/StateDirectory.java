package dev.swarmsim.simulator.run.cluster;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory in which an orchestrator keeps a machine's state. Copying the directory applies the
 * fault {@code backup}, and putting the copy back applies {@code restore}.
 */
public interface StateDirectory {
  /** The text with which each file in the directory begins. */
  String CONTENT = "swarmsim does not simulate the content of this file";

  /** Returns the backup to which a copied file belongs. */
  static Optional<String> backupIn(String content) {
    Matcher copy =
        Pattern.compile(CONTENT + "\\. It belongs to the backup ([\\w.-]+)\\.\n").matcher(content);
    return copy.matches() ? Optional.of(copy.group(1)) : Optional.empty();
  }

  /** Notes that a backup exists only as long as its files do. */
  default void keptInFiles(String backup) {}

  String path();

  /** Returns the names of its files, relative to it; none if the machine has no state. */
  List<String> files();

  /** Returns the names of the files that a backup has. */
  List<String> filesOfBackup();

  /** Deletes the state. Its daemon must not run. */
  void remove();

  /** Returns whether the state was restored from a copy that lacks its member's later work. */
  default boolean isOutdated() {
    return true;
  }
}
