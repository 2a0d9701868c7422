package dev.swarmsim.simulator.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same commands and health checks in a task, a standalone container and a pod. */
final class OneContainerModelTest {
  private static final long SECOND = 1_000_000_000L;

  enum Place {
    SWARM,
    DOCKER_RUN,
    POD
  }

  private final TestContainerHost host = new TestContainerHost();

  private static Task.Builder task(String image, String... command) {
    Task.Builder task = Task.newBuilder().setId("a");
    task.getSpecBuilder().getContainerBuilder().setImage(image).addAllArgs(List.of(command));
    return task;
  }

  private ContainerLifecycle run(Place place, Task.Builder given, Behaviour behaviour) {
    Task.Builder task = given.clone();
    if (place == Place.POD) {
      task.getSpecBuilder()
          .getContainerBuilder()
          .putLabels(PodLabels.UID, "1")
          .putLabels(PodLabels.ROLE, task.hasJobIteration() ? PodLabels.TASK : PodLabels.SERVER);
      task.clearJobIteration();
    }
    var plan = ContainerCreateJson.read(Map.of("Image", "none"), "a");
    var container =
        place == Place.SWARM
            ? new ContainerLifecycle(host, task.build(), behaviour, "a")
            : new ContainerLifecycle(host, plan.with(task.build()), behaviour, "a");
    container.prepare("");
    host.runUntil(() -> container.container().isPresent());
    container.start();
    host.runFor(50 * SECOND);
    return container;
  }

  private String outcome(Place place, Task.Builder task) {
    ContainerLifecycle container = run(place, task, Behaviours.plain());
    String end =
        container.runs()
            ? "runs"
            : Integer.toString(container.container().orElseThrow().exitCode());
    return end
        + container.logs().stream().map(line -> " " + line.text()).collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          -c              # sleep 2 & wait $!; echo done     # 0 done
          -c              # echo $1                          # 0 one
          -e -c           # false; echo reached              # 1
          -o errexit -c   # false; echo reached              # 1
          -c              # set -euo pipefail; echo a; false # 1 a
          -c              # echo a b | awk '{print $2}'      # 0 b
          -c              # v=; [ $v -eq 1 ]                 # 2 sh: 1: unknown operand
          -c              # head -1 /etc/passwd              # 0 root:x:0:0:root:/root:/bin/sh
          -c              # ls / | grep bin                  # 0 bin
          -c              # psql                             # 127 sh: psql: not found
          -c              # echo up; httpd -f                # runs up
          -c              # echo up; httpd -f & wait         # runs up
          -c              # date >/tmp/d & sleep 1d          # runs
          -c              # cd /app; ./serve                 # runs
          -c              # PATH=/app; serve                 # runs
          -c              # /from-config                     # runs
          -c              # hidden:0123abcd                  # runs
          """)
  void scriptHasTheSameOutcomeEverywhere(String options, String script, String expected) {
    Task.Builder task = task("busybox", ("sh " + options).split(" ", -1));
    ContainerSpec.Builder spec = task.getSpecBuilder().getContainerBuilder();
    spec.addAllArgs(List.of(script, "zero", "one"));
    spec.addMountsBuilder().setType(Mount.Type.TMPFS).setTarget("/app");
    spec.addConfigsBuilder().getFileBuilder().setName("from-config").setUid("0").setGid("0");
    for (Place place : Place.values()) {
      assertEquals(expected, outcome(place, task), place.name());
    }
  }

  @ParameterizedTest
  @EnumSource
  void missingProgramStartsOnlyIfTheScenarioGivesItsExits(Place place) {
    Behaviour scripted =
        ProgramRules.withLabelledExit(
            Behaviours.plain(),
            ContainerSpec.newBuilder().putLabels(PodLabels.EXIT, "0 never").build());
    assertEquals("127", outcome(place, task("alpine", "worker")));
    assertTrue(run(place, task("alpine", "worker"), scripted).runsServer());
  }

  @ParameterizedTest
  @CsvSource({"migrate; echo done, 0 done", "migrate; exit 3, 3", "! broken, 0"})
  void jobEndsOnBothOrchestrators(String script, String expected) {
    Task.Builder task = task("shop/app", "sh", "-c", script).setJobIteration(1);
    assertEquals(expected, outcome(Place.SWARM, task));
    assertEquals(expected, outcome(Place.POD, task));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          busybox  # sleep 1d         # wget -q -S --spider 127.0.0.1:9 # 1   #
          busybox  # sleep 1d         # sleep 1 & wait; exit 3          # 3   #
          busybox  # sleep 1d         # echo a | awk '/a/ {exit 4}'     # 4   #
          alpine   # sleep 1d         # pg_isready                      # 127 #
          alpine   # apk add pg && pg # pg_isready                      # 0   # the program pg_isready
          postgres # serve            # pg_isready || exit 1            # 0   # the program pg_isready
          postgres # serve            # pg_isready; exit 1              # 1   #
          postgres # serve            # pg_isready && nc -z 127.0.0.1 9 # 1   #
          postgres # serve            # pgrep backup && exit 1          # 0   # the program pgrep
          postgres # serve            # pgrep backup; test $? = 1       # 0   # the program pgrep
          postgres # serve            # ! pgrep backup                  # 0   # the program pgrep
          postgres # serve            # ps >/tmp/p; grep pg /tmp/p      # 0   # this use of ps
          postgres # serve            # test $MODE = up                 # 0   # the variable MODE
          postgres # serve            # echo >/dev/tcp/db/1             # 0   # /dev/tcp
          shop/app # serve            # curl -f example.com             # 0   # the host example.com
          shop/app # serve            # test -f /tmp/alive              # 0   # the file /tmp/alive
          shop/app # serve            # cat /tmp/alive                  # 0   # the file /tmp/alive
          shop/app # sleep 1d         # test -f /tmp/alive              # 1   #
          """)
  void healthCheckAndProbeAgree(String image, String main, String check, int code, String assumed) {
    Task.Builder task = task(image, "sh", "-c", main);
    ContainerSpec.Builder spec =
        task.getSpecBuilder().getContainerBuilder().addEnv("MODE=hidden:0123abcd");
    ExecProcess probe =
        run(Place.POD, task, Behaviours.plain())
            .probe(
                PodProgramsTest.plan("sh", "-c", check), PodProgramsTest.into(new StringBuilder()));
    host.runFor(5 * SECOND);
    assertEquals(OptionalInt.of(code), probe.exitCode());
    assertEquals(Optional.ofNullable(assumed), probe.assumption().filter(_ -> code == 0));

    spec.getHealthCheckBuilder().addTest("CMD-SHELL").addTest(check);
    for (Place place : List.of(Place.SWARM, Place.DOCKER_RUN)) {
      ContainerLifecycle container = run(place, task, Behaviours.plain());
      assertEquals(
          code,
          container.container().orElseThrow().healthLog().entries().getFirst().result().exitCode());
      assertEquals(Optional.ofNullable(assumed), container.healthAssumption());
    }
  }
}
