package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.kube.KubectlRequest;
import dev.swarmsim.server.lesson.LessonMoves;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.CommandResponse;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonStages;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.WorldStage.Printed;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Routes of the control port that change a live world. Bodies are plain text:
 *
 * <ul>
 *   <li>{@code POST /step} with a scenario step, <code>{crash: m2, for: 20s}</code>
 *   <li>{@code POST /docker?on=m1} with a docker command to run on that node (default: the first);
 *       responds in JSON when it exits, {@code {"exit": 0, "out": "...", "err": ""}}
 *   <li>{@code POST /kubectl?on=cp1} likewise (default: the first API server that runs). A body in
 *       JSON also has files: {@code {"line": "...", "files": {"web.yaml": "..."}}}
 *   <li>{@code POST /etcdctl?on=cp1} likewise, and {@code /etcdutl}, {@code /etcd} and {@code
 *       /kubeadm}
 *   <li>{@code POST /shell?on=m1} with a line for the shell of a machine; see {@link
 *       TerminalRoutes}
 *   <li>{@code POST /play?step=2} starts the second step of the served scenario
 *   <li>{@code POST /pause}, {@code POST /resume}, {@code POST /speed?to=10}
 *   <li>{@code POST /skip?for=30s} (or {@code seconds=30}, or {@code to=next}: the next event, or
 *       {@code to=change}: the next log line, or {@code until=90s}: that time of the page, unless
 *       it has passed)
 * </ul>
 *
 * <p>The texts of the responses are data and stay as they are: session journals store a hash of
 * each, so a reworded one would make the replay of an older session report a difference.
 */
public final class SimulationControlApi implements HttpHandler {
  /**
   * The response header of a step with its lines in the log, URL-encoded. Journals store no header
   * of a response, so these texts may be reworded.
   */
  public static final String EFFECTS = "X-Effects";

  private static final int MAX_EFFECTS_LENGTH = 2_000;
  private static final double NANOS = 1e9;

  private static final long MAX_SKIP_NANOS = 86_400_000_000_000L;

  /** Longer than the timeouts of all phases of kubeadm together. */
  private static final long TOOL_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(20);

  private final LiveWorld world;
  private final ClusterLayout cluster;
  private final ScenarioReader reader;
  private int steps;

  /** Creates the API for a world and the plan that it was built from. */
  public SimulationControlApi(LiveWorld world, ClusterLayout cluster, ScenarioReader reader) {
    this.world = world;
    this.cluster = cluster;
    this.reader = reader;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    try {
      return act(request).exceptionally(SimulationControlApi::errorResponse);
    } catch (IllegalArgumentException invalid) {
      return CompletableFuture.completedFuture(text(400, invalid.getMessage()));
    }
  }

  private CompletableFuture<HttpResponse> act(HttpRequest request) {
    if (LessonSessions.handles(request)) {
      return new LessonMoves(world, reader).handle(request);
    }
    if (world.exercise().isPresent()
        && (request.path().matches("/(step|play|docker|kubectl)") || isTool(request.path()))) {
      throw new IllegalArgumentException(
          "an exercise takes only the lines of its terminal; type this there, or use POST /shell");
    }
    if (request.method().equals("POST") && isTool(request.path())) {
      return tool(request.path().substring(1), request);
    }
    return switch (request.method() + " " + request.path()) {
      case "POST /step" -> step(request.body());
      case "POST /play" -> play(number(request, "step"));
      case "POST /docker" -> docker(request);
      case "POST /kubectl" -> kubectl(request);
      case "POST " + TerminalRoutes.PATH ->
          world.enterAsync(stage ->
              new TerminalRoutes(world)
                  .run(stage, node(request, stage, firstServer(stage)), request));
      case "POST /pause" -> world.pause().thenApply(_ -> text(200, "time stands still"));
      case "POST /resume" -> world.resume().thenApply(_ -> text(200, speed()));
      case "POST /speed" -> world.speed(number(request, "to")).thenApply(_ -> text(200, speed()));
      case "POST /skip" -> skip(request);
      default -> CompletableFuture.completedFuture(text(404, "page not found"));
    };
  }

