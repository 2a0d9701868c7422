package dev.swarmsim.cli.operate.source;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.base.archive.ArchiveFiles;
import dev.swarmsim.simulator.base.archive.UnsupportedInputException;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.scenario.FileText;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files, directory trees, archives and standard input that {@code import} is given. It streams
 * their texts, and holds none.
 */
public final class SavedInput implements AutoCloseable {
  private static final long MAX_BYTES = 16L << 30;
  private static final int MAX_FILES = 1_000_000;
  private static final int HEAD_CHARACTERS = 1 << 16;

  /** A log may quote objects, which are then older than the saved ones. */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "(?is).*(\\.log(\\.[\\d-]+)?|(^|/)logs?\\.txt|\\.cluster|\\.swarm)(\\.gz)?|(.*/)?(\\.git/|\\._|__MACOSX/).*");

  /** How Commons Compress reports an early end of its input. */
  private static final Pattern CUT_OFF =
      Pattern.compile("(?i)truncated|unexpected end|premature end");

  /**
   * One text.
   *
   * @param named whether the user has named it, and not just its directory or archive
   * @param head its beginning, which {@code content} also returns
   */
  public record SavedText(
      String name, boolean named, Instant modified, String head, Reader content) {}

  /** Receives the files of a directory tree, and returns true to end the walk. */
  @FunctionalInterface
  private interface FileVisitor {
    boolean visit(Path file, InputStream content) throws IOException;
  }

  private final List<Path> paths;
  private final CliContext context;
  private final long maxBytes;

  /** The texts that cannot be opened twice: standard input and pipes. */
  private final Map<Path, SavedText> piped = new HashMap<>();

  private final Set<String> unopened = new TreeSet<>();
  private final Set<String> undecoded = new TreeSet<>();
  private boolean hasArchive;
  private boolean verified;
  private long bytes;
  private int files;

  public SavedInput(List<Path> paths, CliContext context) {
    this(paths, context, MAX_BYTES);
  }

  SavedInput(List<Path> paths, CliContext context, long maxBytes) {
    this.paths = paths;
    this.context = context;
    this.maxBytes = maxBytes;
  }

  /** Returns whether nothing was named, so that a live cluster is meant. */
  public boolean isEmpty() {
    return paths.isEmpty();
  }

  /** Returns whether a walk has met an archive that the user has named. */
  public boolean hasArchive() {
    return hasArchive;
  }

  /** Returns the inner archives and the unreadable files that a walk has passed over. */
  public Set<String> unopened() {
    return Collections.unmodifiableSet(unopened);
  }

  /** Passes on the kind and the name of each file that a walk could not read. */
  public void forEachLeftOut(BiConsumer<String, String> action) {
    unopened.forEach(name -> action.accept("inner archives and unreadable files", name));
    undecoded.forEach(
        name -> action.accept("files that are binary, or that you must save as UTF-8", name));
  }

  /** Reads the named files, and those directly in the named directories, as a whole. */
  public List<SavedFile> topFiles() {
    var saved = new ArrayList<SavedFile>();
    for (Path path : paths) {
      try {
        if (isPiped(path)) {
          saved.add(SavedFile.read(pipe(path).name(), pipe(path).content()));
        } else {
          SavedFile.filesOf(path).forEach(file -> saved.add(whole(file)));
        }
      } catch (IOException failed) {
        throw unreadable(path.toString(), failed);
      }
    }
    return saved;
  }

  private static SavedFile whole(Path file) {
    try {
      return SavedFile.read(file);
    } catch (IOException failed) {
      throw unreadable(file.toString(), failed);
    }
  }

  /**
   * Passes on each text except logs, until the predicate holds for one. The content of a pipe can
   * be read only once.
   *
   * @throws ImportException if something is unreadable or damaged, or exceeds a limit
   */
  public boolean anyMatch(Predicate<SavedText> selected) {
    if (!verified) {
      paths.forEach(this::verify);
      verified = true;
    }
    FileVisitor found =
        (file, content) ->
            inFoundFile(
                file.toString(), Files.getLastModifiedTime(file).toInstant(), content, selected);
    bytes = 0;
    files = 0;
    for (Path path : paths) {
      try {
        if (isPiped(path)
            ? selected.test(pipe(path))
            : Files.isDirectory(path) ? inDirectory(path, found) : inNamedFile(path, selected)) {
          return true;
        }
      } catch (IOException failed) {
        throw unreadable(path.toString(), failed);
      } catch (UncheckedIOException failed) {
        throw unreadable(path.toString(), failed.getCause());
      }
    }
    return false;
  }

  /**
   * Reads archives and compressed files to their ends. This is a pass of its own, because a
   * checksum follows its data: a parser would first report the damage as bad syntax, or leave the
   * file out.
   */
  private void verify(Path path) {
    try {
      if (Files.isDirectory(path)) {
        inDirectory(
            path,
            (file, content) -> {
              verifyFound(file.toString(), content);
              return false;
            });
      } else if (!isPiped(path)) {
        try (var in = new BufferedInputStream(Files.newInputStream(path))) {
          if (ArchiveFiles.isCompressed(in) || ArchiveFiles.isArchive(in)) {
            verifyNamed(path, in);
          }
        }
      }
    } catch (IOException failed) {
      throw unreadable(path.toString(), failed);
    }
  }

  private void verifyNamed(Path file, InputStream raw) throws UnsupportedInputException {
    String name = file.toString();
    try {
      InputStream in = ArchiveFiles.decompressed(raw);
      if (ArchiveFiles.isArchive(in)) {
        ArchiveFiles.read(
            file,
            (entry, _, content) -> {
              countFile();
              verifyFound(name + "/" + entry, content);
              skipRest(content);
              return true;
            });
      } else {
        skipRest(in);
      }
    } catch (UnsupportedInputException unsupported) {
      throw unsupported;
    } catch (IOException | IllegalArgumentException failed) {
      throw damaged(name, failed);
    }
  }

  /**
   * Verifies a compressed text. Logs and inner archives are not imported, so they may be damaged.
   */
  private void verifyFound(String path, InputStream content) throws IOException {
    var raw = new BufferedInputStream(content);
    if (isSkipped(path) || !ArchiveFiles.isCompressed(raw)) {
      return;
    }
    try {
      InputStream in = ArchiveFiles.decompressed(raw);
      if (!ArchiveFiles.isArchive(in)) {
        skipRest(in);
      }
    } catch (UnsupportedInputException unsupported) {
      throw unsupported;
    } catch (IOException | IllegalArgumentException failed) {
      throw damaged(path, failed);
    }
  }

  private void skipRest(InputStream in) throws IOException {
    new Counted(in).transferTo(OutputStream.nullOutputStream());
  }

  private static boolean isSkipped(String path) {
    return SKIPPED.matcher(path.replace('\\', '/')).matches();
  }

  private static ImportException damaged(String name, Exception failed) {
    String reason = String.valueOf(failed.getMessage()).replaceFirst("\\.$", "");
    String problem =
        failed instanceof EOFException || CUT_OFF.matcher(reason).lookingAt()
            ? "it is cut off"
            : "it is damaged (%s)".formatted(reason);
    return new ImportException(
        Prose.oneLine("cannot read \"%s\": %s; copy or create it again".formatted(name, problem)));
  }

  private static ImportException unreadable(String path, IOException failed) {
    return new ImportException(
        "cannot read \"%s\": %s%s"
            .formatted(
                path,
                IoErrorText.of(failed),
                path.matches("(tcp|ssh|unix):.*") ? "; put -H before an address" : ""));
  }

  private static boolean isPiped(Path path) {
    return path.toString().equals("-")
        || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path));
  }

  private SavedText pipe(Path path) throws IOException {
    if (!piped.containsKey(path)) {
      boolean isStandard = path.toString().equals("-");
      var in =
          new BufferedInputStream(
              isStandard ? context.input() : new FileInputStream(path.toFile()));
      if (ArchiveFiles.isCompressed(in) || ArchiveFiles.isArchive(in)) {
        throw new IOException("an archive cannot come through a pipe; name its file");
      }
      piped.put(
          path, text(isStandard ? "standard input" : path.toString(), true, Instant.now(), in));
    }
    return piped.get(path);
  }

  private boolean inNamedFile(Path file, Predicate<SavedText> selected) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = ArchiveFiles.decompressed(raw)) {
      if (!ArchiveFiles.isArchive(in)) {
        return selected.test(
            text(file.toString(), true, Files.getLastModifiedTime(file).toInstant(), in));
      }
      hasArchive = true;
      return !ArchiveFiles.read(
          file,
          (name, modified, content) -> {
            countFile();
            if (inFoundFile(file + "/" + name, modified, content, selected)) {
              return false;
            }
            skipRest(content);
            return true;
          });
    }
  }

  private boolean inDirectory(Path directory, FileVisitor visitor) throws IOException {
    List<Path> content;
    try (Stream<Path> listed = Files.list(directory)) {
      content = listed.limit(MAX_FILES + 1L).sorted().toList();
    }
    for (Path path : content) {
      countFile();
      if (!Files.isReadable(path)) {
        unopened.add(path.toString());
      } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && inDirectory(path, visitor)) {
        return true;
      } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
          || (paths.contains(directory) && Files.isRegularFile(path))) {
        try (InputStream in = Files.newInputStream(path)) {
          if (visitor.visit(path, in)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private boolean inFoundFile(
      String path, Instant modified, InputStream raw, Predicate<SavedText> selected)
      throws IOException {
    String name = path.replace('\\', '/');
    if (isSkipped(name)) {
      return false;
    }
    Optional<InputStream> plain = plain(raw);
    if (plain.isEmpty()) {
      unopened.add(name);
      return false;
    }
    SavedText text;
    try {
      text = text(name, false, modified, plain.get());
    } catch (FileText.NotTextException other) {
      undecoded.add(name);
      return false;
    }
    try {
      return text.head().indexOf(0) < 0 && selected.test(text);
    } catch (UncheckedIOException failed) {
      throw unreadable(name, failed.getCause());
    }
  }

  /** An inner archive may be a backup or an older dump. */
  private static Optional<InputStream> plain(InputStream raw) {
    try {
      InputStream in = ArchiveFiles.decompressed(raw);
      return ArchiveFiles.isArchive(in) ? Optional.empty() : Optional.of(in);
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private void countFile() throws IOException {
    if (++files > MAX_FILES) {
      throw new UnsupportedInputException(
          "it has more than 1,000,000 files, swarmsim's limit; name only the directories with"
              + " objects");
    }
  }

  private SavedText text(String name, boolean named, Instant modified, InputStream raw)
      throws IOException {
    var content = new BufferedReader(FileText.reader(new Counted(raw)));
    content.mark(HEAD_CHARACTERS + 1);
    char[] head = new char[HEAD_CHARACTERS];
    int length = 0;
    for (int count = 0; count >= 0 && length < head.length; length += Math.max(0, count)) {
      count = content.read(head, length, head.length - length);
    }
    content.reset();
    return new SavedText(name, named, modified, new String(head, 0, length), content);
  }

  @Override
  public void close() {
    piped.remove(Path.of("-"));
    for (SavedText text : piped.values()) {
      try {
        text.content().close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  /** Counts unpacked bytes against the limit, and ends at Ctrl-C. */
  private final class Counted extends FilterInputStream {
    Counted(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      bytes += Math.max(0, count);
      if (context.interrupted().getAsBoolean()) {
        throw new CancellationException();
      } else if (bytes > maxBytes) {
        throw new UnsupportedInputException(
            "it unpacks to more than 16 GiB, swarmsim's limit; unpack it without the logs, and name"
                + " the directory");
      }
      return count;
    }
  }
}
