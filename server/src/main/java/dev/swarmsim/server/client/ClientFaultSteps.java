package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs those steps of the control port that are a {@link ClientFault}: {@code lose-response POST
 * /services/create}, or the same in YAML or JSON.
 *
 * @param next receives all other requests
 */
public record ClientFaultSteps(ClientNetwork network, HttpHandler next) implements HttpHandler {
  private static final Pattern NAME = Pattern.compile("[\\s{\"']*+([A-Za-z-]++)[\"']?\\s*+:?");

  /** Returns the fault that a request asks for, if it is one for clients. */
  public static Optional<ClientFault> faultIn(HttpRequest request) {
    Matcher name = NAME.matcher(request.body());
    return RequestPattern.line(request).equals("POST /step") && name.lookingAt()
        ? ClientFault.named(name.group(1))
        : Optional.empty();
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    Optional<ClientFault> fault = faultIn(request);
    if (fault.isEmpty()) {
      return next.handle(request);
    }
    String requests =
        NAME.matcher(request.body()).replaceFirst("").replaceAll("[\"'}]", "").strip();
    return CompletableFuture.completedFuture(
        request.parameter("branch").orElse("1").equals("1")
            ? inject(fault.get(), requests)
            : HttpResponse.text(400, "only the main branch has clients\n"));
  }

  private HttpResponse inject(ClientFault fault, String requests) {
    String subject = fault.hitsStreams() ? "each open" : "the next";
    try {
      return network
          .inject(fault, requests)
          .map(problem -> HttpResponse.text(409, problem + "\n"))
          .orElseGet(
              () ->
                  HttpResponse.text(
                      200, "at %s %s: %s\n".formatted(subject, requests, fault.effect())));
    } catch (IllegalArgumentException malformed) {
      return HttpResponse.text(400, malformed.getMessage() + "\n");
    }
  }
}
