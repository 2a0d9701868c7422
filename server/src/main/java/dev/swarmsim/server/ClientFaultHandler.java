package dev.swarmsim.server;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.client.ClientNetwork;
import dev.swarmsim.server.control.ClientFaultStep;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Injects the fault of each {@link ClientFaultStep} that the control port receives.
 *
 * @param next receives all other requests
 */
record ClientFaultHandler(ClientNetwork network, HttpHandler next) implements HttpHandler {
  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    Optional<ClientFaultStep> step = ClientFaultStep.in(request);
    if (step.isEmpty()) {
      return next.handle(request);
    }
    return CompletableFuture.completedFuture(
        request.parameter("branch").orElse("1").equals("1")
            ? inject(step.get().fault(), step.get().requests())
            : HttpResponse.text(400, "only the main branch has clients\n"));
  }

  private HttpResponse inject(ClientFault fault, String requests) {
    String subject = fault.hitsStreams() ? "each open" : "the next";
    try {
      return network
          .inject(fault, requests)
          .map(problem -> HttpResponse.text(409, problem + "\n"))
          .orElseGet(() ->
              HttpResponse.text(
                  200, "at %s %s: %s\n".formatted(subject, requests, fault.effect())));
    } catch (IllegalArgumentException malformed) {
      return HttpResponse.text(400, malformed.getMessage() + "\n");
    }
  }
}
