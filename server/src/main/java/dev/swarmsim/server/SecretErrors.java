package dev.swarmsim.server;

import dev.swarmsim.server.http.HttpRequest;
import java.util.regex.Pattern;

/**
 * Keeps the values of Kubernetes' secrets out of the errors in a report. The API server quotes an
 * invalid value, and kubectl a whole patch.
 */
final class SecretErrors {
  private static final Pattern SECRET = Pattern.compile("(?i)secret");

  /** Errors that quote only the name. */
  private static final Pattern HARMLESS =
      Pattern.compile("[\\w ():]*secrets \"[\\w.-]+\" (not found|already exists)\\s*");

  private SecretErrors() {}

  /** Returns whether the path or the body of a request mentions a secret. */
  static boolean isAboutSecret(HttpRequest request) {
    return SECRET.matcher(request.path()).find() || SECRET.matcher(request.body()).find();
  }

  /** Returns what a report shows of an error of such a request. */
  static String shown(String error) {
    return error.isEmpty() || HARMLESS.matcher(error).matches()
        ? error
        : "the error is omitted, because it may quote a secret";
  }
}
