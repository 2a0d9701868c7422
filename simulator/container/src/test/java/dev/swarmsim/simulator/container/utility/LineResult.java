package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.archive.FileContent;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a generated line has done, in a form that can be compared with the real shell's.
 *
 * @param changes the files that it has written or removed
 */
record LineResult(long status, String out, String err, String changes) {
  /** The working directory of the lines. */
  static final String DIRECTORY = "/tmp/lines";

  /**
   * Leaves out the help that follows an error, line numbers, the bytes of a binary file, and the
   * notes of swarmsim. The errors are sorted, because the programs of a real pipe run concurrently.
   */
  static LineResult of(int status, String out, String err, Map<String, String> files) {
    var changes = new TreeMap<>(files);
    changes.keySet().removeIf(path -> !path.matches(DIRECTORY + "/.+"));
    for (Map.Entry<String, String> first : LineGenerator.FILES) {
      String path = DIRECTORY + "/" + first.getKey();
      if (!changes.remove(path, first.getValue())) {
        changes.putIfAbsent(path, "(removed)");
      }
    }
    changes.replaceAll((path, content) ->
        path.endsWith(".tgz") || content.contains("\uFFFD") || !FileContent.isText(content)
            ? "(binary)"
            : content);
    String errors =
        // An option of BusyBox's build gives cp this other text for the same error.
        err.replace("Path does not exist", "No such file or directory")
            .replaceAll("line \\d+: ", "")
            .lines()
            .filter(line -> line.matches("(?!Usage|or:|Defaults:|swarmsim)[\\w.\\[/-]+: .*|\\+ .*"))
            .sorted()
            .collect(Collectors.joining("\n"));
    return new LineResult(
        status, withoutMetadata(out), errors, withoutMetadata(changes.toString()));
  }

  /** Keeps the mode, size and name in a row of {@code ls -l}. The rest depends on the computer. */
  private static String withoutMetadata(String text) {
    return text.replaceAll("([-d]rw\\S+) +\\d+ \\S+ +\\S+ +(\\S+) \\w+ +\\d+ +[\\d:]+", "$1 $2");
  }
}
