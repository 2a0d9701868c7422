package dev.swarmsim.server;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Rejects requests that another site's page makes a browser send to an Engine port. Other clients
 * send none of the headers that are examined here, and may use any host name.
 *
 * <p>A page can send a request across origins, or point its own domain at this machine (DNS
 * rebinding). Tools such as Portainer forward their own page's requests with the browser's headers;
 * those pass.
 */
public final class BrowserGuard implements HttpHandler {
  /** Addresses and names that no site can own in the public DNS, such as a container's name. */
  private static final Pattern PRIVATE_HOST =
      Pattern.compile(
          "(?i)(\\[[^]]*]|[0-9.]+|[\\w-]*|[\\w.-]+\\.(localhost|internal|local))(:[0-9]*)?");

  private static final List<String> PROXY_HEADERS =
      List.of("forwarded", "via", "x-forwarded-for", "x-forwarded-host");

  private final HttpHandler engine;
  private final boolean tls;
  private final boolean bothSchemes;

  /**
   * @param tls whether the port has a certificate, which a browser rejects under another name
   */
  public BrowserGuard(HttpHandler engine, boolean tls) {
    this(engine, tls, false);
  }

  /** Returns the guard of a port that speaks HTTP with and without TLS. */
  public static BrowserGuard forBothSchemes(HttpHandler engine) {
    return new BrowserGuard(engine, false, true);
  }

  private BrowserGuard(HttpHandler engine, boolean tls, boolean bothSchemes) {
    this.bothSchemes = bothSchemes;
    this.engine = engine;
    this.tls = tls;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    String host = request.header("host").orElse("");
    if (!tls && isFromBrowser(request) && !PRIVATE_HOST.matcher(host).matches()) {
      return reject(
          "a browser must use the Engine's address or a local name, not \"" + host + "\"");
    }
    // A page of another origin cannot add a proxy's header: its preflight request is rejected.
    boolean vouched =
        request.header("sec-fetch-site").isPresent()
            || PROXY_HEADERS.stream().anyMatch(request.headers()::containsKey);
    if (isFromOtherSite(request)
        || (!vouched
            && hasOtherOrigin(request, tls)
            && (!bothSchemes || hasOtherOrigin(request, true)))) {
      return reject(crossOrigin(request));
    }
    return engine.handle(request);
  }

  /** Browsers send neither Origin nor Sec-Fetch-Site with a plain GET to their page's domain. */
  private static boolean isFromBrowser(HttpRequest request) {
    return request.header("origin").isPresent()
        || request.header("sec-fetch-site").isPresent()
        || (request.header("user-agent").orElse("").startsWith("Mozilla/")
            && request.header("accept-language").isPresent());
  }

  /** Returns whether the browser says that another origin sent this, other than by a link. */
  static boolean isFromOtherSite(HttpRequest request) {
    boolean link =
        request.isRead() && request.header("sec-fetch-dest").filter("document"::equals).isPresent();
    return !link
        && request.header("sec-fetch-site").filter(site -> site.endsWith("-site")).isPresent();
  }

  static boolean hasOtherOrigin(HttpRequest request, boolean tls) {
    String own = (tls ? "https://" : "http://") + request.header("host").orElse("");
    return request.header("origin").filter(origin -> !origin.equals(own)).isPresent();
  }

  static String crossOrigin(HttpRequest request) {
    return "cross-origin request from \"%s\" is not allowed"
        .formatted(request.header("origin").orElse("?"));
  }

  private static CompletableFuture<HttpResponse> reject(String message) {
    return CompletableFuture.completedFuture(
        HttpResponse.json(403, Json.compact(Map.of("message", message)) + "\n"));
  }
}
