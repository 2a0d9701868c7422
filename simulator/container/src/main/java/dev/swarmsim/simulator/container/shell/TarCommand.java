package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.archive.ArchiveBudget;
import dev.swarmsim.simulator.archive.ArchiveException;
import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.archive.Tar;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.UnixPaths;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;

/**
 * {@code tar} as {@code kubectl cp} uses it: it packs to standard output, or unpacks standard
 * input. The streams of the shell carry text, so the files must be UTF-8.
 */
final class TarCommand {
  private static final String NOT_TEXT = "tar: swarmsim copies only UTF-8 text";

  private final Shell shell;

  TarCommand(Shell shell) {
    this.shell = shell;
  }

  ControlFlow run(List<String> words) {
    if (words.size() < 2 || !words.get(1).equals("-")) {
      return ControlFlow.UNKNOWN;
    }
    List<String> rest = words.subList(2, words.size());
    if (words.getFirst().matches("-?cf")
        && !rest.isEmpty()
        && rest.stream().noneMatch(word -> word.startsWith("-"))) {
      return pack(rest);
    } else if (words.getFirst().matches("-?xm?f")
        && (rest.isEmpty() || (rest.size() == 2 && rest.getFirst().equals("-C")))) {
      // The input of an exec is read in lines, which adds a line break to the archive's last zeros.
      return shell
          .stdin()
          .all(text -> unpack(text.stripTrailing(), rest.isEmpty() ? "." : rest.getLast()));
    }
    return ControlFlow.UNKNOWN;
  }

  private ControlFlow pack(List<String> paths) {
    var packed = new TreeMap<String, String>();
    for (String path : paths) {
      if (!shell.tree().exists(path)) {
        throw new FileAccessException("tar: " + path + ": No such file or directory");
      }
      String from = UnixPaths.resolve(shell.tree().directory(), path);
      shell
          .tree()
          .snapshot()
          .forEach((file, content) -> {
            if (UnixPaths.isIn(file, from)) {
              packed.put(
                  UnixPaths.resolve("/", path + "/" + file.substring(from.length()))
                      + (file.endsWith("/") ? "/" : ""),
                  content);
            }
          });
    }
    packed.keySet().removeIf(path -> path.matches("/+"));
    if (!packed.values().stream().allMatch(FileContent::isText)) {
      throw new FileAccessException(NOT_TEXT);
    }
    try {
      shell.print(
          shell
              .work()
              .counted(new String(FileContent.bytes(Tar.write(packed)), StandardCharsets.UTF_8)));
    } catch (ArchiveException tooLarge) {
      throw new FileAccessException("tar: " + tooLarge.getMessage());
    }
    return shell.ended(0);
  }

  private ControlFlow unpack(String archive, String directory) {
    if (archive.indexOf('\uFFFD') >= 0) {
      throw new FileAccessException(NOT_TEXT);
    }
    try {
      // The archive of a machine's tar arrives as the content of a binary file.
      String packed =
          FileContent.isText(archive)
              ? FileContent.of(archive.getBytes(StandardCharsets.UTF_8))
              : archive;
      Tar.read(packed, ArchiveBudget.FILES)
          .forEach((path, content) -> {
            if (path.endsWith("/")) {
              shell.tree().makeDirectory(directory + path);
            } else {
              shell.tree().write(FileChange.Kind.WRITE, directory + path, content);
            }
          });
    } catch (ArchiveException malformed) {
      throw new FileAccessException("tar: " + malformed.getMessage());
    }
    return shell.ended(0);
  }
}
