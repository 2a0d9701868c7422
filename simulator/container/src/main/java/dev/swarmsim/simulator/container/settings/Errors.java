package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.engine.EngineException;
import java.util.Locale;

/** Creates the errors of the checks, with dockerd's HTTP status. */
@SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
final class Errors {
  private static final String RUNC =
      "failed to create shim task: OCI runtime create failed: runc create failed: ";

  private Errors() {}

  static EngineException invalid(String format, Object... values) {
    return new EngineException(400, String.format(Locale.ROOT, format, values));
  }

  /** Status 500, which dockerd also returns for user errors that it does not classify. */
  static EngineException unclassified(String format, Object... values) {
    return new EngineException(500, String.format(Locale.ROOT, format, values));
  }

  /** An error of runc. dockerd derives the status from the text. */
  static EngineException ofRunc(String format, Object... values) {
    String text = RUNC + String.format(Locale.ROOT, format, values) + ": unknown";
    return new EngineException(exitCode(text) == 128 ? 500 : 400, text);
  }

  /** An error of runc inside the container's namespaces. */
  static EngineException ofInit(String format, Object... values) {
    return ofRunc(
        "unable to start container process: error during container init: " + format, values);
  }

  /** Returns the exit code after a failed start (moby, {@code translateContainerdStartErr}). */
  static int exitCode(String error) {
    if (!error.startsWith(RUNC)) {
      return 128;
    }
    if (error.contains("permission denied")) {
      return 126;
    }
    return error.contains("executable file not found")
            || error.contains("no such file or directory")
        ? 127
        : 128;
  }
}
