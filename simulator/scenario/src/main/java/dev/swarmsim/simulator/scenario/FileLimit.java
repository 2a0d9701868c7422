package dev.swarmsim.simulator.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Size limits of the files that users supply. */
public enum FileLimit {
  /** Large, because lock files inline the files that their commands read. */
  SCENARIO(16, "a scenario"),
  /** Stack files, environment files, secrets, configs and standard input. */
  COMMAND_INPUT(4, "the input of a docker command"),

  /**
   * The files that {@code swarmsim import} writes for a swarm, and any that a scenario starts from.
   */
  SWARM(64, "a swarm file"),

  /** The files that it writes for Kubernetes. */
  CLUSTER(512, "a cluster file"),

  /** Saved output of the docker command, for {@code swarmsim import}. */
  DOCKER_OUTPUT(256, "the input of import");

  private final int mebibytes;
  private final String subject;

  FileLimit(int mebibytes, String subject) {
    this.mebibytes = mebibytes;
    this.subject = subject;
  }

  /** Returns the largest accepted size. */
  public int maxBytes() {
    return mebibytes << 20;
  }

  /**
   * Reads a file. Stops at the limit, because a pipe or device has no size to check first.
   *
   * @throws IOException if it is unreadable or too large
   */
  public byte[] read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return readAll(in);
    }
  }

  /** Returns the limit of a file that is opened as a scenario, by its extension. */
  public static FileLimit ofScenario(Path file) {
    return isImported(file.toString()) ? ofImported(file) : SCENARIO;
  }

  /** Returns the limit of an imported file, by its extension. */
  public static FileLimit ofImported(Path file) {
    return file.toString().endsWith(".cluster") ? CLUSTER : SWARM;
  }

  /** Returns whether a file has the extension of one that {@code swarmsim import} writes. */
  public static boolean isImported(String file) {
    return file.endsWith(".swarm") || file.endsWith(".cluster");
  }

  public byte[] readAll(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes() + 1);
    if (bytes.length > maxBytes()) {
      throw exceeded();
    }
    return bytes;
  }

  /** Reads a file as {@link FileText}. */
  public String readText(Path file) throws IOException {
    return FileText.of(read(file));
  }

  /** Returns the error for input that is too large. */
  public IOException exceeded() {
    return new IOException(
        "it is larger than " + mebibytes + " MiB, swarmsim's limit for " + subject);
  }
}
