package dev.swarmsim.server.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sends the recorded cases through the in-process docker command and, with the real docker command,
 * over HTTP, and expects equal results (see {@link TwinLabs} and {@link ResultComparison}).
 *
 * <p>Known differences are listed with their reasons in {@code front-end-differences.txt}. The test
 * fails on an unlisted difference, and on a listed one that is gone. {@code -Dcases.show=true}
 * prints all differences, {@code -Dcases.only=REGEX} selects cases by name.
 *
 * <p>Both sides run detached, because docker polls for convergence in real time, and do not resolve
 * image digests, because the in-process command asks no registry. Commands for a daemon that is
 * down are skipped, and a read that a case polls with is sent once.
 */
@Tag("slow")
class FrontEndParityTest {
  private static final int MIN_COMMANDS = 15;

  /** Commands that wait for virtual time to pass while they stream, or send the client's time. */
  private static final Pattern NEEDS_REAL_TIME =
      Pattern.compile("stats |run --rm |service logs (-f|--since) ");

  private static final Pattern WAITS =
      Pattern.compile("service (create|update|scale|rollback)|swarm ca --rotate");
  private static final Pattern RESOLVES_IMAGE =
      Pattern.compile("service (create|update .*--image)");

  @TempDir private Path directory;

  @BeforeAll
  static void needsTheDockerVersionOfTheRecordings() {
    try (var output = new ProcessBuilder("docker", "--version").start().getInputStream()) {
      String version = new String(output.readAllBytes(), StandardCharsets.UTF_8);
      assumeTrue(version.contains("version 28.2."), "needs docker 28.2, found " + version);
    } catch (IOException missing) {
      abort("no docker command on the PATH");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "02-init-join, 5",
    "03-promote-demote, 4",
    "05-lock-ca, 3",
    "10-service-create, 3",
    "11-service-update, 3",
    "12-rolling, 3",
    "15-placement, 4",
    "17-networks, 3",
    "18-spec, 2",
    "19-logs-ps, 3",
    "20-jobs, 3",
    "21-stack, 3",
    "30-leader-crash, 5",
    "31-quorum-loss, 5",
    "32-force-new-cluster, 5",
    "34-four-managers, 4",
    "36-worker-down, 4",
    "39-seven-managers, 7",
    "40-events, 3"
  })
  void bothFrontEndsGiveTheSameResults(String name, int machines)
      throws IOException, InterruptedException {
    assumeTrue(name.matches(System.getProperty("cases.only", ".*")));
    Differences listed = Differences.read(Lab.CASES.resolve("front-end-differences.txt"));
    List<String> failures = new ArrayList<>();
    Set<List<Object>> readsSinceChange = new HashSet<>();
    int compared = 0;
    try (var labs = new TwinLabs(machines, directory)) {
      double previousSeconds = 0;
      for (RecordedStep step : RecordedStep.read(name)) {
        double gap = Math.max(0, step.startSeconds() - previousSeconds);
        previousSeconds = step.startSeconds();
        labs.inBoth(lab -> lab.pass(gap));
        labs.lab().recordedTime(step.startSeconds());
        if (step.kind().equals("fault")) {
          labs.inBoth(lab -> lab.fault(step.text()));
        }
        if (!Observations.looks(step.args())) {
          readsSinceChange.clear();
        }
        if (isComparable(step, labs.lab())
            && readsSinceChange.add(List.of(step.node(), step.args()))) {
          compared++;
          Optional<String> difference = compare(step, labs);
          String report =
              "%s #%d %s$ docker %s%n%s"
                  .formatted(
                      name,
                      step.number(),
                      step.node(),
                      String.join(" ", step.args()),
                      difference.orElse("is listed, but does not differ"));
          if (difference.isPresent() != listed.reason(name, step).isPresent()) {
            failures.add(report);
          }
          if (difference.isPresent() && Boolean.getBoolean("cases.show")) {
            System.out.println(report);
          }
        }
      }
    }

    assertEquals("", String.join("\n", failures));
    assertTrue(compared >= MIN_COMMANDS, "only " + compared + " commands were compared");
  }

  private static boolean isComparable(RecordedStep step, Lab lab) {
    return !step.args().isEmpty()
        && lab.stage().engine(step.node()).isPresent()
        && !NEEDS_REAL_TIME.matcher(String.join(" ", step.args())).lookingAt();
  }

  private static Optional<String> compare(RecordedStep step, TwinLabs labs)
      throws IOException, InterruptedException {
    var placeholders = new Placeholders(labs.lab());
    List<String> args = new ArrayList<>(step.args());
    args.replaceAll(
        word -> placeholders.fill(word, step.node()).replace("--detach=false", "--detach"));
    String line = String.join(" ", args);
    if (WAITS.matcher(line).lookingAt() && !args.contains("--detach")) {
      args.add(2, "--detach");
    }
    if (RESOLVES_IMAGE.matcher(line).lookingAt() && !args.contains("--no-resolve-image")) {
      args.add(2, "--no-resolve-image");
    }
    if (line.startsWith("stack deploy") && !args.contains("--resolve-image")) {
      args.add(2, "--resolve-image=never");
    }
    return ResultComparison.difference(
        line, labs.run(step.node(), args, placeholders.fill(step.stdin(), step.node())));
  }
}
