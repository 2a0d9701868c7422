package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code tar}, which packs, lists and unpacks. With {@code -z} the archive is not compressed. */
final class TarUtility {
  private static final String NOT_TEXT = "swarmsim copies only UTF-8 text";
  private static final String FAILED = "Exiting with failure status due to previous errors";
  private static final String FATAL = "Error is not recoverable: exiting now";

  private final ProgramCall call;
  private final FileTree files;
  private final ToolOptions options;
  private final String archive;
  private final String directory;
  private final Map<String, String> packed = new LinkedHashMap<>();
  private final Map<String, Long> times = new TreeMap<>();

  private TarUtility(ProgramCall call) {
    this.call = call;
    this.files = call.files();
    var words = new ArrayList<>(call.arguments());
    // In the old style the first word has no dash, and its letter f may stand anywhere.
    if (!words.isEmpty() && words.getFirst().matches("[a-zA-BD-Z]+")) {
      String letters = words.getFirst();
      words.set(0, "-" + letters.replace("f", "") + (letters.contains("f") ? "f" : ""));
    }
    options =
        call.options(
            words, "c,create x,extract t,list z,gzip v,verbose m p f,file= C,directory=", false);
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
      return tar.options.has("c") ? tar.pack() : tar.unpack();
    } catch (FileAccessException | ArchiveException failed) {
      call.fail(failed.getMessage());
      return call.isGnu() ? 1 + call.fail(FATAL) : 1;
    }
  }

  private void enterDirectory() {
    Operands.attempt(
        call.wording("%s: Cannot open", "can't change directory to '%s'"),
        call.isGnu() ? directory.replaceFirst("(?<=.)/$", "") : directory,
        () -> files.requireDirectory(directory));
  }

  /** Packs the operands. A missing file does not keep the others from being packed. */
  private int pack() {
    enterDirectory();
    int status =
        Operands.each(
            call,
            options.operands(1, Integer.MAX_VALUE),
            call.wording("%s: Cannot stat", "%s"),
            this::add);
    String content = Tar.write(packed, times::get);
    String names =
        options.has("v")
            ? packed.keySet().stream()
                .map(path -> path.substring(1) + "\n")
                .collect(Collectors.joining())
            : "";
    if (archive.equals("-")) {
      call.printError(names);
      call.print(call.isOnMachine() || call.isRedirected() ? content : asText(content));
    } else {
      call.print(names);
      Operands.attempt(
          call.wording("%s: Cannot open", "can't open '%s'"),
          archive,
          () -> files.write(FileChange.Kind.WRITE, archive, content));
    }
    return status == 0
        ? 0
        : call.isGnu()
            ? 1 + call.fail(FAILED)
            : call.fail("error exit delayed from previous errors");
  }

  /** The streams of a container carry text, as for {@code kubectl cp}. */
  private String asText(String content) {
    ToolOptions.require(
        packed.values().stream().allMatch(FileContent::isText), NOT_TEXT + "; any other file");
    return new String(FileContent.bytes(content), StandardCharsets.UTF_8);
  }

  private void add(String source) {
    String path = source.startsWith("/") ? source : directory + "/" + source;
    String name = source.replaceAll("^/+|/+$", "");
    ToolOptions.require(!("/" + name + "/").contains("/../"), "a member with ..");
    if (source.startsWith("/") && packed.isEmpty()) {
      call.fail(
          call.wording(
              "Removing leading `/' from member names", "removing leading '/' from member names"));
    }
    Copy.read(files, path, true)
        .forEach((rest, content) -> {
          // The real programs store a second copy as a link.
          ToolOptions.require(
              packed.put("/" + name + rest, content) == null, "a file that is named twice");
          times.put("/" + name + rest, files.modifiedNanos(path + rest));
        });
  }

  private int unpack() {
    options.operands(0, 0);
    var read = new StringBuilder();
    ToolOptions.require(!Operands.isDirectory(call, archive), "a directory as the archive");
    Operands.attempt(
        call.wording("%s: Cannot open", "can't open '%s'"),
        archive,
        () -> read.append(call.read(archive)));
    // The input of an exec is read in lines, which adds a line break to the archive's end.
    String content = read.toString().stripTrailing();
    if (FileContent.isText(content)) {
      ToolOptions.require(content.indexOf('\uFFFD') < 0, NOT_TEXT + "; any other file");
      if (content.indexOf('\0') < 0) {
        return rejectText(content);
      }
      content = FileContent.of(content.getBytes(StandardCharsets.UTF_8));
    }
    SortedMap<String, String> entries = Tar.read(content, ArchiveBudget.FILES);
    List<Tar.Member> members = Tar.list(content);
    // GNU's tar enters the directory for the first member.
    if (!call.isGnu() || !members.isEmpty()) {
      enterDirectory();
    }
    if (options.has("t") || options.has("v")) {
      members.forEach(member -> call.print(row(member)));
    }
    if (options.has("x") && !members.isEmpty()) {
      Copy.write(files, directory + "/.", entries);
      members.stream()
          .filter(_ -> !options.has("m"))
          .forEach(member ->
              files.modifiedNanos(directory + "/" + member.name(), member.modifiedNanos()));
    }
    return 0;
  }

  private int rejectText(String content) {
    enterDirectory();
    if (!call.isGnu()) {
      return call.fail("short read");
    }
    ToolOptions.require(!options.has("z") && !content.isEmpty(), "an archive that is none");
    call.fail("This does not look like a tar archive");
    return 1 + call.fail(FAILED);
  }

  private String row(Tar.Member member) {
    if (!options.has("t") || !options.has("v")) {
      return member.name() + "\n";
    }
    return "%s root/root %9s %s %s\n"
        .formatted(
            member.name().endsWith("/") ? "drwxr-xr-x" : "-rw-r--r--",
            member.sizeBytes(),
            Dates.format(call.wording("%F %H:%M", "%F %T"), member.modifiedNanos()),
            member.name());
  }
}
