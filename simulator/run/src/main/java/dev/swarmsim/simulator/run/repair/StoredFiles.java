package dev.swarmsim.simulator.run.repair;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.container.files.FileStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Searches the files of a machine, and its tar archives, for copies of the cluster's data. */
public final class StoredFiles {
  /**
   * A file that was found.
   *
   * @param entry its path inside the archive at {@code path}; empty for a plain file
   */
  public record Found(String path, String entry, String content) {}

  private StoredFiles() {}

  /** Returns the files whose content begins with a text. */
  public static List<Found> beginningWith(FileStore files, String mark) {
    var found = new ArrayList<Found>();
    files
        .snapshot("/")
        .forEach((path, content) -> {
          if (content.startsWith(mark)) {
            found.add(new Found(path, "", content));
          } else if (!FileContent.isText(content) || content.contains(mark)) {
            entries(content)
                .forEach((entry, text) -> {
                  if (text.startsWith(mark)) {
                    found.add(new Found(path, entry.substring(1), text));
                  }
                });
          }
        });
    return found;
  }

  private static Map<String, String> entries(String archive) {
    try {
      return Tar.read(archive, ArchiveBudget.FILES);
    } catch (ArchiveException noArchive) {
      return Map.of();
    }
  }

  /** Returns an unused path: the given one, or else that path with a suffix such as "-2". */
  public static String unused(FileStore files, String path) {
    String name = path;
    for (int number = 2; files.has(name); number++) {
      name = path + "-" + number;
    }
    return name;
  }
}
