package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.MINUTE_NANOS;
import static dev.swarmsim.cli.operate.ImportFixtures.capture;
import static dev.swarmsim.cli.operate.ImportFixtures.imported;
import static dev.swarmsim.cli.operate.ImportFixtures.open;
import static dev.swarmsim.cli.operate.ImportFixtures.running;
import static dev.swarmsim.cli.operate.ImportFixtures.scenario;
import static dev.swarmsim.cli.operate.ImportFixtures.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A served swarm and its import react equally. More seeds: {@code -Dswarmsim.seeds=200}. */
@Tag("slow")
class ImportEquivalenceTest {
  @TempDir Path home;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("swarmsim.seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void sameChangeHasTheSameOutcome(long seed) throws Exception {
    RandomGenerator random = new RandomStreams(seed).stream("test");
    List<String> services =
        IntStream.range(0, random.nextInt(2, 5)).mapToObj(i -> service(i, random)).toList();
    var edited = new ArrayList<>(services);
    edited.set(0, service(0, random));
    var files =
        new TreeMap<>(Map.of("a.yml", stack(services), "b.yml", stack(edited), "data", "x"));
    ScenarioSpec scenario =
        scenario(
                "cluster: {managers: %s, workers: {count: %s, zones: [a, b]}}"
                    .formatted(any(random, "1", "3"), random.nextInt(3, 6)))
            .but()
            .seed(seed)
            .files(new ScenarioFiles(files, Optional.empty()))
            .build();
    String history =
        any(
            random,
            "node ls",
            "crash w3",
            "node update --availability drain w3",
            "service update -d --image redis s_0",
            "service update -d --args 'sh -c false' --entrypoint '' --update-parallelism 1 s_1");
    String change =
        any(
            random,
            "stack deploy -c a.yml s",
            "stack deploy -c b.yml s",
            "stack deploy -c b.yml s",
            "crash w1",
            "node update --availability drain w2",
            "node update --label-add zone=c w1",
            "node promote w1",
            "service update -d --env-add A=1 s_0",
            "service update -d --publish-add 99:80 s_0",
            "service update -d --constraint-add node.role==worker s_0",
            "service rollback -d s_0",
            "service rm s_0");
    try (var served = new ServedForImport(scenario, ListenOptions.free())) {
      served.with(stage -> apply(stage, "stack deploy -c a.yml s") + apply(stage, history));
      SwarmFile file = imported(shell(home), "-H", served.host("m1"));

      String real = served.with(stage -> apply(stage, change) + outcome(file, capture(stage)));
      WorldStage copy = open(file, scenario);

      assertEquals(
          real,
          apply(copy, change) + outcome(file, capture(copy)),
          history + "; " + change + "\n" + files);
    }
  }

  private static String any(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String service(int number, RandomGenerator random) {
    return "\"%s\": {image: nginx, environment: {A: '%s'}, %s, deploy: {%s, %s}}"
        .formatted(
            number,
            random.nextInt(2),
            any(
                random,
                "command: [sleep, infinity]",
                "ports: ['8" + number + ":80']",
                "ports: [{target: 80, published: 7" + number + ", mode: host}]",
                "secrets: [k], configs: [k]",
                "healthcheck: {test: 'true', interval: 2s}",
                "labels: {a: b}, volumes: ['vol:/v']"),
            any(random, "mode: global", "replicas: 1", "replicas: 4", "replicas: 7"),
            any(
                random,
                "labels: {c: d}",
                "placement: {constraints: [node.labels.zone==a]}",
                "placement: {preferences: [{spread: node.labels.zone}]}",
                "resources: {reservations: {"
                    + (number == 0 ? "memory: 5G" : "cpus: '0.1'")
                    + "}}"));
  }

  private static String stack(List<String> services) {
    return "services: {"
        + String.join(", ", services)
        + "}\nvolumes: {vol: {}}\nsecrets: {k: {file: data}}\nconfigs: {k: {file: data}}\n";
  }

  private static String apply(WorldStage stage, String change) {
    String result = "";
    if (change.startsWith("crash ")) {
      stage.crash(List.of(change.substring("crash ".length())));
    } else {
      result = "exit " + stage.docker("m1", change, MINUTE_NANOS).exitCode();
    }
    stage.runFor(4 * MINUTE_NANOS);
    return result;
  }

  /**
   * Describes nodes and services. It leaves out the scheduler's choice among equal nodes, and the
   * phase of a restart loop.
   */
  private static String outcome(SwarmFile before, SwarmFile after) {
    var text = new StringBuilder();
    after
        .objects()
        .getNodesList()
        .forEach(node ->
            text.append(
                List.of(
                    after.machine(node.getId()),
                    node.getRole(),
                    node.getStatus().getState(),
                    node.getStatus().getAddress(),
                    node.getSpec().getAvailability())));
    List<String> old = running(before);
    for (Service service : after.objects().getServicesList()) {
      Map<String, Long> tasks =
          after.objects().getTasksList().stream()
              .filter(task ->
                  task.getServiceId().equals(service.getId())
                      && task.getDesiredStateValue() <= TaskState.RUNNING_VALUE)
              .map(task ->
                  old.contains(task.getId())
                      ? "kept"
                      : service.getUpdateStatus().getState() == UpdateStatus.State.PAUSED
                          ? "failing"
                          : task.getStatus().getState().name())
              .collect(Collectors.groupingBy(kind -> kind, TreeMap::new, Collectors.counting()));
      text.append('\n')
          .append(
              List.of(
                  ObjectKind.SERVICE.name(service),
                  service.getUpdateStatus().getState(),
                  service.getEndpoint().getPortsCount(),
                  tasks));
    }
    return text.toString();
  }
}
