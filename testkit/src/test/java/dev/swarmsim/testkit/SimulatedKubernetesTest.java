package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that a test drives Kubernetes as it drives a swarm. */
class SimulatedKubernetesTest {
  private static SimulatedKubernetes deployed(long seed) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 3).seed(seed).start();
    cluster.kubectl("create deployment web --image nginx --replicas 6");
    return cluster.eventually(Duration.ofMinutes(1), "running(web) == 6");
  }

  @Test
  void settlesLastsUntilThePodsOfAnIsolatedWorkerAreEvicted() {
    SimulatedKubernetes cluster = deployed(1).inject("{isolate: w1}");

    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () -> cluster.settles(Duration.ofMinutes(1), "running(web) == 6"));
    assertTrue(failure.getMessage().contains("running(web) is 7"), failure.getMessage());
  }

  @Test
  void podsOfALostWorkerAreMissingForFiveMinutes() {
    deployed(1)
        .inject("{crash: w1}")
        .always(Duration.ofMinutes(5), "running(web) == 4")
        .eventually(Duration.ofMinutes(2), "running(web) == 6");
  }

  @Test
  void healEndsFaultsOfMachinesAndProcesses() {
    SimulatedKubernetes cluster =
        deployed(2)
            .inject("{crash: cp1}")
            .inject("{pause: cp2, process: etcd}")
            .inject("{kill: w1, process: kubelet}");
    assertNotEquals(
        0,
        cluster
            .runFor(Duration.ofSeconds(5))
            .kubectlOn("cp3", "scale deployment web --replicas 9")
            .exitCode());
    cluster
        .inject("{crash: cp3}")
        .heal()
        .runFor(Duration.ofSeconds(30))
        .kubectl("scale deployment web --replicas 12");
    cluster.eventually(Duration.ofMinutes(1), "running(web) == 12");
  }

  @Test
  void failedCommandNamesTheSeed() {
    String message =
        assertThrows(AssertionError.class, () -> deployed(7).kubectl("get pod nope")).getMessage();
    assertTrue(message.contains("not found") && message.contains("seed 7"), message);
  }

  @Test
  void sameSeedGivesTheSameTrace() {
    assertEquals(deployed(3).stage().traceHash(), deployed(3).stage().traceHash());
  }

  @Test
  void ambiguousNameIsCountedTogetherWithAWarning() {
    SimulatedKubernetes cluster = deployed(4);
    cluster.kubectl("create deployment web -n kube-public --image nginx");
    PrintStream original = System.err;
    var printed = new ByteArrayOutputStream();

    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      cluster.eventually(Duration.ofMinutes(1), "running(web) == 7 and running(default/web) == 6");
    } finally {
      System.setErr(original);
    }

    assertTrue(
        printed
            .toString(StandardCharsets.UTF_8)
            .contains("\"web\" matches default/web, kube-public/web"));
  }
}
