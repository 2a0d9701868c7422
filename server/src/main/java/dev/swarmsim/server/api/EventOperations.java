package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.dockerd.EventFilter;
import dev.swarmsim.simulator.engine.dockerd.Timestamps;
import dev.swarmsim.simulator.engine.json.EventJson;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** {@code /events}: streams past and future events. */
final class EventOperations {
  private EventOperations() {}

  static void addTo(Routes routes) {
    routes.add("GET", "/events", EventOperations::events);
  }

  private static CompletableFuture<HttpResponse> events(EngineCall call) {
    var subscription =
        new Subscription(
            call.node(),
            new EventFilter(call.filters()),
            TimeParameters.parameter(call, "since"),
            TimeParameters.parameter(call, "until"));
    // An error must be reported before the response headers are sent.
    Timestamps.requireOrdered(subscription.since(), subscription.until());
    return call.ask(_ -> new HttpResponse.Streamed(200, "application/json", subscription::open));
  }

  /** The event stream of one client. */
  private record Subscription(
      NodePort node, EventFilter filter, Optional<Long> since, Optional<Long> until) {
    void open(HttpResponse.BodyWriter outlet) {
      inWorld(stage ->
          node.daemon(stage)
              .system()
              .events(filter, since, until, event -> outlet.write(line(event)), outlet::end)
              .ifPresent(stop -> outlet.onClose(() -> inWorld(_ -> stop.run()))));
    }

    private void inWorld(Consumer<WorldStage> action) {
      Responses.ignore(
          node.world()
              .enter(stage -> {
                action.accept(stage);
                return null;
              }));
    }

    private static byte[] line(EngineEvent event) {
      return (Json.escaped(EventJson.of(event)) + "\n").getBytes(StandardCharsets.UTF_8);
    }
  }
}
