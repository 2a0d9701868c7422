package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.testing.ForwardingSimulator;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordAndReplayTest {
  private static final String SCENARIO = "src/test/resources/dev/swarmsim/cli/record/crash.yaml";

  @TempDir private Path directory;
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void recordedRunIsRepeatedToTheLastEvent() {
    Path run = directory.resolve("run");

    var recorded = shell.type("run", SCENARIO, "--record", run.toString());
    var replayed = shell.type("replay", run.toString());

    assertEquals(0, recorded.exitCode());
    assertEquals(
        "recorded in %1$s; replay it with: swarmsim replay %1$s\n".formatted(run), recorded.err());
    assertEquals(List.of("result.json", "run.lock.yaml", "story.txt", "trace.txt"), names(run));
    assertEquals(0, replayed.exitCode(), replayed.out() + replayed.err());
    assertTrue(
        replayed.out().matches("(?s)replayed  crash: all [0-9,]+ traced events .*"),
        replayed.out());
    assertEquals("", replayed.err());
  }

  @Test
  void recordingDoesNotChangeTheOutput() {
    var plain = shell.type("run", SCENARIO);

    var recorded = shell.type("run", SCENARIO, "--record", directory.resolve("run").toString());

    assertEquals(plain.out(), recorded.out());
  }

  @Test
  void resultIsWrittenAsJson() throws IOException {
    Path run = directory.resolve("run");

    shell.type("run", SCENARIO, "--record", run.toString(), "--until", "30s");

    String result = Files.readString(run.resolve("result.json"));
    Golden.check(
        "result.json",
        result
            .replaceFirst("\"java\": \"[^\"]*\"", "\"java\": \"JDK\"")
            .replaceFirst("\"swarmsim\": \"[^\"]*\"", "\"swarmsim\": \"VERSION\"")
            .replaceFirst("\"traceHash\": \"[^\"]*\"", "\"traceHash\": \"HASH\"")
            .replaceAll("(\"[a-z-]+\"): [0-9]+(,?\n)", "$1: N$2"));
  }

  @Test
  void divergingReplayNamesTheFirstDifferentEvent() throws IOException {
    Path run = recorded("--trace", "events");
    Path lock = run.resolve("run.lock.yaml");
    String recorded = Files.readString(lock);
    // Lock files of older builds had neither of these lines, so that an edited one is replayed.
    Files.writeString(
        lock,
        recorded
            .replaceFirst("# commit: .*\n", "")
            .replaceFirst("# checksum: .*\n", "")
            .replaceFirst("docker: [^,}]*", "docker: node ls"));

    var output = shell.type("replay", run.toString());

    assertEquals(5, output.exitCode(), output.out());
    assertTrue(output.unpadded().contains("\ndiffers crash: trace "), output.out());
    assertTrue(output.unpadded().contains("\n first difference: event "), output.out());
    assertTrue(output.unpadded().contains("\n recorded: "), output.out());
    assertTrue(output.unpadded().contains("\n now: "), output.out());
  }

  @Test
  void lockFileAloneIsEnoughToReplay() throws IOException {
    Path lock = directory.resolve("alone.lock.yaml");
    Files.copy(recorded().resolve("run.lock.yaml"), lock);

    var output = shell.type("replay", lock.toString());

    assertEquals(0, output.exitCode(), output.out() + output.err());
  }

  @Test
  void editedLockFileIsNotReplayedButRun() throws IOException {
    Path run = recorded();
    Path lock = run.resolve("run.lock.yaml");
    Files.writeString(lock, Files.readString(lock).replaceFirst("seed: .*", "seed: 43"));
    Files.writeString(lock, Files.readString(lock) + "# a remark\n");

    var replayed = shell.type("replay", run.toString());
    var ran = shell.type("run", lock.toString());
    var demanded = shell.type("replay", run.toString(), "--hash", "0123456789abcdef");

    assertEquals(ExitCode.INVALID_SCENARIO, replayed.exitCode());
    assertTrue(replayed.err().contains("was edited or damaged after it was"), replayed.err());
    assertTrue(replayed.err().contains("swarmsim run " + lock + "\n"), replayed.err());
    assertEquals(ExitCode.SUCCESS, ran.exitCode());
    assertTrue(ran.err().startsWith("warning: lock file \"" + lock), ran.err());
    assertEquals(ExitCode.REPLAY_DIFFERED, demanded.exitCode(), demanded.err());
  }

  @Test
  void scenarioIsReplayedAgainstAHash() {
    var wrong = shell.type("replay", SCENARIO, "--hash", "0123456789abcdef");
    var without = shell.type("replay", SCENARIO);

    assertEquals(5, wrong.exitCode());
    assertTrue(wrong.out().contains(" instead of 0123456789abcdef\n"), wrong.out());
    assertEquals(2, without.exitCode());
    assertEquals(
        ("error: \"%s\" is not a lock file and has no trace hash; add"
                + " --hash, or record the run first with: swarmsim run FILE --record DIR\n")
            .formatted(SCENARIO),
        without.err());
  }

  @Test
  void eachOfSeveralFilesGetsADirectory() {
    shell.type(
        "run",
        SCENARIO,
        SCENARIO,
        "--until",
        "5s",
        "--record",
        directory.resolve("all").toString());

    assertEquals(List.of("crash", "crash-2"), names(directory.resolve("all")));
  }

  @Test
  void foreignDirectoryIsLeftAlone() throws IOException {
    Files.writeString(directory.resolve("thesis.txt"), "mine");

    var output = shell.type("run", SCENARIO, "--record", directory.toString());

    assertEquals(2, output.exitCode());
    assertEquals(
        ("error: cannot record in \"%s\": it contains \"thesis.txt\"; choose an empty or new"
                + " directory\n")
            .formatted(directory),
        output.err());
  }

  @Test
  void directoryWithoutARunCannotBeReplayed() {
    var output = shell.type("replay", directory.toString());

    assertEquals(3, output.exitCode());
    assertTrue(output.err().contains("contains no run.lock.yaml"), output.err());
  }

  @Test
  void binaryFileIsNotALockFile() throws IOException {
    Path photo = Files.write(directory.resolve("photo"), new byte[] {(byte) 0xff, (byte) 0xd8});

    var output = shell.type("replay", photo.toString());

    assertEquals(2, output.exitCode());
    assertTrue(output.err().contains("photo\" is not a lock file"), output.err());
  }

  @Test
  void traceWithoutADirectoryIsRejected() {
    var output = shell.type("run", SCENARIO, "--trace", "full");

    assertEquals(2, output.exitCode());
    assertEquals("error: --trace needs --record DIR\n", output.err());
  }

  @Test
  void runIsExecutedTwiceAndCompared() {
    var output = shell.type("run", SCENARIO, "--check-determinism");

    assertEquals(0, output.exitCode());
    assertTrue(
        output.err().startsWith("deterministic: two runs of crash produced the same "),
        output.err());
  }

  @Test
  void nondeterministicRunExitsWithFive() {
    var output =
        new TestTerminal(new FickleSimulator()).type("run", SCENARIO, "--check-determinism");

    assertEquals(5, output.exitCode());
    assertTrue(output.err().startsWith("not deterministic: two runs of crash"), output.err());
    assertTrue(output.err().contains("  first difference: event "), output.err());
  }

  @Test
  void unknownLevelIsRejectedWithTheKnownLevels() {
    var output = shell.type("run", SCENARIO, "--record", directory.toString(), "--trace", "event");

    assertEquals(2, output.exitCode());
    assertTrue(output.err().contains("did you mean: events"), output.err());
  }

  @Test
  void runWithUntilStopsThere() {
    var output = shell.type("run", SCENARIO, "--until", "20s");

    assertTrue(output.out().matches("(?s).*trace [0-9a-f]{16}, 0:(20.000|19.[0-9]{3}) virtual.*"));
  }

  /** The second run uses another seed than the requested one. */
  private static final class FickleSimulator extends ForwardingSimulator {
    private int runs;

    FickleSimulator() {
      super(new WorldSimulator());
    }

    @Override
    public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
      runs++;
      return super.run(scenario, runs == 1 ? options : options.withSeed(5), log);
    }
  }

  private Path recorded(String... more) {
    Path run = directory.resolve("run");
    var words =
        Stream.concat(Stream.of("run", SCENARIO, "--record", run.toString()), Stream.of(more));
    var output = shell.type(words.toArray(String[]::new));
    assertEquals(0, output.exitCode(), output.err());
    return run;
  }

  private static List<String> names(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
