package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The failure of a command, or of its work on one object. */
final class KubectlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The Status of a rejected request; empty for an error of the client. */
  private final transient Tree status;

  private final boolean prefixed;
  private final int exitCode;

  /** Creates an error that is printed after {@code error: }. */
  KubectlException(String message) {
    this(message, Tree.EMPTY, true, 1);
  }

  KubectlException(ApiResult rejected) {
    this(rejected.message(), rejected.body(), false, 1);
  }

  private KubectlException(String message, Tree status, boolean prefixed, int exitCode) {
    super(message, null, false, false);
    this.status = status;
    this.prefixed = prefixed;
    this.exitCode = exitCode;
  }

  /** Returns an error that is printed as it is, and ends the command even if objects remain. */
  static KubectlException fatal(String text, int exitCode) {
    return new KubectlException(text, Tree.EMPTY, false, exitCode);
  }

  static KubectlException usage(String message, String command) {
    return new KubectlException(
        "%s\nSee 'kubectl %s -h' for help and examples".formatted(message, command));
  }

  /** Returns the error for something that only the real kubectl has. */
  static KubectlException needsServe(String what) {
    return new KubectlException(
        "swarmsim's built-in kubectl does not have "
            + what
            + "; use the real kubectl with `swarmsim serve --orchestrator kubernetes`");
  }

  /** Returns the error with which a future failed. Any other failure is a bug, and is thrown. */
  static KubectlException of(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof KubectlException rejected) {
      return rejected;
    }
    throw new CompletionException(cause);
  }

  /** Adds what was done with which file, such as {@code creating}. */
  KubectlException when(String doing, String source) {
    return source.isEmpty() ? this : after("error when %s \"%s\": ".formatted(doing, source));
  }

  /** Puts a text before the message. */
  KubectlException after(String text) {
    return new KubectlException(text + getMessage(), status, prefixed, exitCode);
  }

  boolean isFatal() {
    return status.isEmpty() && !prefixed;
  }

  /** Returns the HTTP status; 0 for an error of the client. */
  long code() {
    return status.number("code");
  }

  int exitCode() {
    return exitCode;
  }

  /** Returns the lines that kubectl prints if this is the only error. */
  String alone() {
    if (!status.text("reason").equals("Invalid")) {
      return (prefixed ? "error: " : "") + amongOthers();
    }
    Tree details = status.tree("details");
    List<String> causes =
        details.trees("causes").stream()
            .map(cause -> cause.text("field") + ": " + cause.text("message"))
            .distinct()
            .toList();
    return (details.has("kind")
            ? "The %s \"%s\" is invalid: ".formatted(details.text("kind"), details.text("name"))
            : "The request is invalid: ")
        + (causes.isEmpty()
            ? getMessage()
            : causes.size() == 1 ? causes.getFirst() : "\n* " + String.join("\n* ", causes))
        + "\n";
  }

  String amongOthers() {
    String reason = status.has("reason") ? " (" + status.text("reason") + ")" : "";
    return (status.isEmpty() ? "" : "Error from server" + reason + ": ") + getMessage() + "\n";
  }
}
