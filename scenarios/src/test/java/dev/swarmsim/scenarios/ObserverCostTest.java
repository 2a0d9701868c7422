package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.swarmsim.simulator.base.time.Instants;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the work of observers as allocated bytes, which do not depend on the machine's speed. */
@Tag("slow")
class ObserverCostTest {
  private static final long QUIET_FROM_NANOS = TimeUnit.MINUTES.toNanos(3);

  private static final String EXERCISE =
      """
      exercise:
        title: Quiet
        start: 1m
        goals: [{text: Never, if: not up(w1)}, {text: Tested, GOAL}]
        answer: {until: 70m, lines: []}
      """;

  /** Returns the keys of a scenario that add an observer. */
  private static String keysOf(String observer, boolean swarm) {
    return switch (observer) {
      case "healthy" -> EXERCISE.replace("GOAL", "ends: healthy");
      case "keeps" -> EXERCISE.replace("GOAL", "keeps: all");
      case "reads" ->
          EXERCISE.replace(
              "GOAL", (swarm ? "docker: service ls" : "kubectl: get deployments") + ", shows: web");
      case "always" ->
          "ends: 70m\nexpect: {always: [{from: 1m, that: writable and answers(30080) > 0}]}";
      case "seen" ->
          IntStream.rangeClosed(1, 100)
              .mapToObj(i -> "{time: 69m, that: running(web) == %d}".formatted(100 + i))
              .collect(Collectors.joining(", ", "ends: 70m\nexpect: {seen: [", "]}"));
      default -> throw new IllegalArgumentException(observer);
    };
  }

  static Stream<Arguments> observersAndOrchestrators() {
    return Stream.of("healthy", "keeps", "reads", "always", "seen")
        .flatMap(
            observer -> Stream.of(Arguments.of(observer, true), Arguments.of(observer, false)));
  }

  /** A Kubernetes cluster is never quite quiet: each node reports its status every five minutes. */
  @ParameterizedTest
  @MethodSource("observersAndOrchestrators")
  void observerAddsLittleToAQuietHour(String observer, boolean swarm) throws ScenarioException {
    long bare = quietHourBytes(swarm, "ends: 70m");

    long bytes = quietHourBytes(swarm, keysOf(observer, swarm));

    assertTrue(bytes <= (swarm ? 1.05 : 1.2) * bare, bytes + " instead of " + bare);
  }

  /** {@code GrowthTest} counts the work of the recorder, and {@code seen} has the meter. */
  @Test
  void noOtherClassObservesTheInstants() {
    var callers =
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.swarmsim")
                .get(Instants.class)
                .getMethods()
                .stream()
                .filter(method -> Set.of("observe", "poll").contains(method.getName()))
                .map(JavaMethod::getCallsOfSelf)
                .flatMap(Set::stream)
                .map(call -> call.getOriginOwner().getSimpleName())
                .collect(Collectors.toSet());

    assertEquals(
        Set.of("Instants", "ConditionWatch", "Scorecard", "OutageMeter", "DiagramRecorder"),
        callers,
        "add a new observer to the test of the quiet hour");
  }

  @Test
  void composeCostsInProportionToItsServices() throws ScenarioException {
    composeBytes(10);
    long few = composeBytes(30);
    long many = composeBytes(300);

    assertTrue(many <= 12 * few, few + " grew to " + many);
  }

  private static long composeBytes(int services) throws ScenarioException {
    ScenarioRun run =
        open(
            """
            cluster: {managers: 1}
            ends: 3m
            files: {compose.yml: "services: {%s}"}
            steps: [{at: 5s, on: m1, shell: docker compose up -d && docker compose down}]
            """
                .formatted(
                    IntStream.range(0, services)
                        .mapToObj(i -> "s" + i + ": {image: nginx}")
                        .collect(Collectors.joining(", "))));
    long before = allocatedBytes();
    assertTrue(run.finish().held());
    return allocatedBytes() - before;
  }

  private static long quietHourBytes(boolean swarm, String keys) throws ScenarioException {
    String site =
        swarm
            ? """
            cluster: {managers: 3, workers: 3}
            steps:
              - {at: 10s, docker: service create --name web --replicas 6 -p 30080:80 nginx}
            """
            : """
            cluster: {orchestrator: kubernetes, static-pods: true, managers: 3, workers: 3}
            steps:
              - {at: 10s, kubectl: create deployment web --image nginx --replicas 6}
              - {at: 10s, kubectl: create service nodeport web --tcp 80:80 --node-port 30080}
            """;
    ScenarioRun run = open(site + keys);
    runUntil(run, QUIET_FROM_NANOS);
    long before = allocatedBytes();
    runUntil(run, QUIET_FROM_NANOS + TimeUnit.HOURS.toNanos(1));
    return allocatedBytes() - before;
  }

  private static ScenarioRun open(String keys) throws ScenarioException {
    return ScenarioRun.open(
        ScenarioRunner.reader().read("cost", "scenario: 1\nname: cost\nabout: Cost.\n" + keys),
        RunOptions.DEFAULT.withSeed(1));
  }

  private static void runUntil(ScenarioRun run, long timeNanos) {
    while (run.stage().nowNanos() < timeNanos) {
      assertTrue(run.step(), "the run has ended early");
    }
  }

  private static long allocatedBytes() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }
}
