package dev.swarmsim.scenarios;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.engine.imported.source.SavedOutput;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.WorldCapture;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the trials that {@code scripts/recorded-imports} writes to standard input. */
final class RecordedImports {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000);

  /** Time for the agents to connect; the script delays all steps by as much. */
  private static final long START_MILLIS = 500;

  /** Elections and heartbeats are random, so a state may come this much earlier or later. */
  private static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private static final int SEEDS = 20;

  private RecordedImports() {}

  public static void main(String[] arguments) throws Exception {
    var counts = new TreeMap<String, Integer>();
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      var trial = new JsonTree(Json.parse(line));
      String result;
      try {
        result =
            trial.items("steps").stream().allMatch(JsonTree::has)
                ? compare(trial, Path.of(arguments[0]))
                : "skipped: a step cannot be repeated";
      } catch (ImportException | ScenarioException incomplete) {
        result = "skipped: " + incomplete.getMessage().lines().findFirst().orElseThrow();
      }
      counts.merge(result.split(":", 2)[0], 1, Integer::sum);
      System.out.println(trial.text("name") + ": " + result);
    }
    System.out.println(counts);
  }

  private static SwarmCapture imported(JsonTree objects, long millis) {
    var saved = new SavedOutput();
    saved.read("recording", Json.compact(objects.value()));
    return saved.capture(
        Duration.between(VirtualClock.EPOCH, Instant.ofEpochMilli(millis)).toNanos());
  }

  /** Runs a trial. If it differs, tests whether random timing or a hidden value is the cause. */
  private static String compare(JsonTree trial, Path directory) throws ScenarioException {
    SwarmCapture capture = imported(trial.at("before"), trial.number("start"));
    SwarmFile hidden = SwarmFile.of(new HiddenValues("key").hide(capture));
    long first = hidden.spec("trial").seed();
    String result = run(trial, directory, hidden, first);
    if (!result.startsWith("different")) {
      return result;
    }
    int matches = 0;
    for (int i = 1; i <= SEEDS; i++) {
      matches += run(trial, directory, hidden, first + i).startsWith("same") ? 1 : 0;
    }
    return "%s\n  same with %s of %s other seeds; with values: %s\n  notes     %s"
        .formatted(
            result,
            matches,
            SEEDS,
            run(trial, directory, SwarmFile.of(capture), first).split(":", 2)[0],
            hidden.notes());
  }

  private static String run(JsonTree trial, Path directory, SwarmFile all, long seed)
      throws ScenarioException {
    SwarmFile before =
        all.withDown(
            trial.items("down").stream()
                .map(JsonTree::text)
                .filter(name -> all.node(name).isPresent())
                .toList());
    String steps = Json.compact(trial.at("steps").value());
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "trial",
                ScenarioWriter.write(
                        before.spec("trial").but().endsNanos(TimeUnit.HOURS.toNanos(1)).build())
                    + "network: {wire: direct}\nsteps: "
                    + steps)
            .but()
            .seed(seed)
            .files(new ScenarioFiles(new TreeMap<>(), Optional.of(directory)))
            .build();
    String subject = trial.text("subject");
    String real =
        describe(subject, before, SwarmFile.of(imported(trial.at("after"), trial.number("end"))));
    long end =
        TimeUnit.MILLISECONDS.toNanos(trial.number("end") - trial.number("start") + START_MILLIS);
    ScenarioRun runner = ScenarioRun.open(scenario, RunOptions.DEFAULT);
    var states = new TreeMap<Long, String>();
    long ticksBefore = Math.min(TOLERANCE_NANOS, end - scenario.lastMentionedNanos()) / TICK_NANOS;
    for (long offset = -ticksBefore * TICK_NANOS; offset <= TOLERANCE_NANOS; offset += TICK_NANOS) {
      while (SwarmCluster.of(runner.stage().cluster()).world().queue().nextNanos()
          <= end + offset) {
        if (!runner.step()) {
          return "broken: " + runner.end().failure();
        }
      }
      states.put(
          offset,
          SwarmCluster.of(runner.stage().cluster()).world().liveManagers().isEmpty()
              ? "no manager"
              : describe(
                  subject,
                  before,
                  WorldCapture.of(SwarmCluster.of(runner.stage().cluster()).world())));
      if (offset >= 0 && real.equals(states.get(offset))) {
        break;
      }
    }
    return states.keySet().stream()
        .filter(offset -> states.get(offset).equals(real))
        .min(Comparator.comparingLong(Math::abs))
        .map(offset -> offset == 0 ? "same" : "same at another time: " + offset / 1e9 + " s")
        .orElse(
            "different:\n  steps     "
                + steps
                + "\n  recorded  "
                + real
                + "\n  simulated "
                + states.get(0L));
  }

  /**
   * Describes the nodes, or counts a service's desired tasks by state and by whether they are the
   * imported ones.
   */
  private static String describe(String subject, SwarmFile before, SwarmFile now) {
    if (subject.equals("nodes")) {
      return now.objects().getNodesList().stream()
          .map(node ->
              List.of(
                      node.getDescription().getHostname(),
                      node.getStatus().getState(),
                      node.getSpec().getAvailability(),
                      node.getRole())
                  .toString())
          .sorted()
          .toList()
          .toString();
    }
    List<String> old = before.objects().getTasksList().stream().map(Task::getId).toList();
    return now.objects().getTasksList().stream()
        .filter(task ->
            task.getServiceId().equals(subject)
                && task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE)
        .collect(
            Collectors.groupingBy(
                task -> (old.contains(task.getId()) ? "kept " : "new ") + phase(task),
                TreeMap::new,
                Collectors.counting()))
        .toString();
  }

  private static TaskState phase(Task task) {
    int state = task.getStatus().getStateValue();
    return state > TaskState.PENDING_VALUE && state < TaskState.RUNNING_VALUE
        ? TaskState.STARTING
        : task.getStatus().getState();
  }
}
