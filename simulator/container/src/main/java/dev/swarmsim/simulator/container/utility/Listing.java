package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.List;

/** {@code ls}, with one name in each line. */
final class Listing {
  private static final int TROUBLE = 2;
  private static final int BLOCK_BYTES = 4096;

  private final ProgramCall call;
  private final ToolOptions options;

  private Listing(ProgramCall call) {
    this.call = call;
    this.options = new ToolOptions(call.arguments(), "1 a,all A d l h color");
  }

  static int run(ProgramCall call) {
    return new Listing(call).list();
  }

  private int list() {
    FileTree files = call.files();
    List<String> paths =
        options.operands().isEmpty() ? List.of(".") : options.operands().stream().sorted().toList();
    int status =
        FileUtilities.each(
            call, paths, path -> FileUtilities.requireFound(files.exists(path), "access", path));
    if (options.has("l")) {
      call.note(
          "files have no mode, owner or time here, and none is a link, so -l shows usual values and"
              + " the present time");
    }
    var sections = new ArrayList<String>();
    List<String> plain =
        paths.stream()
            .filter(path -> options.has("d") ? files.exists(path) : files.isFile(path))
            .toList();
    if (!plain.isEmpty()) {
      sections.add(rows("", plain));
    }
    for (String path : paths) {
      if (!plain.contains(path) && files.exists(path)) {
        sections.add((paths.size() > 1 ? path + ":\n" : "") + directory(path));
      }
    }
    call.print(String.join("\n", sections));
    return status == 0 ? 0 : TROUBLE;
  }

  private String directory(String path) {
    var names = new ArrayList<>(options.has("a") ? List.of(".", "..") : List.<String>of());
    names.addAll(call.files().names(path));
    names.removeIf(name -> name.startsWith(".") && !options.has("a") && !options.has("A"));
    long blocks =
        names.stream()
            .mapToLong(name -> Math.ceilDiv(sizeBytes(path + "/" + name), BLOCK_BYTES))
            .sum();
    String total =
        options.has("h") ? size(blocks * BLOCK_BYTES) : Long.toString(blocks * BLOCK_BYTES / 1024);
    return (options.has("l") ? "total " + total + "\n" : "") + rows(path + "/", names);
  }

  private String rows(String directory, List<String> names) {
    int width =
        names.stream().mapToInt(name -> size(sizeBytes(directory + name)).length()).max().orElse(1);
    String time = Utilities.formatTime("%b %e %H:%M", call.machine().nowNanos());
    var rows = new StringBuilder();
    for (String name : names) {
      if (options.has("l")) {
        String mode = call.files().isFile(directory + name) ? "-rw-r--r-- 1" : "drwxr-xr-x 2";
        rows.append(
            ("%s root root %" + width + "s %s ")
                .formatted(mode, size(sizeBytes(directory + name)), time));
      }
      rows.append(name).append('\n');
    }
    return rows.toString();
  }

  private long sizeBytes(String path) {
    return call.files().text(path).map(FileContent::sizeBytes).orElse((long) BLOCK_BYTES);
  }

  private String size(long bytes) {
    if (!options.has("h") || bytes < 1024) {
      return Long.toString(bytes);
    }
    long unit = bytes < 1 << 20 ? 1 << 10 : 1 << 20;
    long tenths = Math.ceilDiv(10 * bytes, unit);
    return (tenths < 100
            ? tenths / 10 + "." + tenths % 10
            : Long.toString(Math.ceilDiv(bytes, unit)))
        + (unit == 1 << 10 ? "K" : "M");
  }
}
