package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads and writes the directories and archives of the user. */
public final class LocalArchives {
  private LocalArchives() {}

  /** Reads the selected files below a directory, by absolute path from there. */
  public static SortedMap<String, String> directory(
      UserFiles files, String directory, Predicate<String> selected) {
    var tree = new TreeMap<String, String>();
    long length = 0;
    for (String name : files.list(directory).stream().filter(selected).toList()) {
      String content = files.content(directory + "/" + name).orElse("");
      tree.put(FileTrees.resolve("/", name), content);
      length += content.length();
      if (length > ArchiveBudget.FILES.totalBytes()) {
        throw DockerException.lacking(
            1,
            "the small files in %s exceed 8 MiB, the limit of swarmsim's docker command; use the real one"
                .formatted(directory));
      }
    }
    return tree;
  }

  /** Returns the content of a file, or standard input for {@code -}. */
  public static String input(CommandContext context, String path) {
    return path.equals("-")
        ? context.stdin().orElse("")
        : context
            .files()
            .content(path)
            .orElseThrow(
                () -> DockerException.refusal("open " + path + ": no such file or directory"));
  }

  /** Unpacks an archive. */
  public static SortedMap<String, String> unpack(
      CommandContext context, String path, ArchiveBudget budget) {
    String archive = input(context, path);
    if (FileContent.isOmitted(archive)) {
      throw DockerException.lacking(
          1,
          "%s exceeds 1 MiB, the limit of swarmsim's docker command; use the real one"
              .formatted(path));
    }
    return Tar.read(archive, budget);
  }

  /** Writes an archive to a file, or without a path to a redirected standard output. */
  public static void output(CommandContext context, String path, Supplier<String> archive) {
    if (!path.isEmpty()) {
      context.files().write(path, archive.get());
    } else if (context.streams().isRedirected()) {
      context.printText(archive.get());
    } else {
      throw DockerException.refusal(
          "cowardly refusing to save to a terminal. Use the -o flag or redirect");
    }
  }
}
