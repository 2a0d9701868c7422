package dev.swarmsim.server.page;

import dev.swarmsim.server.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Static files of the page, with a content security policy that blocks other origins. */
public final class PageFiles {
  private static final Map<String, String> POLICY =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
              + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Referrer-Policy",
          "no-referrer");

  private PageFiles() {}

  /** Returns the file for a URL path; empty if there is none. */
  public static Optional<HttpResponse> at(String path) {
    return switch (path) {
      case "/" -> file("live.html", "text/html");
      case "/live.css" -> file("live.css", "text/css");
      case "/live.js" -> file("live.js", "text/javascript");
      case "/live-acts.js" -> file("live-acts.js", "text/javascript");
      default -> Optional.empty();
    };
  }

  private static Optional<HttpResponse> file(String name, String type) {
    try (InputStream file = PageFiles.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException("page resource " + name + " is missing from the build");
      }
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return Optional.of(new HttpResponse.Complete(200, type + "; charset=utf-8", POLICY, text));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
