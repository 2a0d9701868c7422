package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No output about Kubernetes says swarm, manager, task or m1, unless it means Swarm. */
class KubernetesWordsTest {
  private static final Pattern OF_SWARM =
      Pattern.compile("\\b(swarms?|[Mm]anagers?|[Tt]asks?|m[0-9]+)\\b");

  /**
   * Kubernetes' own words, and the value that chooses Swarm. Its name, with a capital, passes too.
   * kubeadm certs renew prints "scheduler manager".
   */
  private static final Pattern ALLOWED =
      Pattern.compile("(?i)(controller|taint|scheduler)[- ]manager|orchestrator swarm");

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @TempDir private Path directory;

  /** Runs a command, and returns all that it prints after checking the words. */
  private String printed(String... arguments) {
    var result = shell.type(arguments);
    String all = result.out() + result.err();
    assertNotEquals(ExitCode.INTERNAL_ERROR, result.exitCode(), all);
    assertEquals(
        List.of(),
        all.lines()
            .filter(line -> OF_SWARM.matcher(ALLOWED.matcher(line).replaceAll("")).find())
            .toList(),
        String.join(" ", arguments));
    return all;
  }

  private String scenario(String cluster, String rest) throws IOException {
    return Files.writeString(
            directory.resolve("s.yaml"),
            "scenario: 1\nname: s\ncluster: {orchestrator: kubernetes, %s}\n%s\n"
                .formatted(cluster, rest))
        .toString();
  }

  static Stream<String> shipped() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("../scenarios"))) {
      return files
          .map(Path::toString)
          .filter(file -> file.contains("k8s-"))
          .sorted()
          .toList()
          .stream();
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("shipped")
  void shippedScenarioIsLoggedInItsOwnWords(String file) {
    assertTrue(printed("run", file, "-v").contains("\npassed "));
    assertTrue(printed("run", file).contains("\npassed "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run k8s-leader-lost|pods are reported as started",
        "run k8s-leader-lost --columns|etcd member's column",
        "explain k8s-leader-lost elections|of 3 etcd members",
        "explain k8s-leader-lost web w1 cp1 kubectl|cp1",
        "explain k8s-leader-lost nothing|nothing",
        "inspect k8s-leader-lost --at 40s|etcd",
        "check k8s-forbidden|cp1",
        "survive k8s-forbidden|cp1",
        "compare k8s-drain|needs a translation",
        "recover k8s-drain --down cp1 --runs 1|quorum",
        "quorum 1 --orchestrator k8s|1 control plane",
        "rebalance k8s-drain|needs forced updates",
        "diff k8s-drain k8s-drain|is a shipped scenario",
        "serve --control-planes 0|--control-planes must be from 1",
        "serve --control-planes 1 --publish|needs published ports",
        "serve --lesson quorum-loss --static-pods|omit --static-pods",
        "serve k8s-drain --workers 1|defines its nodes",
        "kubernetes|serve --orchestrator kubernetes",
        "get pods|swarmsim kubectl get pods"
      })
  void commandAnswersInItsOwnWords(String line, String expected) {
    String all = printed(line.split(" ", -1));

    assertTrue(all.contains(expected), all);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "workers: 1||has no \"control-planes\"",
        "control-planes: 100||control-planes must be",
        "control-planes: 0, spare: 2||at least one control plane",
        "control-planes: 1|settings: {tick: 2s}|keep only snapshot-every",
        "control-planes: 1|network: {model: datagram}|datagrams",
        "control-planes: 1|workload: [{clients: 1}]|simulated clients",
        "control-planes: 3|steps: [{at: 1s, crash: cp4}]|the cluster has cp1..cp3",
        "control-planes: 3|steps: [{at: 1s, crash: control-plane}]|control-planes",
        "control-planes: 3|steps: [{at: 1s, partition: [[cp1]]}]|two or more groups",
        "control-planes: 1|steps: [{at: 1s, nfs: down}]|needs NFS",
        "control-planes: 1|expect: {always: [{that: reachable(w1) > 0}]}|reachable(control-planes)",
        "control-planes: 1|steps: [{at: 1s, crash: minority}]|tolerates no control plane failure",
        "control-planes: 1|steps: [{at: 1s, crash: workers}]|the cluster has no workers",
        "control-planes: 1|steps: [{at: 1s, crash: followers}]|no other control plane is up",
        "control-planes: 1|steps: [{at: 1s, crash: all}, {at: 2s, crash: leader}]|the cluster has"
            + " no leader",
        "control-planes: 1|steps: [{at: 1s, crash: all}, {at: 2s, kubectl: get pods}]|no control"
            + " plane is up",
        "control-planes: 1|steps: [{at: 1s, explain: elections, shows: x}]|the only etcd member",
        "control-planes: 2|expect: {at: [{time: 1s, that: up(control-planes) =="
            + " 1}]}|up(control-planes) is 2",
        // The old spellings are accepted, and printed in the new ones.
        "managers: 2|steps: [{at: 1s, crash: m1}, {at: 2s, crash: managers}]|at 2s: crash"
            + " control-planes",
        "managers: 1|steps: [{at: 1s, on: m1, kubectl: get nothing}]|cp1"
      })
  void scenarioFailsOrIsRejectedInItsOwnWords(String cluster, String rest, String expected)
      throws IOException {
    String all = printed("run", "-v", scenario(cluster, rest == null ? "" : rest));

    assertTrue(all.contains(expected), all);
  }

  @Test
  void shrunkScenarioHasItsOwnKeys() throws IOException {
    String file =
        scenario(
            "managers: 1",
            "steps: [{at: 1s, crash: managers}]\nexpect: {at: [{time: 2s, that: writable}]}");

    assertTrue(printed("shrink", file).contains("control-planes: 1"));
  }

  @Test
  void failureThatAnEarlierReleaseHasStoredIsStillTheSame() throws IOException {
    String file =
        scenario(
            "managers: 1",
            """
            steps: [{at: 1s, crash: all}, {at: 2s, crash: a-live-manager}]
            verdict:
              fails: 'at TIME: crash a-live-manager: "a-live-manager" stands for no node now: no manager is up (# of # needed)'
            """);

    var result = shell.type("run", file);

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.out() + result.err());
  }

  @Test
  void controlPlanesAreRejectedOnSwarm() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("swarm.yaml"),
            "scenario: 1\nname: s\ncluster: {control-planes: 1}\n");

    assertTrue(shell.type("run", file.toString()).err().contains("orchestrator: kubernetes"));
    assertTrue(
        shell
            .type("serve", "--orchestrator", "swarm", "--control-planes", "1")
            .err()
            .contains("--control-planes needs the Kubernetes API"));
  }

  @Test
  void failedRunSuggestsAnExplanationThatHasTheCause() throws IOException {
    String file =
        scenario(
            "control-planes: 1, workers: 2",
            """
            steps:
              - {at: 5s, kubectl: create deployment web --image nginx --replicas 2}
              - {at: 20s, crash: w1}
            expect: {at: [{time: 90s, that: running(web) == 2}]}
            """);

    String ofFailure = suggestedExplanation(printed("run", file));
    String ofWorkload = suggestedExplanation(ofFailure);

    assertTrue(ofFailure.contains("pods that were lost with w1"), ofFailure);
    assertTrue(ofWorkload.contains("not replaced yet"), ofWorkload);
  }

  private String suggestedExplanation(String output) {
    String line =
        output
            .lines()
            .filter(one -> one.startsWith("  swarmsim explain "))
            .findFirst()
            .orElseThrow();
    return printed(line.replaceAll("^  swarmsim |  .*", "").split(" ", -1));
  }
}
