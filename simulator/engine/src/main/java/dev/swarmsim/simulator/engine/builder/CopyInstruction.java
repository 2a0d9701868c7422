package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.engine.image.BaseDirectories;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Computes the files that one COPY or ADD writes (moby, builder/dockerfile/copy.go). */
final class CopyInstruction {
  private static final Pattern ARCHIVE = Pattern.compile(".*\\.(tar(\\.(gz|bz2|xz))?|tgz)");

  private final Instruction step;
  private final CopySource source;
  private final String destination;
  private final String target;
  private final boolean intoDirectory;
  private final SortedMap<String, String> files = new TreeMap<>();
  private final List<String> kinds = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * What is copied from.
   *
   * @param isContext whether it is the build context, not a stage or image
   * @param complete false if it also has files that the simulation does not know
   */
  record CopySource(SortedMap<String, String> files, boolean isContext, boolean complete) {
    static CopySource of(Image image) {
      return new CopySource(
          Layer.flatten(image.layers()),
          false,
          image.layers().stream().allMatch(layer -> layer.markers().isEmpty()));
    }
  }

  /** Selects the files for an instruction, whose words and documents may use the variables. */
  CopyInstruction(Instruction step, Map<String, String> variables, CopySource source, Image into) {
    UnaryOperator<String> expand = WordExpander.of(step, variables);
    List<String> words = step.list();
    if (!step.documents().isEmpty() && Heredoc.isMarker(words.getLast())) {
      throw new BuildException(step.keyword() + " cannot accept a heredoc as a destination");
    }
    this.step = step;
    this.source = source;
    this.destination = expand.apply(words.getLast());
    this.target = FileTrees.resolve(into.config().process().getDir(), destination);
    boolean slash = destination.endsWith("/") || FileTrees.name(destination).equals(".");
    this.intoDirectory =
        slash || BaseDirectories.isDirectory(into, Layer.flatten(into.layers()), target);
    words.subList(0, words.size() - 1).stream()
        .filter(word -> step.documents().isEmpty() || !Heredoc.isMarker(word))
        .map(expand)
        .forEach(this::select);
    for (Heredoc document : step.documents()) {
      kinds.add("file");
      put(
          FileTrees.resolve("/", document.name()),
          FileContent.of(
              WordExpander.expand(document, variables).getBytes(StandardCharsets.UTF_8)));
    }
    step.flags().forEach(this::noteFlag);
    if (kinds.isEmpty()) {
      throw failed("no source files were specified");
    }
    // BuildKit needs no slash after a directory.
    if (kinds.size() > 1 && !intoDirectory) {
      throw new BuildException(
          "When using %s with more than one source file, the destination must be a directory and end with a /"
              .formatted(step.keyword()));
    }
  }

  private void noteFlag(String name, String value) {
    if (name.equals("chmod")) {
      notes.add("swarmsim keeps no file modes; --chmod=%s has no effect".formatted(value));
    } else if (name.equals("checksum") || name.equals("keep-git-dir")) {
      notes.add("swarmsim downloads nothing; --%s has no effect".formatted(name));
    }
  }

  SortedMap<String, String> files() {
    return files;
  }

  /** Returns what the user should know about files that are not simulated. */
  List<String> notes() {
    return notes;
  }

  /** Returns the line for the history, which is also the cache key. */
  String description() {
    String owner = step.flags().containsKey("chown") ? "--chown=" + step.flags().get("chown") : "";
    String mode =
        step.flags().containsKey("chmod") ? "--chmod=" + step.flags().get("chmod") + " " : "";
    return "%s %s%s:%s in %s "
        .formatted(
            step.keyword(),
            mode + owner,
            kinds.size() > 1 ? "multi" : kinds.getFirst(),
            Image.hex(FileTrees.digest(files)),
            destination);
  }

  private void select(String word) {
    if (word.matches("(https?://|git://|git@).*")) {
      if (step.keyword() == Instruction.Keyword.COPY) {
        throw failed("source can't be a URL for COPY");
      }
      String url = word.split("\\?", 2)[0];
      placeholder(
          url, word, "swarmsim does not download %s; the file is a placeholder".formatted(url));
      return;
    }
    String path = FileTrees.resolve("/", word);
    if (source.isContext() && !FileTrees.resolve("/\0", "./" + word).startsWith("/\0")) {
      throw failed("forbidden path outside the build context: " + word + " ()");
    }
    List<String> found = find(path);
    found.forEach(this::copy);
    if (found.isEmpty() && !source.complete()) {
      // What a skipped command would have produced depends on the files that it could read.
      placeholder(
          path,
          path + FileTrees.digest(source.files()),
          "swarmsim does not know whether %s exists there; the copy is a placeholder"
              .formatted(path));
    } else if (found.isEmpty() && !PathPattern.hasWildcard(word)) {
      throw failed(
          (source.isContext()
                  ? "file not found in build context or excluded by .dockerignore: "
                  : "")
              + "stat "
              + path.substring(1)
              + ": file does not exist");
    }
  }

  private List<String> find(String path) {
    if (!PathPattern.hasWildcard(path)) {
      return source.files().containsKey(path) || FileTrees.isDirectory(source.files(), path)
          ? List.of(path)
          : List.of();
    }
    var pattern = new PathPattern(path.replaceAll("\\*+", "*"));
    return source.files().keySet().stream()
        .flatMap(entry -> pattern.match(entry).stream())
        .distinct()
        .toList();
  }

  private void copy(String named) {
    String path =
        FileContent.linkTarget(source.files().getOrDefault(named, ""))
            .map(link -> FileTrees.resolve(FileTrees.parent(named), link))
            .orElse(named);
    String content = source.files().get(path);
    kinds.add(content == null ? "dir" : "file");
    if (content == null) {
      files.putAll(FileTrees.moved(source.files(), path, target));
    } else if (step.keyword() != Instruction.Keyword.ADD
        || FileContent.isText(content)
        || !unpack(path, content)) {
      put(named, content);
    }
  }

  /** Unpacks a file if it is an archive. */
  private boolean unpack(String path, String content) {
    try {
      SortedMap<String, String> unpacked = Tar.read(content, ArchiveBudget.FILES);
      files.putAll(FileTrees.moved(unpacked, "/", target));
      return !unpacked.isEmpty();
    } catch (ArchiveException unreadable) {
      if (!ARCHIVE.matcher(path).matches()) {
        return false;
      }
      notes.add(
          "swarmsim unpacks tar, gzip and bzip2 up to 1 MiB; %s is copied as it is"
              .formatted(path.substring(1)));
      files.put(FileTrees.resolve(target, FileTrees.name(path)), content);
      files.putAll(Layer.unknownFiles(content));
      return true;
    }
  }

  private void placeholder(String path, String identity, String note) {
    kinds.add("file");
    notes.add(note);
    put(FileTrees.resolve("/", path), FileContent.omitted(0, FileContent.digest(identity)));
    files.putAll(Layer.unknownFiles(identity));
  }

  private void put(String path, String content) {
    files.put(intoDirectory ? FileTrees.resolve(target, FileTrees.name(path)) : target, content);
  }

  private BuildException failed(String cause) {
    return new BuildException(step.keyword() + " failed: " + cause);
  }
}
