package dev.swarmsim.server.control;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.LineOutcome;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.kubectl.Replayed;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonStages;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The terminal on the control port.
 *
 * <ul>
 *   <li>{@code POST /shell?on=m1&id=ID} runs its body in the shell of a machine, and responds when
 *       that has ended
 *   <li>{@code GET /shell?id=ID&after=N} shows that line while it runs
 *   <li>{@code GET /shell?on=m1} lists the files and aliases that the page can complete
 * </ul>
 */
public final class TerminalRoutes {
  public static final String PATH = "/shell";

  /** While a line is still running, only this many characters at the end of its output are sent. */
  private static final int MAX_SHOWN_CHARACTERS = 1 << 16;

  private final LiveWorld world;

  TerminalRoutes(LiveWorld world) {
    this.world = world;
  }

  /** Starts a line, and responds when it has ended. Call it on the world's thread. */
  CompletableFuture<HttpResponse> run(WorldStage own, String node, HttpRequest request) {
    String text = request.body();
    if (ClusterTerminal.isIncomplete(text)) {
      String error = "swarmsim: " + ClusterTerminal.problem(text).orElseThrow() + "\n";
      return CompletableFuture.completedFuture(
          json(result(2, "", error, node).put("incomplete", true)));
    }
    // In a lesson about both orchestrators, docker means the swarm.
    Optional<LessonStages> both = bothStages().filter(_ -> text.strip().startsWith("docker "));
    WorldStage stage = both.flatMap(LessonStages::swarm).orElse(own);
    DiagramRecorder recorder = both.flatMap(LessonStages::swarmDrawing).orElse(world.recorder());
    var observer = new Observer(recorder, request.flag(LineOutcome.PARAMETER));
    TerminalLine line =
        world.exercise().isPresent()
            ? world.exercise().get().type(node, text, observer)
            : stage.commands().type(node, text, observer);
    request.parameter("id").ifPresent(line::identify);
    stage.runTo(stage.nowNanos());
    world.demand(
        () -> line.result().isDone() || line.edit().isPresent(), ClusterTerminal.TIMEOUT_NANOS);
    return line.result()
        .thenApply(ended -> {
          String now = both.isPresent() ? node : line.currentNode();
          JsonObject response =
              result(ended.exitCode(), ended.stdout(), ended.stderr(), now)
                  .put("plain", line.isPlain());
          if ((!ended.stdout().isEmpty() && !ended.stderr().isEmpty()) || line.hasRemarks()) {
            response.put("parts", parts(line, Integer.MAX_VALUE));
          }
          return observer.withOutcome(line, text, json(screen(line, response)));
        });
  }

  private Optional<LessonStages> bothStages() {
    return world.lesson().map(LessonPlay::stages).filter(stages -> stages.swarm().isPresent());
  }

  /** Reports a line's commands and faults to the recording and the lesson, and counts them. */
  private final class Observer implements TerminalLine.Listener {
    private final DiagramRecorder recorder;
    private final boolean succeededBefore;
    private int began;
    private int succeeded;
    private int failed;

    Observer(DiagramRecorder recorder, boolean succeededBefore) {
      this.recorder = recorder;
      this.succeededBefore = succeededBefore;
    }

    @Override
    public Consumer<CommandClient.Result> commandBegan(String node, String line) {
      began++;
      Consumer<CommandClient.Result> shown =
          SimulationControlApi.commandStarted(world, recorder, node, line);
      return result -> {
        int exitCode = result.exitCode();
        succeeded += exitCode == 0 ? 1 : 0;
        failed += exitCode == 0 || exitCode == ShellLine.INTERRUPTED ? 0 : 1;
        shown.accept(result);
      };
    }

    @Override
    public void faultEnded(boolean applied) {
      world.redraw();
      if (applied) {
        world.lesson().ifPresent(LessonPlay::noticeStep);
      }
    }

    @Override
    public List<String> arguments(String client, List<String> typed) {
      return succeededBefore && client.equals("kubectl")
          ? Stream.concat(Stream.of(Replayed.SUCCEEDED.flag().strip()), typed.stream()).toList()
          : typed;
    }

    @Override
    public boolean retries(String output) {
      return succeededBefore && LineOutcome.isTemporary(output);
    }

    HttpResponse withOutcome(TerminalLine line, String text, HttpResponse response) {
      if (began == 0) {
        return line.isPlain() ? LineOutcome.FAULT.addTo(response) : response;
      } else if (succeeded > 0 && failed == 0) {
        return LineOutcome.SUCCEEDED.addTo(response);
      }
      return line.isPlain()
          ? LineOutcome.ofFailure(text.strip(), line.result().join()).addTo(response)
          : LineOutcome.FAILED.addTo(response);
    }
  }

  /** Responds with the output so far, or with an empty object if that has not changed. */
  CompletableFuture<HttpResponse> show(HttpRequest request) {
    if (request.parameter("id").isEmpty()) {
      return world.enter(stage -> json(names(stage, request)));
    }
    String id = request.parameter("id").get();
    return world.enter(own ->
        json(
            Stream.concat(Stream.of(own), bothStages().flatMap(LessonStages::swarm).stream())
                .flatMap(stage -> stage.commands().terminal().running(id).stream())
                .filter(line ->
                    !request.parameter("after").orElse("").equals(Long.toString(line.changes())))
                .findFirst()
                .map(TerminalRoutes::progress)
                .orElseGet(JsonObject::new)));
  }

  private static JsonObject names(WorldStage stage, HttpRequest request) {
    String node =
        SimulationControlApi.node(request, stage, SimulationControlApi.firstServer(stage));
    ClusterTerminal.Names names = stage.commands().terminal().names(stage.nodeName(node));
    return new JsonObject()
        .put("container", stage.commands().terminal().container(stage.nodeName(node)).orElse(""))
        .put("directory", names.directory())
        .put("paths", names.paths())
        .put("aliases", names.aliases());
  }

  private static JsonObject progress(TerminalLine line) {
    JsonObject progress =
        new JsonObject()
            .put("changes", line.changes())
            .put("parts", parts(line, MAX_SHOWN_CHARACTERS));
    line.edit()
        .ifPresent(edit ->
            progress.put(
                "edit",
                new JsonObject().put("name", edit.name()).put("text", edit.text()).build()));
    return screen(line, progress);
  }

  private static JsonObject screen(TerminalLine line, JsonObject response) {
    return line.hasCleared() ? response.put("cleared", true) : response;
  }

  private static List<List<String>> parts(TerminalLine line, int maxCharacters) {
    var parts = new ArrayDeque<List<String>>();
    List<TerminalLine.Part> output = line.output();
    for (int i = output.size() - 1, room = maxCharacters; i >= 0 && room > 0; i--) {
      String text = output.get(i).text();
      parts.addFirst(
          List.of(
              output.get(i).error() ? "err" : "out",
              text.substring(Math.max(0, text.length() - room))));
      room -= text.length();
    }
    return List.copyOf(parts);
  }

  private static JsonObject result(int exitCode, String out, String err, String node) {
    return new JsonObject().put("exit", exitCode).put("out", out).put("err", err).put("on", node);
  }

  private static HttpResponse json(JsonObject object) {
    return HttpResponse.json(200, Json.escaped(object.build()));
  }
}