  /** Returns status 400 for an {@link IllegalArgumentException}, and 500 for any other failure. */
  public static HttpResponse errorResponse(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof IllegalArgumentException
        ? text(400, cause.getMessage())
        : text(500, "internal error in swarmsim: " + cause.getMessage());
  }

  private String speed() {
    double speed = world.speed();
    return speed == 0
        ? "time stands still"
        : (speed == Math.rint(speed) ? Long.toString((long) speed) : Double.toString(speed))
            + " virtual seconds for each real one";
  }

  private CompletableFuture<HttpResponse> skip(HttpRequest request) {
    if (request.parameter("to").filter("next"::equals).isPresent()) {
      return world.skipToNext().thenApply(_ -> text(200, "one moment on"));
    }
    if (request.parameter("to").filter("change"::equals).isPresent()) {
      return world
          .skipToChange()
          .thenApply(changed ->
              text(200, changed ? "advanced to the next change" : "nothing happened for 60 s"));
    }
    Optional<String> until = request.parameter("until");
    if (until.isPresent()) {
      long atNanos = duration(until.get());
      return world.enterAsync(
          stage -> skip(Math.max(0, atNanos - (stage.nowNanos() - stage.beganNanos()))));
    }
    Optional<String> time = request.parameter("for");
    return skip(
        time.isPresent() ? duration(time.get()) : (long) (number(request, "seconds") * NANOS));
  }

  private CompletableFuture<HttpResponse> skip(long nanos) {
    if (nanos < 0 || nanos > MAX_SKIP_NANOS) {
      throw new IllegalArgumentException("the time to skip must be between 0s and 24h");
    }
    return world.skip(nanos).thenApply(_ -> text(200, Durations.format(nanos) + " on"));
  }

  private CompletableFuture<HttpResponse> step(String body) {
    return world.enter(stage -> {
      try {
        steps++;
        var step = reader.step(cluster, body, "live-" + steps, stage.nowNanos());
        long logged = world.log().count();
        Optional<String> wrong = stage.actStrictly(step);
        world.redraw();
        String done = step.action().toString();
        if (wrong.isEmpty()) {
          world.lesson().ifPresent(LessonPlay::noticeStep);
        }
        return wrong
            .map(problem -> text(409, problem))
            .orElseGet(() -> text(200, done).with(effects(logged)));
      } catch (ScenarioException invalid) {
        return text(400, invalid.getMessage().strip());
      }
    });
  }

  private CompletableFuture<HttpResponse> play(double number) {
    return world.enter(stage -> {
      List<Step> all = stage.scenario().steps();
      if (number < 1 || number > all.size() || number != Math.rint(number)) {
        return text(400, "no such step; the scenario has " + all.size());
      }
      world.playedSteps().start(stage.renamed(all.get((int) number - 1)));
      // In lockstep, a quick command ends before a client can react. A slow one may wait for
      // that client.
      world.demand(world.playedSteps()::ended, TimeUnit.SECONDS.toNanos(1));
      return text(200, "started");
    });
  }

  private Map<String, String> effects(long logged) {
    String lines = String.join("\n", world.log().faultsAfter(logged));
    return lines.isEmpty()
        ? Map.of()
        : Map.of(
            EFFECTS,
            URLEncoder.encode(
                DiagramRows.shortened(lines, MAX_EFFECTS_LENGTH), StandardCharsets.UTF_8));
  }

  private CompletableFuture<HttpResponse> docker(HttpRequest request) {
    String command = request.body().strip().replaceFirst("^docker ", "");
    return world.enterAsync(stage -> {
      String node = node(request, stage, stage.names().getFirst());
      // In a lesson about both orchestrators, docker means the swarm.
      Optional<LessonStages> both =
          world.lesson().map(LessonPlay::stages).filter(stages -> stages.swarm().isPresent());
      if (both.isPresent()) {
        WorldStage swarm = both.get().swarm().orElseThrow();
        String manager = swarm.nodeName(node);
        return run(
            both.get().swarmDrawing().orElseThrow(),
            manager,
            "docker " + command,
            () ->
                swarm
                    .commands()
                    .type(EngineClient.NAME, manager, command, StageCommands.TYPED_TIMEOUT_NANOS));
      }
      return run(
          world.recorder(),
          node,
          "docker " + command,
          () ->
              stage
                  .commands()
                  .type(EngineClient.NAME, node, command, StageCommands.TYPED_TIMEOUT_NANOS));
    });
  }

