package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepCommandTest {
  private static final String CREATE = "echo x | docker config create a -";

  @TempDir private Path directory;
  private Path scenario;
  private final TestTerminal shell =
      new TestTerminal(new WorldSimulator()).with("PATH", System.getenv("PATH"));

  @BeforeEach
  void writeScenario() throws IOException {
    scenario =
        Files.writeString(
            directory.resolve("one.yaml"), "scenario: 1\nname: one\ncluster: {managers: 1}\n");
  }

  private TestTerminal.CommandResult sweep(String... arguments) {
    return shell.type(
        Stream.concat(
                Stream.of(
                    "sweep", scenario.toString(), "--out", directory.toString(), "--project=."),
                Stream.of(arguments))
            .toArray(String[]::new));
  }

  private void assertRejects(String text, String... arguments) {
    var result = sweep(arguments);
    assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
    assertTrue(result.err().contains(text), result.err());
  }

  private static void assumeDocker() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v docker").start().waitFor() == 0,
        "docker is not installed");
  }

  @Test
  void programThatCannotWorkGetsItsReason() {
    assertRejects("name the program after the scenario");
    assertRejects("cannot start \"./missing\"", "--", "./missing");
    assertRejects("it ends with exit code 3", "--", "sh", "-c", "exit 3");
    assertRejects("it ended without a request", "--", "true");
  }

  /** Preparing the cluster takes longer than this timeout on any machine. */
  @Test
  void idleProgramIsNotBlamedForThePreparedObjects() throws IOException {
    Files.writeString(
        scenario,
        "steps: [{at: 0s, on: m1, docker: service create --name web --replicas 3 nginx}]\n",
        StandardOpenOption.APPEND);

    var result = sweep("--timeout", "1ms", "--", "sleep", "600");

    assertEquals(ExitCode.USAGE, result.exitCode());
    assertTrue(result.err().contains("no request within the timeout of 1ms"), result.err());
    assertFalse(result.err().contains("last change"), result.err());
  }

  @Test
  void argumentsReachTheProgramUnchanged() {
    assertRejects("--jobs @" + scenario, "--", "echo", "--jobs", "@" + scenario);
  }

  @Test
  void sweepStartsAgainWithTheNeighbourThatARunHasMissed() throws IOException {
    assumeTrue(Placeholders.workIn(directory), "the file system records no access");
    String script = "cd ..; grep -q modules ./pom.xml || exit 4; exit 3";
    assertRejects("it ends with exit code 3", "--", "sh", "-c", script);
  }

  @Test
  void randomStepsAreRejected() throws IOException {
    Files.writeString(
        scenario, "random: {from: [crash], during: 1s..9s}\n", StandardOpenOption.APPEND);
    var result = sweep("--", "true");
    assertEquals(ExitCode.INVALID_SCENARIO, result.exitCode());
    assertTrue(result.err().contains("cannot use the scenario's key \"random\""), result.err());
  }

  @Test
  void errorNamesTheRemovedVariables() {
    shell.with("KUBE_NAMESPACE", "review");
    assertRejects("keeps one): KUBE_NAMESPACE", "--", "false");
  }

  @Test
  void interruptKillsEvenADetachedProcess() throws IOException {
    assumeTrue(Files.exists(Path.of("/proc/self/environ")));
    Path pid = directory.resolve("pid");
    shell.interruptedWhen(() -> pid.toFile().length() > 0);
    assertEquals(
        ExitCode.INTERRUPTED,
        sweep("--", "sh", "-c", "(sleep 600 & echo $! >\"$0\"); sleep 600", pid.toString())
            .exitCode());
    // A process that has ended has no command, even before its parent has collected it.
    assertEquals(
        Optional.empty(),
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
            .flatMap(process -> process.info().command()));
  }

  @Test
  @Tag("slow")
  void programThatHangsOrPrintsWithoutEndIsStopped() throws IOException, InterruptedException {
    assumeDocker();
    assertRejects("prints without end", "--", "yes");
    assertRejects("it hangs", "--script", "--timeout", "8s", "--", "docker", "events");
  }

  @Test
  @Tag("slow")
  void journalOfAFailureReplaysWithoutTheScenariosFiles() throws IOException, InterruptedException {
    assumeDocker();
    Path file = Files.writeString(directory.resolve("b.txt"), "b");
    Files.writeString(
        scenario,
        "steps: [{at: 0s, on: m1, docker: config create b b.txt}]\n",
        StandardOpenOption.APPEND);
    var result = sweep("--keep-env", "PATH", "--format", "json", "--", "sh", "-c", CREATE);
    Files.delete(file);

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode(), result.toString());
    JsonView failure = JsonView.of(Json.parse(result.out())).objects("failures").getFirst();
    assertEquals(
        List.of("kill create config/a", "lose-response create config/a"), failure.texts("trials"));
    assertTrue(failure.text("repeat").contains("--keep-env PATH --project ."), result.out());
    assertTrue(shell.type("replay", failure.text("journal")).out().contains("all identical"));
  }

  @Test
  @Tag("slow")
  void shardsShareTheTrialsAndAnUnfinishedSweepIsNoPass() throws IOException, InterruptedException {
    assumeDocker();
    List<String> passed =
        Stream.of("0/2", "1/2")
            .map(shard ->
                sweep(
                    "--shard", shard, "--format", "json", "--", "docker", "volume", "create", "db"))
            .flatMap(result -> JsonView.of(Json.parse(result.out())).texts("passed").stream())
            .sorted()
            .toList();
    assertEquals(
        List.of(
            "kill create volume/db",
            "lose-request create volume/db",
            "lose-response create volume/db"),
        passed);

    var unfinished = sweep("--time", "1ms", "--format", "junit", "--", "sh", "-c", CREATE);
    assertEquals(ExitCode.UNDECIDED, unfinished.exitCode());
    assertTrue(unfinished.out().contains("3 trials did not run"), unfinished.out());
  }
}
