package dev.swarmsim.simulator.run.client;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files and logins of a scenario's user. What commands write stays in memory: no real file is
 * ever written.
 */
public final class ScenarioWorkspace implements Workspace {
  private static final int MAX_FILES = 100_000;

  private final ScenarioFiles files;
  private final BiConsumer<String, String> onRead;
  private final SortedMap<String, String> written = new TreeMap<>();
  private final Map<String, RegistryLogin> logins = new TreeMap<>();
  private long writtenLength;

  /** Creates a workspace that reports each of the scenario's files that is read, for lock files. */
  public ScenarioWorkspace(ScenarioFiles files, BiConsumer<String, String> onRead) {
    this.files = files;
    this.onRead = onRead;
  }

  /** Returns a path without {@code .} elements and repeated or trailing slashes. */
  private static String plain(String path) {
    return (path.startsWith("/") ? "/" : "")
        + Stream.of(path.split("/", -1))
            .filter(name -> !name.isEmpty() && !name.equals("."))
            .collect(Collectors.joining("/"));
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.ofNullable(written.get(plain(path)))
        .or(() -> reported(path, files.content(path)));
  }

  @Override
  public Optional<String> text(String path) {
    return written.containsKey(plain(path)) ? Workspace.super.text(path) : files.open(path, onRead);
  }

  private Optional<String> reported(String path, Optional<String> content) {
    content.ifPresent(text -> onRead.accept(path, text));
    return content;
  }

  @Override
  public Optional<String> content(String path) {
    String name = plain(path);
    return written.containsKey(name) || files.inline().containsKey(name)
        ? read(name)
        : reported(
            name, onDisk(name).filter(Files::isRegularFile).map(file -> readFromDisk(name, file)));
  }

  private static String readFromDisk(String name, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return FileContent.read(in, ArchiveBudget.FILES.fileBytes());
    } catch (IOException unreadable) {
      throw new UncheckedIOException("open " + name + ": cannot read the file", unreadable);
    }
  }

  private Optional<Path> onDisk(String path) {
    try {
      return files.directory().map(directory -> directory.resolve(path));
    } catch (InvalidPathException malformed) {
      return Optional.empty();
    }
  }

  /** A directory with an inline Dockerfile is independent of the files beside the scenario. */
  @Override
  public List<String> list(String directory) {
    String prefix = plain(directory).isEmpty() ? "" : FileTrees.asDirectory(plain(directory));
    var names = new TreeSet<String>();
    Stream.concat(written.keySet().stream(), files.inline().keySet().stream())
        .filter(path -> path.startsWith(prefix))
        .map(path -> path.substring(prefix.length()))
        .filter(name -> !name.startsWith("/") && !name.startsWith("../"))
        .forEach(names::add);
    if (!names.contains("Dockerfile")) {
      onDisk(prefix)
          .filter(Files::isDirectory)
          .ifPresent(root -> names.addAll(listOnDisk(directory, root)));
    }
    return List.copyOf(names);
  }

  private static List<String> listOnDisk(String directory, Path root) {
    try (Stream<Path> tree = Files.walk(root)) {
      List<Path> entries = tree.limit(MAX_FILES + 1L).toList();
      if (entries.size() > MAX_FILES) {
        throw new IOException("it has more than 100,000 files, swarmsim's limit");
      }
      return entries.stream()
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .map(file ->
              root.relativize(file).toString().replace(root.getFileSystem().getSeparator(), "/"))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(
          "read " + directory + ": " + unreadable.getMessage(), unreadable);
    }
  }

  @Override
  public void write(String path, String content) {
    String name = plain(path);
    long length =
        writtenLength
            + content.length()
            + (written.containsKey(name) ? -written.get(name).length() : name.length());
    if (length > ArchiveBudget.IMAGES.totalBytes()) {
      throw new ArchiveException(
          "write " + path + ": commands have written more than 32 MiB, swarmsim's limit");
    }
    writtenLength = length;
    written.put(name, content);
  }

  @Override
  public Map<String, RegistryLogin> logins() {
    return logins;
  }
}
