package dev.swarmsim.server.page;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveTwin;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.compare.KubernetesComparison;
import dev.swarmsim.simulator.report.compare.Twin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * {@code GET /stage?world=ID&after=N&wait=MILLIS}: the rows of the diagram recording that a page
 * lacks, and the status of its world. {@code GET /beside} is the same for the other orchestrator:
 * the twin of a swarm, or the swarm of a lesson about both.
 *
 * <p>The response waits until more than heartbeats have happened, so that an idle page costs almost
 * nothing. The parameter {@code status} repeats the last response's field of that name.
 */
public final class DiagramFeed {
  private static final long MAX_WAIT_MILLIS = 10_000;

  private final Branches branches;
  private final String command;

  /**
   * @param command the command that starts swarmsim on this machine
   */
  public DiagramFeed(Branches branches, String command) {
    this.branches = branches;
    this.command = command;
  }

  /**
   * Responds for one branch.
   *
   * @throws IllegalArgumentException if a parameter is not a number
   */
  public CompletableFuture<HttpResponse> respond(SessionWorld world, HttpRequest request) {
    boolean beside = request.path().equals("/beside");
    LiveWorld live = world.live();
    long after =
        request.parameter("world").orElse(world.id()).equals(world.id())
            ? number(request, "after")
            : 0;
    Optional<String> seen = request.parameter("status");
    return live.await(
            () ->
                (beside
                        ? swarmBeside(live)
                            .map(swarm -> swarm.changedAfter(after))
                            .or(() -> live.twin().map(LiveTwin::isBehind))
                            .orElse(true)
                        : live.recorder().changedAfter(after))
                    || seen.filter(known -> !known.equals(status(live))).isPresent(),
            Math.min(number(request, "wait"), MAX_WAIT_MILLIS))
        .thenCompose(_ ->
            live.enter(
                _ -> (beside ? beside(world, after) : part(world, live.recorder(), after)).build()))
        .exceptionally(_ ->
            Map.of(
                "failure",
                live.failure() == null
                    ? "the session has ended"
                    : String.valueOf(live.failure().getMessage())))
        .thenApply(part -> HttpResponse.json(200, Json.compact(part)));
  }

  /** Returns a value that changes with the speed, and with the time of a paused world. */
  private static String status(LiveWorld live) {
    return live.speed() == 0 ? "at" + live.nowNanos() : "x" + live.speed();
  }

  private static Optional<DiagramRecorder> swarmBeside(LiveWorld live) {
    return live.lesson().flatMap(play -> play.stages().swarmDrawing());
  }

  private JsonObject beside(SessionWorld world, long after) {
    LiveWorld live = world.live();
    Optional<DiagramRecorder> swarm = swarmBeside(live);
    if (swarm.isPresent()) {
      return part(world, swarm.get(), after);
    }
    try {
      Twin twin =
          live.twin()
              .orElseThrow(() -> new IllegalArgumentException("only a swarm has a twin"))
              .advanced();
      JsonObject part = part(world, twin.recorder(), after);
      if (twin.nowNanos() >= live.nowNanos()) {
        twin.summary().ifPresent(summary -> part.put("figures", summary.json()));
      }
      return part.put(
              "untranslated",
              Stream.concat(
                      Stream.of(KubernetesComparison.CONTROL_PLANE_NOTE), twin.notes().stream())
                  .toList())
          .put("missed", twin.missed());
    } catch (IllegalArgumentException impossible) {
      return new JsonObject().put("failure", impossible.getMessage());
    }
  }

  private JsonObject part(SessionWorld world, DiagramRecorder recorder, long after) {
    LiveWorld live = world.live();
    return recorder
        .after(after)
        .put("world", world.id())
        .put("status", status(live))
        .put("speed", Double.toString(live.speed()))
        .put("behindMillis", live.behindNanos() / 1_000_000)
        .put("clients", world.hasClients() && world.equals(branches.all().getFirst().world()))
        .put("recording", world.journal().about())
        .put("hash", world.cluster().traceHash())
        .put("command", command)
        .putIfAny(
            "beside",
            swarmBeside(live).isPresent()
                ? "lesson"
                : live.twin().isPresent() && live.lesson().isEmpty() ? "twin" : "")
        .put(
            "breaches",
            live.violations().firstOfEach().values().stream()
                .map(breach ->
                    List.of(
                        (breach.timeNanos() - world.cluster().beganNanos()) / 1_000,
                        breach.check(),
                        breach.text()))
                .toList())
        .put("branches", branches.all().stream().map(DiagramFeed::json).toList());
  }

  /** Describes a branch; {@code at} is in microseconds. */
  public static Map<String, Object> json(Branches.Branch branch) {
    return new JsonObject()
        .put("id", branch.id())
        .put("label", branch.label())
        .put("parent", branch.parent())
        .put("at", branch.atNanos() / 1_000)
        .build();
  }

  private static long number(HttpRequest request, String name) {
    String text = request.parameter(name).orElse("0");
    if (!text.matches("[0-9]{1,18}")) {
      throw new IllegalArgumentException(
          "\"%s\" must be a whole number, not \"%s\"".formatted(name, text));
    }
    return Long.parseLong(text);
  }
}
