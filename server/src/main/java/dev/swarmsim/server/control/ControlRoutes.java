package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.page.DiagramFeed;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * All routes of the control port, without access control. The parameter {@code branch} selects the
 * world for each of them.
 *
 * <ul>
 *   <li>{@code GET /stage}, {@code GET /beside}: see {@link DiagramFeed}
 *   <li>{@code GET /branches}, {@code POST /branches?at=45s}, {@code DELETE /branches?branch=2}
 *   <li>{@code /lesson}: see {@link LessonSessions}
 *   <li>other reads: see {@link ControlViews}; other writes: see {@link SimulationControlApi}
 * </ul>
 */
public final class ControlRoutes implements HttpHandler {
  private final Branches branches;
  private final String command;
  private final DiagramFeed feed;
  private final Map<Integer, ControlViews> views = new ConcurrentHashMap<>();

  /**
   * @param command the command that starts swarmsim on this machine
   */
  public ControlRoutes(SessionWorld world, String command) {
    this.branches = world.branches();
    this.command = command;
    this.feed = new DiagramFeed(branches, command);
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(this::route)
        .exceptionally(SimulationControlApi::errorResponse)
        .thenApply(response -> forPage(request, response));
  }

  private CompletableFuture<HttpResponse> route(HttpRequest request) {
    Optional<Branches.Branch> found = branches.find(request);
    if (found.isEmpty()) {
      return CompletableFuture.completedFuture(
          HttpResponse.text(404, "no such branch; GET /branches lists them\n"));
    }
    Branches.Branch branch = found.get();
    if (LessonSessions.handles(request)) {
      return LessonSessions.respond(branches, branch, request);
    }
    return switch (request.method() + " " + request.path()) {
      case "GET /stage", "GET /beside" ->
          // A lesson may replace the branch's world while the response waits.
          feed.respond(branch.world(), request)
              .thenCompose(response ->
                  branches.find(request).filter(now -> !now.equals(branch)).isPresent()
                      ? route(request)
                      : CompletableFuture.completedFuture(response));
      case "GET /branches" ->
          CompletableFuture.completedFuture(
              json(branches.all().stream().map(DiagramFeed::json).toList()));
      case "POST /branches" -> {
        String at =
            request
                .parameter("at")
                .orElseThrow(
                    () -> new IllegalArgumentException("\"at\" is required, as in at=45s"));
        yield branches
            .fork(branch, SimulationControlApi.duration(at))
            .thenApply(created -> json(DiagramFeed.json(created)));
      }
      case "POST /step" -> branch.world().endpoint("control").handle(asYaml(request, branch));
      case "DELETE /branches" -> {
        branches.remove(branch.id());
        yield CompletableFuture.completedFuture(HttpResponse.text(200, "closed\n"));
      }
      default ->
          (request.isRead() ? views(branch) : branch.world().endpoint("control")).handle(request);
    };
  }

  /**
   * Translates plain words before the journal sees them. Older journals have such words, with the
   * error that they got, and must replay with it.
   */
  private static HttpRequest asYaml(HttpRequest request, Branches.Branch branch) {
    List<String> machines = branch.world().cluster().names();
    String step = TypedStep.yaml(request.body(), machines, machines.getFirst());
    return new HttpRequest(
        request.method(), request.path(), request.query(), request.headers(), step);
  }

  private HttpHandler views(Branches.Branch branch) {
    LiveWorld live = branch.world().live();
    var created = new ControlViews(live, branch.world().journal()::about, command);
    ControlViews known = views.putIfAbsent(branch.id(), created);
    if (known != null) {
      return known;
    }
    live.onClose(() -> views.remove(branch.id()));
    return created;
  }

  /**
   * Moves the status into the header {@code X-Status} if the request has that header. Browsers log
   * every status from 400 as an error, even one that the page expects and shows.
   */
  public static HttpResponse forPage(HttpRequest request, HttpResponse response) {
    if (request.header("x-status").isPresent()
        && response instanceof HttpResponse.Complete whole
        && whole.status() >= 400) {
      return new HttpResponse.Complete(200, whole.contentType(), whole.headers(), whole.body())
          .with(Map.of("X-Status", Integer.toString(whole.status())));
    }
    return response;
  }

  private static HttpResponse json(Object value) {
    return HttpResponse.json(200, Json.compact(value));
  }
}
