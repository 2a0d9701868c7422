package dev.swarmsim.server.page;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.report.DiagramAssets;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Static files of the page, with a content security policy that blocks other origins. */
public final class PageFiles {
  private static final Map<String, String> POLICY =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
              + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Referrer-Policy",
          "no-referrer");

  private static final Pattern FILE = Pattern.compile("/(stage/)?([a-z-]+\\.(?:js|css))");

  private PageFiles() {}

  /** Returns the file for a URL path; empty if there is none. */
  public static Optional<HttpResponse> at(String path) {
    return at(path, PageFiles.class, "live.html");
  }

  /**
   * Returns a file of another page.
   *
   * @param owner a class in the package that holds the page's files
   * @param index the file for {@code /}
   */
  public static Optional<HttpResponse> at(String path, Class<?> owner, String index) {
    if (path.equals("/")) {
      return resource(owner, index).map(text -> response("text/html", text));
    }
    Matcher file = FILE.matcher(path);
    if (!file.matches()) {
      return Optional.empty();
    }
    String type = path.endsWith(".js") ? "text/javascript" : "text/css";
    return (file.group(1) == null
            ? resource(owner, file.group(2))
            : DiagramAssets.file(file.group(2)))
        .map(text -> response(type, text));
  }

  private static HttpResponse response(String type, String text) {
    return new HttpResponse.Complete(200, type + "; charset=utf-8", POLICY, text);
  }

  private static Optional<String> resource(Class<?> owner, String name) {
    try (InputStream file = owner.getResourceAsStream(name)) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
