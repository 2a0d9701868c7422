package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.archive.ArchiveBudget;
import dev.swarmsim.simulator.archive.ArchiveException;
import dev.swarmsim.simulator.archive.Tar;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code tar}, which packs, lists and unpacks. With {@code -z} the archive is not compressed. */
final class TarUtility {
  private static final int FATAL = 2;

  private final ProgramCall call;
  private final ToolOptions options;
  private final String archive;
  private final String directory;

  private TarUtility(ProgramCall call) {
    this.call = call;
    var words = new ArrayList<>(call.arguments());
    // In the old style the first word has no dash, and its letter f may stand anywhere.
    if (!words.isEmpty() && words.getFirst().matches("[a-zA-BD-Z]+")) {
      String letters = words.getFirst();
      words.set(0, "-" + letters.replace("f", "") + (letters.contains("f") ? "f" : ""));
    }
    options =
        new ToolOptions(words, "c,create x,extract t,list z,gzip v,verbose p f,file= C,directory=");
    ToolOptions.require(
        Stream.of("c", "x", "t").filter(options::has).count() == 1,
        "a call without one of -c, -x and -t");
    ToolOptions.require(options.all("C").size() <= 1, "a second -C");
    archive = options.text("f").orElse("-");
    directory = options.text("C").orElse(".");
  }

  static int run(ProgramCall call) {
    var tar = new TarUtility(call);
    try {
      FileUtilities.requireFound(call.files().isDirectory(tar.directory), "open", tar.directory);
      if (tar.options.has("c")) {
        return tar.pack();
      }
      tar.unpack();
      return 0;
    } catch (FileAccessException | ArchiveException failed) {
      call.fail(failed.getMessage());
      return FATAL;
    }
  }

  /** A member that is missing does not keep the others from being packed. */
  private int pack() {
    var packed = new TreeMap<String, String>();
    var names = new StringBuilder();
    int status =
        FileUtilities.each(
            call, options.operands(1, Integer.MAX_VALUE), source -> add(source, packed, names));
    packed.remove("//");
    String verbose = options.has("v") ? names.toString() : "";
    if (archive.equals("-")) {
      call.printError(verbose);
      call.print(Tar.write(packed));
    } else {
      call.print(verbose);
      call.files().write(FileChange.Kind.WRITE, archive, Tar.write(packed));
    }
    return status == 0 ? 0 : FATAL;
  }

  private void add(String source, Map<String, String> packed, StringBuilder names) {
    String name = source.replaceFirst("/+$", "");
    if (source.startsWith("/")) {
      call.fail("Removing leading `/' from member names");
    }
    Copy.read(call.files(), source.startsWith("/") ? source : directory + "/" + source, true)
        .forEach((path, content) -> {
          packed.put(
              UnixPaths.resolve("/", name + path) + (path.endsWith("/") ? "/" : ""), content);
          names.append(name).append(path).append('\n');
        });
  }

  private void unpack() {
    options.operands(0, 0);
    ToolOptions.require(!options.has("t") || !options.has("v"), "-v with -t");
    SortedMap<String, String> entries = Tar.read(call.read(archive), ArchiveBudget.FILES);
    if (options.has("t") || options.has("v")) {
      entries.keySet().forEach(path -> call.print(path.substring(1) + "\n"));
    }
    if (options.has("x")) {
      Copy.write(call.files(), directory + "/.", entries);
    }
  }
}
