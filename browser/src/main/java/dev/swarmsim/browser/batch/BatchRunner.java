package dev.swarmsim.browser.batch;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.page.LessonJson;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Executes requests and returns their results as text, which is the same on every platform. */
public final class BatchRunner {
  private static final long COMMAND_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private Optional<WorldStage> opened = Optional.empty();
  private int steps;
  private Optional<ScriptedSession> served = Optional.empty();

  /**
   * Executes a request, which is a JSON array of strings.
   *
   * <ul>
   *   <li>{@code run SCENARIO [SEED]} returns the log, the verdict and the drawing of a run.
   *   <li>{@code trace SCENARIO [SEED]} also returns each record of the trace.
   *   <li>{@code lesson NAME} plays the first and the last combination of a lesson's choices.
   *   <li>{@code open SCENARIO} forms the cluster for the following requests.
   *   <li>{@code type PROGRAM NODE LINE [PATH CONTENT]...} runs a command that can read these
   *       files.
   *   <li>{@code step YAML} executes a step, and {@code pass MILLISECONDS} advances the time.
   *   <li>{@code explain SUBJECT} returns an explanation.
   *   <li>{@code serve SCENARIO} starts a {@link ScriptedSession}. {@code request JSON
   *       MILLISECONDS} sends it a request, lets that much real time pass, and returns the
   *       responses.
   * </ul>
   */
  public String execute(String request) {
    List<String> words = ((List<?>) Json.parse(request)).stream().map(String.class::cast).toList();
    String argument = words.get(1);
    try {
      return switch (words.getFirst()) {
        case "run" -> run(words, false);
        case "trace" -> run(words, true);
        case "lesson" -> lesson(argument);
        case "open" -> open(argument);
        case "type" -> type(argument, words.get(2), words.get(3), words.subList(4, words.size()));
        case "step" -> step(argument);
        case "pass" -> pass(Long.parseLong(argument));
        case "explain" -> String.join("\n", stage().explainer().of(argument));
        case "serve" -> {
          served = Optional.of(new ScriptedSession(argument));
          yield "served";
        }
        case "request" -> served.orElseThrow().request(argument, Long.parseLong(words.get(2)));
        default -> throw new IllegalArgumentException("unknown request " + words.getFirst());
      };
    } catch (ScenarioException invalid) {
      return invalid.problems().stream()
          .map(problem -> problem.render())
          .collect(Collectors.joining("\n", "invalid\n", ""));
    }
  }

  private static ScenarioSpec parse(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("scenario.yaml", text);
  }

  private static String run(List<String> words, boolean traced) throws ScenarioException {
    var lines = new ArrayList<String>();
    var drawing = new DiagramRecorder(0);
    RunOptions options =
        RunOptions.DEFAULT
            .watchedBy(drawing)
            .loggedTo(line -> lines.add(line.timeNanos() + " " + line.node() + " " + line.text()));
    if (words.size() > 2) {
      options = options.withSeed(Long.parseLong(words.get(2)));
    }
    RunResult result =
        ScenarioRunner.run(parse(words.get(1)), traced ? options.withTrace(lines::add) : options);
    result
        .checks()
        .forEach(check ->
            lines.add(
                check.name()
                    + " "
                    + check.outcome()
                    + " "
                    + check.timeNanos().orElse(-1L)
                    + " "
                    + check.detail()));
    lines.addAll(result.findings());
    lines.add(
        "held=" + result.held() + " trace=" + result.traceHash() + " events=" + result.events());
    lines.add(drawing.json());
    return String.join("\n", lines);
  }

  private static String lesson(String name) {
    var lines = new ArrayList<String>();
    var listener =
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play, DiagramRecorder drawing) {
            lines.add(Json.compact(LessonJson.of(play).build()));
            lines.add(state(play.stages().main()));
            play.stages().swarm().ifPresent(beside -> lines.add(state(beside)));
          }
        };
    var rehearsal =
        new LessonRehearsal(
            LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow(), 1, () -> false);
    List<List<Integer>> paths = rehearsal.paths();
    for (List<Integer> path :
        paths.size() == 1 ? paths : List.of(paths.getFirst(), paths.getLast())) {
      rehearsal.play(path, 0, listener).forEach(problem -> lines.add(problem.message()));
    }
    return String.join("\n", lines);
  }

  private String open(String scenario) throws ScenarioException {
    opened = Optional.of(WorldStage.open(parse(scenario), RunOptions.DEFAULT, 0));
    steps = 0;
    return state(stage());
  }

  private String type(String program, String node, String line, List<String> pathsAndContents) {
    WorldStage stage = stage();
    var files = new TreeMap<String, String>();
    for (int i = 0; i < pathsAndContents.size(); i += 2) {
      files.put(pathsAndContents.get(i), pathsAndContents.get(i + 1));
    }
    CommandClient client =
        files.isEmpty()
            ? stage.commands().client(program)
            : stage.cluster().client(new ScenarioFiles(files, Optional.empty()), (_, _) -> {});
    CommandClient.Running command = client.start(stage.nodeName(node), line);
    if (!stage.await(command.result(), COMMAND_TIMEOUT_NANOS)) {
      command.interrupt().run();
    }
    CommandClient.Result result =
        command.result().getNow(new CommandClient.Result(StageCommands.TIMED_OUT, "", ""));
    return Json.compact(
        new JsonObject()
            .put("exit", result.exitCode())
            .put("out", result.stdout())
            .put("err", result.stderr())
            .put("state", state(stage))
            .build());
  }

  private String step(String yaml) throws ScenarioException {
    Step step =
        ScenarioRunner.reader().step(stage().scenario().cluster(), yaml, "step" + ++steps, 0);
    return stage().act(step).orElseGet(() -> state(stage()));
  }

  private String pass(long millis) {
    stage().runFor(TimeUnit.MILLISECONDS.toNanos(millis));
    return state(stage());
  }

  private WorldStage stage() {
    return opened.orElseThrow(() -> new IllegalStateException("no cluster is open"));
  }

  private static String state(WorldStage stage) {
    return "trace=" + stage.traceHash() + " events=" + stage.events();
  }
}
