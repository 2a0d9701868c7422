package dev.swarmsim.testkit;

import dev.swarmsim.server.journal.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Names and writes the scenario files of failed tests. */
final class FailureFiles {
  static final String PROPERTY = "swarmsim.failures";

  private static final Set<String> ENTRY_POINTS =
      Set.of(SimulatedSwarm.class.getName(), SimulatedKubernetes.class.getName());

  private FailureFiles() {}

  /** Returns their directory; empty if the user has switched them off. */
  static Optional<Path> directory() {
    String chosen = System.getProperty(PROPERTY, System.getenv("SWARMSIM_FAILURES"));
    if (chosen == null || chosen.isEmpty()) {
      String parent = Files.isDirectory(Path.of("target")) ? "target" : "";
      return Optional.of(Path.of(parent, "swarmsim-failures"));
    }
    return chosen.equals("off") ? Optional.empty() : Optional.of(Path.of(chosen));
  }

  /** Returns the method that has called the testkit, as {@code Class.method}. */
  static String callingTest() {
    Predicate<StackWalker.StackFrame> entry = frame -> ENTRY_POINTS.contains(frame.getClassName());
    return StackWalker.getInstance()
        .walk(frames -> frames.dropWhile(entry.negate()).dropWhile(entry).findFirst())
        .map(frame -> name(frame.getClassName(), frame.getMethodName()))
        .orElse("test");
  }

  static String name(String className, String methodName) {
    String type = className.replaceFirst(".*\\.", "");
    String method = methodName.replaceAll("^lambda\\$|\\$\\d+$", "");
    return (type + "." + method).replaceAll("[^\\w.]", "_");
  }

  /**
   * Writes a file, and returns its absolute path. Its name has a hash of the content, so parallel
   * tests keep their own files, and a repeated failure adds none.
   */
  static Path write(Path directory, String test, String yaml) throws IOException {
    byte[] content = yaml.getBytes(StandardCharsets.UTF_8);
    String hash = UUID.nameUUIDFromBytes(content).toString().substring(0, 8);
    Path file = Files.createDirectories(directory).resolve(test + "-" + hash + ".yaml");
    PrivateFiles.restrict(Files.write(file, new byte[0]));
    return Files.write(file, content).toAbsolutePath();
  }
}
