package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.page.LiveState;
import dev.swarmsim.server.page.PageFiles;
import dev.swarmsim.simulator.json.Json;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.why.UnknownSubjectException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Looks at a live world, which changes nothing in it:
 *
 * <ul>
 *   <li>{@code GET /}: the page, and {@code GET /state}: all that it shows, as JSON
 *   <li>{@code GET /nodes}: how each node stands
 *   <li>{@code GET /explain?what=web.3}
 *   <li>{@code GET /metrics}: the world's figures for Prometheus
 * </ul>
 */
final class ControlViews implements HttpHandler {
  /** A state that was made is good for so long. */
  private static final long FRESH_NANOS = 200_000_000;

  /** Making states takes at most one part in so many of the world's time. */
  private static final long SHARE = 10;

  private record Made(String json, long atNanos, long costNanos) {
    boolean isFresh(long nowNanos) {
      return nowNanos - atNanos < Math.max(FRESH_NANOS, costNanos * SHARE);
    }
  }

  private final LiveWorld world;
  private final Supplier<String> recording;
  private final String command;
  private volatile Made made = new Made("", 0, -1);

  /**
   * @param recording what there is to say of the session's recording
   * @param command what starts the program here
   */
  ControlViews(LiveWorld world, Supplier<String> recording, String command) {
    this.world = world;
    this.recording = recording;
    this.command = command;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return switch (request.path()) {
      case "/nodes" -> world.submit(stage -> text(200, nodes(stage.nodes())));
      case "/explain" -> {
        String what = request.parameter("what").orElse("");
        yield world.submit(stage -> explain(stage, what));
      }
      case "/metrics" -> world.submit(this::metrics);
      case "/state" -> state();
      default ->
          CompletableFuture.completedFuture(
              PageFiles.at(request.path()).orElseGet(() -> text(404, "page not found")));
    };
  }

  /** However many look, and however large the swarm: the world is asked now and then. */
  private CompletableFuture<HttpResponse> state() {
    if (isFresh()) {
      return CompletableFuture.completedFuture(json(made.json()));
    }
    return world
        .submit(
            stage -> {
              if (!isFresh()) {
                long began = world.realNanos();
                String json = LiveState.json(world, stage, recording.get(), command);
                long ended = world.realNanos();
                made = new Made(json, ended, ended - began);
              }
              return json(made.json());
            })
        .exceptionally(failure -> json(failed()));
  }

  private boolean isFresh() {
    return made.costNanos() >= 0 && made.isFresh(world.realNanos());
  }

  private String failed() {
    Throwable failure = world.failure();
    String text = failure == null ? "this world has ended" : String.valueOf(failure.getMessage());
    return Json.compact(Map.of("failure", text));
  }

  private static HttpResponse json(String json) {
    return HttpResponse.json(200, json);
  }

  private static HttpResponse explain(WorldStage stage, String what) {
    try {
      return text(200, String.join("\n", stage.accounts().of(what)));
    } catch (UnknownSubjectException unknown) {
      return text(404, unknown.getMessage());
    }
  }

  private HttpResponse metrics(WorldStage stage) {
    return new HttpResponse.Complete(
        200, Exposition.CONTENT_TYPE, Map.of(), Metrics.of(world, stage));
  }

  private static String nodes(List<NodeView> nodes) {
    var lines = new StringBuilder();
    for (NodeView node : nodes) {
      lines.append(
          "%-6s %-8s %-5s %-10s %s%n"
              .formatted(
                  node.name(),
                  node.manager() ? "manager" : "worker",
                  node.up() ? "up" : "down",
                  node.role(),
                  String.join(" ", node.running())));
    }
    return lines.toString().stripTrailing();
  }

  private static HttpResponse text(int status, String text) {
    return HttpResponse.text(status, text + "\n");
  }
}
