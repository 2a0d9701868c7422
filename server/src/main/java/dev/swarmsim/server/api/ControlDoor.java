package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Entry point of the control port: serves reads directly and passes writes to another handler.
 *
 * <p>Protects against other sites' pages in a local browser: the Host header must name this
 * machine, and a write must not come from another origin.
 */
public final class ControlDoor implements HttpHandler {
  private static final int FORBIDDEN = 403;
  private static final Map<String, String> CAREFUL =
      Map.of("X-Content-Type-Options", "nosniff", "Cache-Control", "no-store");

  private final HttpHandler looking;
  private final HttpHandler acting;

  /**
   * @param acting handles requests that change the world
   * @param recording supplies the status of the session's recording
   * @param command the command that starts swarmsim on this machine
   */
  public ControlDoor(
      LiveWorld world, HttpHandler acting, Supplier<String> recording, String command) {
    this.looking = new ControlViews(world, recording, command);
    this.acting = acting;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    Optional<String> refusal = refusal(request);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(
          HttpResponse.text(FORBIDDEN, refusal.get() + "\n").with(CAREFUL));
    }
    return (isLook(request) ? looking : acting)
        .handle(request)
        .thenApply(answer -> answer.with(CAREFUL));
  }

  private static boolean isLook(HttpRequest request) {
    return request.method().equals("GET") || request.method().equals("HEAD");
  }

  private static Optional<String> refusal(HttpRequest request) {
    String host = request.header("host").orElse("");
    if (!host.isEmpty() && !isThisMachine(host)) {
      return Optional.of(
          "the control port is for this machine: ask for 127.0.0.1 or localhost, not \"%s\""
              .formatted(host));
    }
    if (isLook(request)) {
      return Optional.empty();
    }
    Optional<String> origin = request.header("origin");
    boolean foreign =
        origin.filter(from -> !from.equals("http://" + host)).isPresent()
            || request.header("sec-fetch-site").filter("cross-site"::equals).isPresent();
    return foreign
        ? Optional.of("a page of \"%s\" may not act on this swarm".formatted(origin.orElse("?")))
        : Optional.empty();
  }

  private static boolean isThisMachine(String host) {
    int port = host.lastIndexOf(':');
    boolean hasPort = port >= 0 && !host.endsWith("]");
    String name = hasPort ? host.substring(0, port) : host;
    return name.equalsIgnoreCase("localhost")
        || name.equals("[::1]")
        || name.matches("127(\\.[0-9]{1,3}){3}");
  }
}
