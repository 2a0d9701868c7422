package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** The failure of a command, or of its work on one object. */
final class KubectlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The Status of a rejected request; empty for an error of the client. */
  private final transient Tree status;

  private final boolean prefixed;
  private final int exitCode;
  private final transient Optional<Gap> gap;

  /** Creates an error that is printed after {@code error: }. */
  KubectlException(String message) {
    this(message, Tree.EMPTY, true, 1, Optional.empty());
  }

  KubectlException(ApiResult rejected) {
    this(rejected.message(), rejected.body(), false, 1, gapOf(rejected));
  }

  private KubectlException(
      String message, Tree status, boolean prefixed, int exitCode, Optional<Gap> gap) {
    super(message, null, false, false);
    this.status = status;
    this.prefixed = prefixed;
    this.exitCode = exitCode;
    this.gap = gap;
  }

  private static Optional<Gap> gapOf(ApiResult rejected) {
    if (rejected.body().text("reason").equals("NotSimulated")) {
      return Optional.of(new Gap(rejected.message()));
    }
    return rejected.body().trees("details.causes").stream()
        .filter(cause -> cause.text("reason").equals(FieldErrors.NOT_SIMULATED))
        .findFirst()
        .map(cause -> new Gap(cause.text("message")));
  }

  /** Returns an error whose message says what is not simulated. */
  static KubectlException lacking(String message) {
    return new KubectlException(message, Tree.EMPTY, true, 1, Optional.of(new Gap(message)));
  }

  /** Returns an error that is printed as it is, and ends the command even if objects remain. */
  static KubectlException fatal(String text, int exitCode) {
    return new KubectlException(text, Tree.EMPTY, false, exitCode, Optional.empty());
  }

  static KubectlException usage(String message, String command) {
    return new KubectlException(
        "%s\nSee 'kubectl %s -h' for help and examples".formatted(message, command));
  }

  /** Returns the error for something that only the real kubectl has. */
  static KubectlException needsServe(String what) {
    String missing = "swarmsim's built-in kubectl does not have " + what;
    // The gap has no remedy, because a shell replaces it for some commands.
    return new KubectlException(
        missing + "; use the real kubectl with `swarmsim serve --orchestrator kubernetes`",
        Tree.EMPTY,
        true,
        1,
        Optional.of(new Gap(missing)));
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
    return new KubectlException(text + getMessage(), status, prefixed, exitCode, gap);
  }

  Optional<Gap> gap() {
    return gap;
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
