package dev.swarmsim.scheduler.planted;

import java.nio.file.Path;

/** A core that accesses a file. */
public final class PlantedFileAccess {
  private PlantedFileAccess() {}

  /** A file's name. */
  public static Path file() {
    return Path.of("planted");
  }
}
