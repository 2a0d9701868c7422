package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The campaign for Kubernetes finds bugs that are planted in its store, its controllers and its
 * kubelet.
 */
@Tag("slow")
class PlantedKubeBugTest {

  private static final long FIRST_SEED = Long.getLong("swarmsim.seed", 0);

  /** The campaign runs this many seeds in well under a minute on one core. */
  private static final int SEEDS = 30;

  static Stream<Arguments> bugs() {
    return Stream.of(
        bug(
            "a snapshot loses a key",
            "stores-agree",
            "etcd.RevisionStore",
            "entries.forEach(",
            "entries.stream().skip(1).forEach("),
        bug(
            "etcd overwrites a newer version",
            "linearizable",
            "etcd.RevisionStore",
            "!= put.expected()) {",
            "!= put.expected() && (last == null || put.expected() != 0)) {"),
        bug(
            "an API server reads from its stale cache",
            "linearizable",
            "apiserver.ApiServer",
            "loaded && !version.isEmpty() && Long.parseLong(version) <= cache.revision()",
            "loaded"),
        bug(
            "a watch skips changes",
            "watches-in-order",
            "apiserver.WatchCache",
            "if (known.watches.isEmpty()) {",
            "if (revision % 50 == 0) {"),
        bug(
            "a rollout surges by one more",
            "replicas-within-bounds",
            "controller.RolloutSizes",
            "return size(deployment) + surge(deployment);",
            "return size(deployment) + surge(deployment) + 1;"),
        bug(
            "a rollout ignores what must stay available",
            "replicas-within-bounds",
            "controller.RolloutSizes",
            "sum() - minAvailable(deployment);",
            "sum();"),
        bug(
            "a replica set deletes one pod too many",
            "replicas-within-bounds",
            "controller.ReplicaSetController",
            "Math.min(-missing,",
            "Math.min(1 - missing,"),
        bug(
            "all nodes get one range",
            "unique-addresses",
            "controller.NodeSetup",
            "_ -> freeRange()",
            "key -> \"10.244.0.0/24\""),
        bug(
            "a host port is compared with a container's port",
            "unique-ports",
            "object.PodHostPort",
            "number == other.number",
            "number == other.containerPort"),
        bug(
            "a node that returns keeps its taint",
            "liveness",
            "controller.NodeMonitor",
            "if (changed.equals(node)) {",
            "if (changed.equals(node) || isReady(node)) {"),
        bug(
            "a kubelet confirms a deletion before the containers stop",
            "one-stateful-pod",
            "kubelet.PodReporter",
            "if (!current.equals(pod)) {",
            "if (pod.isDeleting()) { send(ApiRequest.forceDelete(ApiKind.POD, pod), 0); } else if"
                + " (!current.equals(pod)) {"),
        bug(
            "a kubelet overlooks that a container has ended",
            "liveness",
            "kubelet.Kubelet",
            ".or(() -> statics.flatMap(own -> own.worker(uid)))",
            ".filter(worker -> false)"),
        bug(
            "a kubelet reports a pod that has ended as running",
            "pod-lifecycle",
            "kubelet.PodWorker",
            "return Optional.of(pod).filter(",
            "return Optional.of(pod.with(\"status.phase\", \"Running\")).filter("),
        bug(
            "a bound volume loses its protection",
            "volumes-kept",
            "controller.VolumeProtection",
            ".equals(\"Bound\")",
            ".equals(\"Pending\")"),
        bug(
            "a claim is protected only by pods without a node",
            "volumes-kept",
            "controller.VolumeProtection",
            "!Pods.node(pod).isEmpty()",
            "Pods.node(pod).isEmpty()"),
        bug(
            "a disk that can be written counts as shared",
            "one-node-per-disk",
            "object.AttachableDisk",
            "mode.endsWith(\"Many\")",
            "mode.startsWith(\"ReadWrite\")"),
        bug(
            "a kubelet never reports a disk as unused",
            "liveness",
            "kubelet.PodWorker",
            "disks.release(pod.uid());",
            ""),
        bug(
            "the scheduler skips its last filter",
            "anti-affinity-kept",
            "scheduling.NodeFilters",
            "refusal == null ? affinity.refusal(node) : refusal;",
            "refusal;"),
        bug(
            "an eviction does not charge its budget",
            "budgets-kept",
            "apiserver.Evictions",
            "status.number(\"disruptionsAllowed\") - 1",
            "status.number(\"disruptionsAllowed\")"));
  }

  private static Arguments bug(String what, String check, String name, String right, String wrong) {
    return Arguments.of(
        what, check, new SourceBug("kubernetes", "dev.swarmsim.kubernetes." + name, right, wrong));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  void bugIsFoundByItsCheck(String what, String check, SourceBug bug) {
    LongFunction<String> trial = bug.plant(KubeCampaignTrial.class, LongFunction.class);

    String failed =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj(trial)
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("none");

    assertTrue(failed.contains(check), () -> what + ": the check that failed is " + failed);
  }

  @Test
  @Tag("every-sample")
  void everyCheckHasABug() {
    List<Object> planted =
        Stream.concat(bugs(), PlantedEtcdBugTest.bugs()).map(bug -> bug.get()[1]).toList();

    assertEquals(
        List.of(),
        Stream.of(KubeRule.values())
            .map(KubeRule::checkName)
            .filter(name -> !planted.contains(name))
            .toList());
  }

  /** The other two members have clear links, so the obstructed ones are no excuse. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{firewall: cp1, port: 2380, for: 70s}, {firewall: [cp2, cp3], from: cp1, port: 2380, for:"
            + " 70s}",
        "{refuse: cp1, for: 70s}, {kill: cp1, process: etcd, for: 1s}",
        "{delay: cp1, by: 5s, for: 70s}"
      })
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  void missingLeaderIsFoundWhileOneMemberIsWalledIn(String faults) {
    var needsEveryVote =
        new SourceBug(
            "raft",
            "dev.swarmsim.raft.VoteCount",
            "granted, denied);",
            "granted < voters.size() ? 1 : granted, denied);");
    String steps = faults.replace("{", "{at: 10s, ");

    Function<String, String> planted = needsEveryVote.plant(KubeStepsTrial.class, Function.class);

    assertEquals("", new KubeStepsTrial().apply(steps));
    assertEquals("", planted.apply(""));
    assertEquals("always writable-iff-quorum", planted.apply(steps));
  }

  static LongStream firstSeeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + 6);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void firstSeedsPassWithoutABug(long seed) throws ScenarioException {
    assertEquals("", new KubeCampaignTrial().apply(seed), "seed " + seed);
  }
}