  private CompletableFuture<HttpResponse> kubectl(HttpRequest request) {
    KubectlRequest typed = KubectlRequest.of(request);
    return world.enterAsync(stage -> {
      stage.orchestrator().require(Capability.KUBERNETES_API, "kubectl");
      String node = node(request, stage, firstServer(stage));
      return run(
          world.recorder(),
          node,
          "kubectl " + typed.line(),
          () ->
              typed
                  .files()
                  .map(stage::commands)
                  .orElse(stage.commands())
                  .type("kubectl", node, typed.line(), StageCommands.TYPED_TIMEOUT_NANOS));
    });
  }

  /** Returns whether a path runs a tool such as etcdctl. */
  public static boolean isTool(String path) {
    return path.startsWith("/") && ScenarioCatalogue.isTool(path.substring(1));
  }

  private CompletableFuture<HttpResponse> tool(String program, HttpRequest request) {
    String line = request.body().strip().replaceFirst("^" + program + " ", "");
    return world.enterAsync(stage -> {
      stage.orchestrator().require(Capability.ETCD_TOOLS, program);
      String node = node(request, stage, firstServer(stage));
      return run(
          world.recorder(),
          node,
          program + " " + line,
          TOOL_TIMEOUT_NANOS,
          () -> stage.commands().type(program, node, line, TOOL_TIMEOUT_NANOS));
    });
  }

  /** Returns the machine for a command that names none. */
  public static String firstServer(WorldStage stage) {
    return stage.names().stream()
        .filter(stage.cluster()::acceptsCommands)
        .findFirst()
        .orElse(stage.names().getFirst());
  }

  static String node(HttpRequest request, WorldStage stage, String usual) {
    String node = request.parameter("on").orElse(usual);
    if (!stage.names().contains(node)) {
      throw new IllegalArgumentException(
          "unknown node \"%s\"; the first node is %s".formatted(node, stage.names().getFirst()));
    }
    return node;
  }

  private CompletableFuture<HttpResponse> run(
      DiagramRecorder recorder,
      String node,
      String line,
      Supplier<CompletableFuture<Printed>> start) {
    return run(recorder, node, line, StageCommands.TYPED_TIMEOUT_NANOS, start);
  }

  private CompletableFuture<HttpResponse> run(
      DiagramRecorder recorder,
      String node,
      String line,
      long timeoutNanos,
      Supplier<CompletableFuture<Printed>> start) {
    Consumer<CommandClient.Result> ended = commandStarted(world, recorder, node, line);
    try {
      CompletableFuture<Printed> result = start.get();
      world.demand(result::isDone, timeoutNanos);
      return result.thenApply(printed -> {
        ended.accept(
            new CommandClient.Result(printed.exitCode(), printed.stdout(), printed.stderr()));
        return CommandResponse.of(printed);
      });
    } catch (IllegalArgumentException unparsable) {
      ended.accept(new CommandClient.Result(1, "", unparsable.getMessage()));
      throw unparsable;
    }
  }

  /** Shows a command to the recording and the lesson; the result receives output and exit code. */
  static Consumer<CommandClient.Result> commandStarted(
      LiveWorld world, DiagramRecorder recorder, String node, String line) {
    ObjIntConsumer<String> recorded = recorder.commandStarted(node, line);
    Optional<IntConsumer> judged = world.lesson().map(play -> play.noticeCommand(line));
    return result -> {
      recorded.accept(result.stdout() + result.stderr(), result.exitCode());
      // A command that names several objects prints those that it has changed, even if it fails.
      judged.ifPresent(lesson -> lesson.accept(result.stdout().isBlank() ? result.exitCode() : 0));
    };
  }

  /** Parses a parameter such as {@code 90s}, to nanoseconds. */
  public static long duration(String text) {
    try {
      return Durations.parse(text);
    } catch (TextException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private static double number(HttpRequest request, String name) {
    String text = request.parameter(name).orElse("");
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException invalid) {
      throw new IllegalArgumentException(
          "\"%s\" must be a number, not \"%s\"".formatted(name, text), invalid);
    }
  }

  private static HttpResponse text(int status, String text) {
    return HttpResponse.text(status, text + "\n");
  }
}
