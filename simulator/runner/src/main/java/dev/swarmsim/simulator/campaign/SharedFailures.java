package dev.swarmsim.simulator.campaign;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Counts the failures of all shards, as one empty file per failed run in a shared directory. This
 * needs no locks or appends, which network file systems do not make atomic.
 */
public final class SharedFailures {
  private final Path directory;

  /** Opens the counter in the directory that all shards share. */
  public SharedFailures(Path shared) throws IOException {
    this.directory = Files.createDirectories(shared.resolve("failed"));
  }

  /** Adds a failed run; adding it again has no effect. */
  public void add(RunRecord run) throws IOException {
    String name = URLEncoder.encode(run.scenario(), StandardCharsets.UTF_8) + "." + run.seed();
    Files.write(directory.resolve(name), new byte[0]);
  }

  /** Returns the number of failed runs of all shards. */
  public long count() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.count();
    }
  }
}
