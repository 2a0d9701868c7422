package dev.swarmsim.simulator.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.PodLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rule for the programs that a pod's container cannot run. */
final class PodProgramsTest {
  private static final long SECOND = 1_000_000_000L;

  private final TestContainerHost host = new TestContainerHost();

  private static ContainerSpec.Builder spec(String role, String image, String script) {
    return ContainerSpec.newBuilder()
        .setImage(image)
        .putLabels(PodLabels.UID, "1")
        .putLabels(PodLabels.ROLE, role)
        .addAllCommand(script == null ? List.of() : List.of("sh", "-c", script));
  }

  private ContainerLifecycle afterAMinute(ContainerSpec.Builder spec) {
    var lifecycle =
        new ContainerLifecycle(
            host,
            Task.newBuilder().setId("a").setSpec(TaskSpec.newBuilder().setContainer(spec)).build(),
            Behaviours.plain(),
            "a");
    lifecycle.prepare("");
    host.runUntilEvent(new ContainerEvent.Prepared("a"));
    lifecycle.start();
    host.runFor(60 * SECOND);
    return lifecycle;
  }

  private static String outcome(ContainerLifecycle container) {
    return container.runs()
        ? "runs"
        : Integer.toString(container.container().orElseThrow().exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          task   # shop/app # migrate --all                                  # 0    # the program migrate
          task   # shop/app #                                                # 0    # the image's own command
          task   # nginx    #                                                # runs #
          task   # shop/app # migrate; exit 3                                # 3    # the program migrate
          task   # shop/app # set -euo pipefail; migrate; false; true        # 1    # the program migrate
          task   # shop/app # if broken; then exit 1; fi                     # 0    # the program broken
          task   # busybox  # set -e; v=$(echo a b | rev); test "$v" = 2     # 0    # the program rev
          task   # busybox  # set -e; v=$(echo a b | awk 1); test "$v" = 2   # 1    #
          task   # busybox  # v=$(echo 1 | awk '{print $1+1}'); exit 1       # 0    # this use of awk
          task   # busybox  # v=; if [ $v -eq 200 ]; then exit; fi; exit 4   # 4    #
          task   # busybox  # v=; test "$v" -gt 0                            # 2    #
          task   # shop/app # until [ $APP_UP -eq 1 ]; do sleep 1; done      # 0    # this script (not understood: test -eq)
          task   # busybox  # cp -n /etc/hostname /tmp/h                     # 0    # this use of cp
          task   # busybox  # psql -l                                        # 127  #
          task   # alpine   # apk add jq && jq --version                     # 0    # the program apk
          task   # busybox  # cat /missing                                   # 1    #
          task   # shop/app # test -f /opt/app/schema.sql                    # 0    # the file /opt/app/schema.sql
          task   # shop/app # test -n "$APP_HOME"                            # 0    # the variable APP_HOME of the image
          task   # shop/app # . /opt/lib.sh; exit 1                          # 0    # this use of .

          task   # busybox  # until test -f /tmp/go; do sleep 1; done        # runs #
          task   # busybox  # tail -f /dev/null                              # runs #
          server # shop/app # serve; exit 1                                  # runs # the program serve
          server # busybox  # python app.py                                  # 127  #
          """)
  void unknownProgramIsAssumedByItsRole(
      String role, String image, String script, String outcome, String assumption) {
    ContainerLifecycle container = afterAMinute(spec(role, image, script));

    assertEquals(outcome, outcome(container));
    assertEquals(Optional.ofNullable(assumption), container.assumption());
  }

  @ParameterizedTest
  @CsvSource({"7 5000000000, 7", "0 never, runs"})
  void labelledExitOverrulesTheAssumption(String label, String outcome) {
    ContainerLifecycle container =
        afterAMinute(spec("task", "shop/app", "migrate").putLabels(PodLabels.EXIT, label));

    assertEquals(outcome, outcome(container));
    assertEquals(Optional.empty(), container.assumption());
  }

  static ExecPlan plan(String... words) {
    return new ExecPlan(List.of(words), List.of(), false, true, true, true, "", false);
  }

  static ExecReader into(StringBuilder output) {
    return new ExecReader() {
      @Override
      public void printed(String text, boolean error) {
        output.append(text);
      }

      @Override
      public void ended(int exitCode) {
        // The tests ask the process.
      }
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          postgres # pg_isready          # 0   # true
          postgres # f() { true; }; f    # 0   # true
          postgres # true                # 0   # false
          postgres # exit 1              # 1   # false
          postgres # cat /tmp/healthy    # 1   # false
          shop/app # cat /tmp/healthy    # 0   # true
          busybox  # pg_isready          # 127 # false
          """)
  void probeFailsOnlyForAKnownReason(String image, String script, int code, boolean assumed) {
    ExecProcess probe =
        afterAMinute(spec("server", image, null))
            .probe(plan("sh", "-c", "-e", script), into(new StringBuilder()));

    assertEquals(OptionalInt.of(code), probe.exitCode());
    assertEquals(assumed, probe.assumption().isPresent());
  }

  @Test
  void rootDirectoryHasTheDirectoriesOfLinux() {
    var output = new StringBuilder();
    afterAMinute(spec("server", "busybox", "mkdir /data; sleep 1d"))
        .exec(plan("ls", "/"), into(output));
    assertEquals(
        "bin data dev etc home lib lib64 proc root sys tmp usr var ",
        output.toString().replace('\n', ' '));
  }

  @Test
  @Tag("slow")
  void loudScriptKeepsTheEndOfItsOutputAndStops() {
    var rule = new ProgramRule(ProgramRule.Role.SERVER, _ -> false, _ -> true, true, true);
    Shell shell =
        CommandModel.of(
                spec("server", "busybox", "for i in $(seq 500); do seq 99999; sleep 1; done")
                    .build(),
                new ProcessContext("", Map.of(), Map.of(), Utilities.ANY_IMAGE),
                rule)
            .evaluate(Long.MAX_VALUE)
            .orElseThrow();

    assertFalse(shell.ended());
    assertEquals(99_999, shell.lines().size());
  }

  @Test
  void tarUnpacksWhatItHasPacked() {
    ContainerLifecycle container =
        afterAMinute(spec("server", "busybox", "mkdir /a; printf 'grün\\nblau' > /a/b; sleep 1d"));
    var archive = new StringBuilder();
    container.exec(plan("tar", "cf", "-", "a"), into(archive));

    ExecProcess unpacking =
        container.exec(plan("tar", "-xmf", "-", "-C", "/tmp"), into(new StringBuilder()));
    unpacking.lines(archive.toString().lines().toList());
    unpacking.endInput();

    assertEquals(OptionalInt.of(0), unpacking.exitCode());
    assertEquals("grün\nblau", container.files().all().get("/tmp/a/b"));
  }
}
