package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveTask;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.page.LiveState;
import dev.swarmsim.server.page.PageFiles;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.DiagramReasons;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.repair.RepairPlan;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.scenario.Capability;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Read-only routes of the control port:
 *
 * <ul>
 *   <li>{@code GET /}: the live page; {@code GET /state}: the current state, as JSON, with {@code
 *       ?cut=managers} without the cut links among workers
 *   <li>{@code GET /nodes}: the status of each node
 *   <li>{@code GET /explain?what=web.3}; {@code GET /repair}: the steps of {@code explain quorum}
 *   <li>{@code GET /reasons?of=service:web}: adds rows to the recording; see {@link DiagramReasons}
 *   <li>{@code GET /task}: see {@link LiveTask}; an empty object if no scenario is played
 *   <li>{@code GET /shell}: see {@link TerminalRoutes}
 *   <li>{@code GET /metrics}: Prometheus metrics
 *   <li>{@code GET /kubernetes}: the phases and figures of the swarm's twin
 * </ul>
 */
final class ControlViews implements HttpHandler {
  /** Minimum time for which the state is cached. */
  private static final long FRESH_NANOS = 200_000_000;

  /** Rendering the state uses at most 1/SHARE of the world thread's time. */
  private static final long SHARE = 10;

  /** The most cut links that a state lists: about 100 MB of JSON. */
  private static final int MAX_CUT_LINKS = 5_000_000;

  private record CachedState(String json, long atNanos, long costNanos) {
    boolean isFresh(long nowNanos) {
      return nowNanos - atNanos < Math.max(FRESH_NANOS, costNanos * SHARE);
    }
  }

  private final LiveWorld world;
  private final Supplier<String> recording;
  private final String command;
  private final Map<LiveState.Links, CachedState> cached = new ConcurrentHashMap<>();

  /**
   * @param recording supplies the status of the session's recording
   * @param command the command that starts swarmsim on this machine
   */
  ControlViews(LiveWorld world, Supplier<String> recording, String command) {
    this.world = world;
    this.recording = recording;
    this.command = command;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {

    return switch (request.path()) {
      case "/nodes" ->
          world.enter(
              stage -> text(200, String.join("\n", stage.view().describeNodes()).stripTrailing()));
      case "/explain" -> {
        String what = request.parameter("what").orElse("");
        yield world.enter(stage -> explain(stage, what));
      }
      case "/repair" -> world.enter(ControlViews::repair);
      case "/task" ->
          world.enter(_ -> json(Json.compact(world.task().map(LiveTask::json).orElse(Map.of()))));
      case TerminalRoutes.PATH -> new TerminalRoutes(world).show(request);
      case "/reasons" -> world.enter(stage -> reasons(stage, request.parameter("of").orElse("")));
      case "/metrics" -> world.enter(this::metrics);
      case "/kubernetes" ->
          world
              .twin()
              .map(twin ->
                  twin.comparison().thenApply(result -> json(Json.compact(result.phasesJson()))))
              .orElseGet(() ->
                  CompletableFuture.completedFuture(
                      text(
                          501,
                          world
                              .orchestrator()
                              .refusal(Capability.TWIN, "/kubernetes")
                              .orElse("/kubernetes needs a session"))));
      case "/state" ->
          switch (request.parameter("cut").orElse("all")) {
            case "all" -> state(LiveState.Links.ALL);
            case "managers" -> state(LiveState.Links.OF_MANAGERS);
            default -> CompletableFuture.completedFuture(text(400, "cut must be all or managers"));
          };
      default ->
          CompletableFuture.completedFuture(
              PageFiles.at(request.path()).orElseGet(() -> text(404, "page not found")));
    };
  }

  /** Returns the state, cached so that many clients or a large swarm do not slow the world down. */
  private CompletableFuture<HttpResponse> state(LiveState.Links links) {
    return fresh(links)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            world
                .enter(stage -> fresh(links).orElseGet(() -> render(stage, links)))
                .exceptionally(_ -> json(failed())));
  }

  private Optional<HttpResponse> fresh(LiveState.Links links) {
    // In lockstep, no response may depend on how much real time has passed.
    return Optional.ofNullable(cached.get(links))
        .filter(state -> !world.isInLockstep() && state.isFresh(world.realNanos()))
        .map(state -> json(state.json()));
  }

  private HttpResponse render(WorldStage stage, LiveState.Links links) {
    int cut = stage.view().machines().cut().size();
    if (links == LiveState.Links.ALL && cut > MAX_CUT_LINKS) {
      return text(
          409,
          "%d links are cut, and a state lists at most %d; use /state?cut=managers"
              .formatted(cut, MAX_CUT_LINKS));
    }
    long began = world.realNanos();
    String json = LiveState.json(world, stage, recording.get(), command, links);
    long ended = world.realNanos();
    cached.put(links, new CachedState(json, ended, ended - began));
    return json(json);
  }

  private String failed() {
    Throwable failure = world.failure();
    String text = failure == null ? "the session has ended" : String.valueOf(failure.getMessage());
    return Json.compact(Map.of("failure", text));
  }

  private static HttpResponse json(String json) {
    return HttpResponse.json(200, json);
  }

  private static HttpResponse repair(WorldStage stage) {
    Optional<String> refusal = stage.commands().terminal().rules().refusalToExplain();
    if (refusal.isPresent()) {
      return text(409, refusal.get());
    }
    RepairPlan plan = stage.explainer().repairPlan();
    return json(
        Json.compact(
            new JsonObject()
                .put("first", way(plan.first()))
                .put("ifGone", way(plan.ifGone()))
                .build()));
  }

  private static Map<String, Object> way(RepairWay way) {
    var steps = new ArrayList<Map<String, Object>>();
    for (RepairStep step : way.steps()) {
      steps.add(
          new JsonObject()
              .put("kind", Prose.word(step.kind()))
              .put("goal", step.goal())
              .put("machine", step.machine())
              .put("lines", step.lines())
              .build());
    }
    return new JsonObject().put("notes", way.notes()).put("steps", steps).build();
  }

  private static HttpResponse explain(WorldStage stage, String what) {
    Optional<String> refusal = stage.commands().terminal().rules().refusalToExplain();
    if (refusal.isPresent()) {
      return text(409, refusal.get());
    }
    try {
      return text(200, String.join("\n", stage.explainer().of(what)));
    } catch (NoSuchSubjectException unknown) {
      return text(404, unknown.getMessage());
    }
  }

  private HttpResponse reasons(WorldStage stage, String subject) {
    Optional<String> refusal = stage.commands().terminal().rules().refusalToExplain();
    if (refusal.isPresent()) {
      return text(409, refusal.get());
    }
    new DiagramReasons(world.recorder(), stage.explainer()).write(subject);
    return text(200, "ok");
  }

  private HttpResponse metrics(WorldStage stage) {
    return new HttpResponse.Complete(
        200, Exposition.CONTENT_TYPE, Map.of(), Metrics.of(world, stage));
  }

  private static HttpResponse text(int status, String text) {
    return HttpResponse.text(status, text + "\n");
  }
}
