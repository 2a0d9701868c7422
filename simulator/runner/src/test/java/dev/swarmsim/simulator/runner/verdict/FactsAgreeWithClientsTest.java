package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares {@code writable}, {@code answers} and {@code running} with a write, a request and a
 * listing, under each row of the table of faults, alone and in pairs.
 */
class FactsAgreeWithClientsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int PORT = 30_080;
  private static final int REPLICAS = 3;
  private static final int BATCHES = 5;

  /** Values beyond those of campaigns, which seldom stop a write. */
  private static final List<String> SEVERE =
      List.of(
          "{slow-disk: $NODES, factor: log:1000..10000}",
          "{slow-disk: managers, factor: log:1000..10000}",
          "{stall: {any: [majority, managers]}}",
          "{delay: $NODES, by: log:200ms..40s}",
          "{delay: managers, to: managers, by: log:200ms..40s}",
          "{clock: $NODES, jump: 100d}");

  private static final List<String> OF_KUBERNETES =
      List.of(
          "kill-process",
          "pause-process",
          "{etcd-quota: 1k}",
          "{kill: managers, process: api-server}",
          "{firewall: managers, port: 6443}");

  static Stream<Arguments> batches() {
    return Stream.of("swarm", "kubernetes")
        .flatMap(
            name -> IntStream.rangeClosed(1, BATCHES).mapToObj(seed -> Arguments.of(name, seed)));
  }

  /** A case is a batch of seeds, because enough of its trials must have stopped a write. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("batches")
  void factsAgreeWithClientsUnderEveryFault(String orchestrator, int firstSeed) {
    List<String> faults = faults(orchestrator);
    var disagreements = new ArrayList<String>();
    var writes = new TreeMap<String, Integer>();
    int seeds = Integer.getInteger("swarmsim.seeds", 500);
    for (int seed = firstSeed; seed <= seeds; seed += BATCHES) {
      var drawn = new ArrayList<>(List.of(faults.get(seed % faults.size())));
      if (seed > seeds / 2) {
        drawn.add(faults.get(new SplittableRandom(-seed).nextInt(faults.size())));
      }
      var trial = new Trial(orchestrator, drawn, seed);
      writes.merge(trial.compare(disagreements), 1, Integer::sum);
    }

    System.out.println(orchestrator + ": " + writes);
    assertEquals("", String.join("\n", disagreements));
    // On a swarm, one trial in eight stops writes. A batch of 100 then has 12.5 of them, with a
    // standard deviation of 3.3, so the limit of 5 is about two deviations below the mean.
    assertTrue(writes.get("false") > seeds / BATCHES / 20, writes::toString);
    assertTrue(writes.getOrDefault("changing", 0) < seeds / BATCHES / 10, writes::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | {stall: managers}                      | 1
          swarm      | {disk-error: managers, on: sync}       | 2
          kubernetes | {slow-disk: managers, factor: 10000}   | 3
          kubernetes | {stall: managers}                      | 3
          kubernetes | {kill: managers, process: api-server}  | 1
          kubernetes | {etcd-quota: 1k}                       | 3
          """)
  void faultThatStopsWritesButNoMemberMakesWritableFalse(
      String orchestrator, String fault, int seed) {
    var disagreements = new ArrayList<String>();

    assertEquals("false", new Trial(orchestrator, List.of(fault), seed).compare(disagreements));
    assertEquals(List.of(), disagreements);
  }

  @Test
  void onlyApiServerCannotWriteWithoutItsOwnDisk() {
    var trial =
        new Trial("kubernetes", List.of("{stall: m2}", "{kill: [m1, m3], process: api-server}"), 1);
    var disagreements = new ArrayList<String>();

    assertEquals("false", trial.compare(disagreements));
    assertEquals(List.of(), disagreements);
  }

  @Test
  void leaderOfASwarmCannotWriteWithoutItsOwnDisk() {
    // A slow follower only makes the cluster one of three managers.
    var trial = new Trial("swarm", List.of("{stall: m1}", "{slow-disk: m2, factor: 2}"), 1);

    assertEquals(Optional.of("m1"), trial.stage.facts().leader());
    assertFalse(trial.stage.facts().writable());
    assertFalse(trial.write("m1"));
  }

  /** Returns what {@code random: from:} accepts: a fault's name, or else its example. */
  private static List<String> faults(String orchestrator) {
    OrchestratorProfile profile =
        orchestrator.equals("swarm") ? OrchestratorProfile.SWARM : OrchestratorProfile.KUBERNETES;
    var faults = new ArrayList<>(SEVERE);
    if (profile.has(Capability.KUBERNETES_API)) {
      faults.addAll(OF_KUBERNETES);
    }
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      if (kind.needs().map(profile::has).orElse(true)) {
        faults.add(kind.randomForm().isPresent() ? kind.name() : kind.example());
      }
    }
    return faults;
  }

  /** A cluster with a website, a minute after its lasting faults began. */
  private static final class Trial {
    private final WorldStage stage;
    private final boolean swarm;
    private final String title;
    private final Set<Boolean> writable = new TreeSet<>();
    private int writes;

    Trial(String orchestrator, List<String> faults, int seed) {
      swarm = orchestrator.equals("swarm");
      ScenarioSpec scenario = draw(orchestrator, faults, faults.getFirst(), seed);
      stage = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
      if (swarm) {
        assertTrue(succeeds("m1", "service create -d --name s0 --replicas 3 -p 30080:80 nginx"));
      } else {
        assertTrue(succeeds("m1", "create deployment s0 --replicas 3 --image nginx"));
        assertTrue(succeeds("m1", "create service nodeport s0 --tcp 80:80 --node-port 30080"));
      }
      stage.runFor(15 * SECOND);
      assertEquals(stage.names().size(), stage.facts().answers(PORT, Optional.empty()));

      var actions = new ArrayList<Action>();
      for (String fault : faults) {
        Step drawn = draw(orchestrator, faults, fault, seed).steps().getFirst();
        actions.add(drawn.action());
        boolean ends = FaultCatalogue.has(drawn.action(), Trait.NEEDS_DURATION);
        var _ =
            stage.act(
                new Step(
                    Optional.of("f" + actions.size()),
                    stage.nowNanos(),
                    drawn.action(),
                    drawn.forNanos().filter(_ -> ends),
                    0));
      }
      title = "seed %d, %d managers, %s".formatted(seed, stage.names().size() - 2, actions);
      stage.runFor(60 * SECOND);
      stage.afterEachEvent(() -> {
        if (stage.nextNanos() > stage.nowNanos()) {
          writable.add(stage.facts().writable());
        }
      });
    }

    /** Draws one fault, in a cluster that suits all of them. */
    private static ScenarioSpec draw(
        String orchestrator, List<String> all, String fault, int seed) {
      boolean datagrams =
          all.stream()
              .flatMap(one -> FaultCatalogue.named(one).stream())
              .anyMatch(kind -> kind.has(Trait.NEEDS_DATAGRAMS));
      // An example may name m2.
      int managers =
          all.toString().contains("m2")
              ? 3
              : List.of(1, 3, 5, 3).get(new SplittableRandom(seed).nextInt(4));
      String form =
          FaultCatalogue.named(fault)
              .flatMap(FaultKind::randomForm)
              .filter(text -> text.contains("$SERVICE"))
              .orElse(fault);
      String text =
          """
          scenario: 1
          name: facts
          cluster: {orchestrator: %s, managers: %d, workers: 2}
          %s
          random: {pick: 1, during: 20s..80s, from: [%s]}
          """
              .formatted(
                  orchestrator,
                  managers,
                  datagrams ? "network: {model: datagram}" : "",
                  form.replace("$SERVICE", "s0")
                      .replace("$NODES", "{any: [leader, one-follower, majority, managers]}"));
      return ScenarioGenerator.concrete(
          assertDoesNotThrow(() -> ScenarioRunner.reader().read("facts", text)), seed);
    }

    /** Adds the disagreements, and returns what {@code writable} was during the writes. */
    String compare(List<String> disagreements) {
      for (String node : stage.names()) {
        compareAnswers(node, disagreements);
        compareRunning(node, disagreements);
      }
      writable.clear();
      writable.add(stage.facts().writable());
      boolean written = write();
      if (!writable.contains(written) && !(written && wasLucky())) {
        disagreements.add(
            "%s: writable is %s (%s)".formatted(title, writable, stage.cluster().writeObstacle()));
      }
      // A fault such as clog never settles, and an election may end while a write waits.
      return writable.size() > 1 ? "changing" : Boolean.toString(written);
    }

    /**
     * Syncs take a random time, so on a disk that is too slow some writes still succeed. False is
     * then right if a further write through the leader, the best placed manager, fails.
     */
    private boolean wasLucky() {
      if (stage.cluster().writeObstacle().orElseThrow().kind() != FactReason.Kind.DISK_SLOW) {
        return false;
      }
      String leader = stage.facts().leader().orElseThrow();
      return !Collections.nCopies(3, leader).stream().allMatch(this::write);
    }

    private boolean write() {
      return stage.names().stream().limit(stage.names().size() - 2L).anyMatch(this::write);
    }

    private boolean write(String node) {
      writes++;
      return succeeds(
          node,
          swarm ? "node update --label-add a=" + writes + " m1" : "create configmap c" + writes);
    }

    private void compareAnswers(String node, List<String> disagreements) {
      boolean answers = stage.facts().answers(PORT, Optional.of(node)) == 1;
      boolean served = true;
      // kube-proxy draws a pod at random, and misses one of three 60 times with a chance of 1e-11.
      for (int i = 0; i < 20 * REPLICAS; i++) {
        served &= stage.cluster().containers().request(node, "tcp", PORT).served();
      }
      if (answers != served) {
        disagreements.add("%s: answers on %s is %s".formatted(title, node, answers));
      }
    }

    /** A machine without power runs nothing. One with power but no daemon cannot be asked. */
    private void compareRunning(String node, List<String> disagreements) {
      boolean powered = stage.cluster().infrastructure().machine(node).powered();
      if (powered && stage.engine(node).isEmpty()) {
        return;
      }
      int before = stage.facts().running(Optional.of("s0"), Optional.of(node));
      long listed =
          powered
              ? stage
                  .docker(node, "ps", SECOND)
                  .stdout()
                  .lines()
                  .filter(line -> line.contains("nginx"))
                  .count()
              : 0;
      if (listed != before
          && listed != stage.facts().running(Optional.of("s0"), Optional.of(node))) {
        disagreements.add("%s: running on %s is %d, not %d".formatted(title, node, before, listed));
      }
    }

    private boolean succeeds(String node, String line) {
      return stage.commands().run(stage.orchestrator().client(), node, line, 90 * SECOND).exitCode()
          == 0;
    }
  }
}
