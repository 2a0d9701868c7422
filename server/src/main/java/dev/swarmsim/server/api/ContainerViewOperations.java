package dev.swarmsim.server.api;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.json.ProcessTable;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Container operations {@code top}, {@code stats}, {@code changes}, {@code attach} and {@code
 * resize}.
 */
final class ContainerViewOperations {

  private ContainerViewOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/containers/{}/top", ContainerViewOperations::top)
        .add("GET", "/containers/{}/stats", ContainerViewOperations::stats)
        .add("GET", "/containers/{}/changes", ContainerViewOperations::changes)
        .add("POST", "/containers/{}/attach", call -> AttachRequest.of(call, false).respond())
        .add("GET", "/containers/{}/attach/ws", call -> AttachRequest.of(call, true).respond())
        .add("POST", "/containers/{}/resize", ContainerViewOperations::resize);
  }

  private static CompletableFuture<HttpResponse> top(EngineCall call) {
    String options = call.request().parameter("ps_args").orElse("").strip();
    return call.node()
        .ask(engine -> {
          ProcessTable processes =
              ProcessTable.of(
                  engine.lifecycle(),
                  call.argument(),
                  options.isEmpty() ? List.of() : List.of(options.split("\\s+")));
          return Responses.ok(
              new JsonObject()
                  .put("Processes", processes.rows())
                  .put("Titles", processes.titles())
                  .build());
        });
  }

  private static CompletableFuture<HttpResponse> changes(EngineCall call) {
    return call.node()
        .ask(engine -> {
          List<Object> changes = new ArrayList<>();
          for (ChangedFile file : engine.lifecycle().changedFiles(call.argument())) {
            changes.add(
                new JsonObject()
                    .put("Path", file.path())
                    .put("Kind", file.kind().number())
                    .build());
          }
          return Responses.ok(changes.isEmpty() ? null : changes);
        });
  }

  private static CompletableFuture<HttpResponse> resize(EngineCall call) {
    requireSize(call);
    return call.node()
        .ask(engine -> {
          Container container = engine.lifecycle().find(call.argument());
          if (!container.state().alive()) {
            throw ContainerErrors.notRunning(container);
          }
          return Responses.done();
        });
  }

  /** Validates the size of a terminal. */
  static void requireSize(EngineCall call) {
    for (String side : List.of("h", "w")) {
      if (!call.parameter(side).matches("[-+]?\\d{1,18}")) {
        throw new ApiException(
            400, "strconv.Atoi: parsing \"%s\": invalid syntax".formatted(call.parameter(side)));
      }
    }
  }

  // ---- Statistics

  private static CompletableFuture<HttpResponse> stats(EngineCall call) {
    boolean once = call.request().parameter("stream").isPresent() && !call.request().flag("stream");
    return call.node()
        .world()
        .enter(stage -> {
          var engine = call.node().engine(stage);
          Container container = engine.lifecycle().find(call.argument());
          if (once) {
            return Responses.ok(statsJson(call, stage, container));
          }
          return new HttpResponse.Streamed(
              200,
              "application/json",
              outlet ->
                  Responses.ignore(
                      call.node()
                          .world()
                          .enter(world -> {
                            new StatsStream(call, container.id(), outlet).begin(world);
                            return null;
                          })));
        });
  }

  private static Map<String, Object> statsJson(
      EngineCall call, WorldStage stage, Container container) {
    return StatsJson.of(
        container,
        call.node().daemon(stage).containers().stats(container),
        call.node().engine(stage).info().description(),
        stage.nowNanos());
  }

  /** Sends statistics to one client every virtual second. */
  private record StatsStream(
      EngineCall call, String id, HttpResponse.BodyWriter outlet, AtomicBoolean gone) {
    StatsStream(EngineCall call, String id, HttpResponse.BodyWriter outlet) {
      this(call, id, outlet, new AtomicBoolean());
    }

    void begin(WorldStage stage) {
      outlet.onClose(() -> gone.set(true));
      send(stage);
    }

    private void send(WorldStage stage) {
      var engine = stage.engine(call.node().node());
      var container =
          engine.flatMap(
              known -> known.containers().stream().filter(c -> c.id().equals(id)).findFirst());
      if (gone.get() || container.isEmpty()) {
        outlet.end();
        return;
      }
      Map<String, Object> figures = statsJson(call, stage, container.get());
      outlet.write((Json.escaped(figures) + "\n").getBytes(StandardCharsets.UTF_8));
      Responses.ignore(stage.sleep(SECOND_NANOS).thenRun(() -> send(stage)));
    }
  }
}
