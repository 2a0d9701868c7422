package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.archive.FileContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The files that a scenario's docker commands can open: inline files and those in its directory.
 *
 * @param inline contents by path, from {@code files:}
 * @param directory the base of other paths; empty if there are only inline files
 */
public record ScenarioFiles(SortedMap<String, String> inline, Optional<Path> directory) {
  /** No files at all. */
  public static final ScenarioFiles NONE = new ScenarioFiles(new TreeMap<>(), Optional.empty());

  public ScenarioFiles {
    inline = Collections.unmodifiableSortedMap(new TreeMap<>(inline));
  }

  /**
   * Reads a text of at most 4 MiB.
   *
   * @param path relative to the scenario's directory, with or without {@code ./}
   * @return empty if there is no such file, or it cannot be read
   */
  public Optional<String> read(String path) {
    try {
      return open(path);
    } catch (UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Like {@link #read}, but distinguishes a file that cannot be read from a missing one.
   *
   * @throws UncheckedIOException if the file exceeds {@link FileLimit#COMMAND_INPUT}, or is no
   *     {@link FileText}
   */
  public Optional<String> open(String path) {
    return open(path, (_, _) -> {});
  }

  /**
   * Like {@link #open(String)}, for a run that is recorded.
   *
   * @param onRead receives the path, and an inline file that gives the same text or error. It has
   *     no encoded text, in which a secret could not be found
   */
  public Optional<String> open(String path, BiConsumer<String, String> onRead) {
    Optional<String> content = content(path);
    if (content.isEmpty()) {
      return content;
    }
    try {
      String text = FileText.of(path, content.get());
      // A build may read the same file as bytes, with its byte order mark.
      onRead.accept(path, FileContent.isText(content.get()) ? content.get() : text);
      return Optional.of(text);
    } catch (UncheckedIOException noText) {
      onRead.accept(path, FileContent.of(new byte[] {(byte) 0xff}));
      throw noText;
    }
  }

  /** Like {@link #open(String)}, for a file of any kind, as {@link FileContent}. */
  public Optional<String> content(String path) {
    String plain = path.startsWith("./") ? path.substring(2) : path;
    String brought = inline.get(plain);
    if (brought != null || directory.isEmpty()) {
      return Optional.ofNullable(brought);
    }
    try {
      Path file = directory.get().resolve(plain);
      return Files.isRegularFile(file)
          ? Optional.of(FileContent.of(FileLimit.COMMAND_INPUT.read(file)))
          : Optional.empty();
    } catch (InvalidPathException impossible) {
      return Optional.empty();
    } catch (FileSystemException denied) {
      throw new UncheckedIOException("read " + path + ": the file cannot be opened", denied);
    } catch (IOException failed) {
      throw new UncheckedIOException("read " + path + ": " + failed.getMessage(), failed);
    }
  }
}
