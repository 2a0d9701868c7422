package dev.swarmsim.kubernetes.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Pods;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When probes run, and what follows from their results. */
class ProbeTest {
  private final TestNode node = new TestNode();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          at once, then each period | readinessProbe: {exec: {command: [y]}} | 0, 10, 20 | 0 Running+
          at the first tick after the delay | readinessProbe: {exec: {command: [y]}, initialDelaySeconds: 3} | 10, 20 | 10 Running+
          a delay of whole periods is exact | readinessProbe: {exec: {command: [y]}, initialDelaySeconds: 20} | 20 | 20 Running+
          successes count in a row | readinessProbe: {exec: {command: [ynyy]}, successThreshold: 2, periodSeconds: 7} | 0, 7, 14, 21 | 21 Running+
          failures count in a row | readinessProbe: {exec: {command: [ynynn]}, failureThreshold: 2, periodSeconds: 6} | 0, 6, 12, 18, 24 | 0 Running+, 24 Running
          liveness ticks from the pod's arrival | livenessProbe: {exec: {command: [y]}} | 10, 20 | 0 Running+
          the others wait for startup | startupProbe: {exec: {command: [ny]}, periodSeconds: 4}, readinessProbe: {exec: {command: [y]}}, livenessProbe: {exec: {command: [yy]}} | 4, 8, 8, 10, 18, 20 | 8 Running+
          a named port is resolved | ports: [{name: web, containerPort: 81}], readinessProbe: {httpGet: {port: web}, periodSeconds: 30} | 0 port 81 |
          also for TCP | ports: [{name: web, containerPort: 81}], readinessProbe: {tcpSocket: {port: web}, periodSeconds: 30} | 0 port 81 |
          """)
  void probesRunAtTheirTicks(String claim, String fields, String times, String readiness) {
    node.runContainer("image: 'x:1', " + fields).pass(25);
    assertEquals(times, String.join(", ", node.runtime.probes));
    assertEquals(
        readiness,
        node.shown().contains("+")
            ? node.shown().replaceFirst("^0 ContainerCreating, (0 Running, )?", "")
            : null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Always    | liveness | `` | 0 start app, 4 stop app in 30, 7 start app | Container app failed liveness probe, will be restarted
          OnFailure | startup  | `` | 0 start app, 4 stop app in 30, 7 start app | Container app failed startup probe, will be restarted
          Always    | liveness | terminationGracePeriodSeconds: 9 | 0 start app, 4 stop app in 9, 7 start app | Container app failed liveness probe, will be restarted
          Never     | liveness | `` | 0 start app, 4 stop app in 30 | Container app failed liveness probe
          """)
  void failingProbeKillsOnceAndThenRests(
      String policy, String kind, String more, String log, String message) {
    node.run(
            "restartPolicy: %s, containers: [{name: app, image: 'slow:3', %sProbe: {exec: {command: [n]}, periodSeconds: 2, failureThreshold: 2, %s}}]"
                .formatted(policy, kind, more))
        .pass(9);
    assertEquals(log, node.log());
    assertEquals(List.of("Normal Killing: " + message), node.events("Killing"));
    assertEquals(
        policy.equals("Never") ? List.of("2", "4") : List.of("2", "4", "8"), node.runtime.probes);
  }

  @Test
  void failuresAreReportedEachTimeAndAnAssumptionOnce() {
    node.runContainer("image: 'x:1', readinessProbe: {exec: {command: [nna]}, timeoutSeconds: 3}")
        .pass(45);
    assertEquals(
        List.of(
            "Warning Unhealthy: Readiness probe failed: within 3s",
            "Warning Unhealthy: Readiness probe failed: within 3s",
            "Normal NotSimulated: Readiness probe is assumed to pass: within 3s"),
        node.events("Unhealthy|NotSimulated"));
    assertTrue(Pods.isReady(node.pod()));
  }

  @Test
  void annotationReplacesTheProbe() {
    node.run(
            "name: p, annotations: {swarmsim.dev/health: passes after 15s}",
            "containers: [{name: app, image: 'x:1', readinessProbe: {exec: {command: [n]}}}]")
        .pass(25);
    assertEquals("0 ContainerCreating, 0 Running, 20 Running+", node.shown());
    assertEquals(List.of(), node.runtime.probes);
  }

  @Test
  void terminatingContainerIsProbedOnlyForReadiness() {
    node.runContainer(
            "image: 'slow:14', readinessProbe: {exec: {command: [y]}, periodSeconds: 7},"
                + " livenessProbe: {exec: {command: [n]}}")
        .pass(1)
        .delete(30)
        .pass(40);
    assertEquals(List.of("0", "7", "14"), node.runtime.probes);
  }

  @Test
  void newKubeletShowsAPodUnreadyUntilItHasProbedIt() {
    node.runContainer("image: 'x:1', readinessProbe: {exec: {command: [y]}, periodSeconds: 100}")
        .pass(5)
        .restartKubelet();
    assertFalse(Pods.isReady(node.pass(1).pod()));
    assertTrue(Pods.isReady(node.pass(100).pod()));
  }

  @ParameterizedTest
  @CsvSource({"readiness, false", "startup, false", "liveness, true"})
  void probeOnAnUnknownPortNameNeitherPassesNorKills(String kind, boolean ready) {
    node.runContainer(
            "image: 'x:1', ports: [{name: http, containerPort: 80}], "
                + kind
                + "Probe: {httpGet: {port: web}}")
        .pass(120);

    assertEquals(ready, Pods.isReady(node.pod()));
    assertEquals(0, node.container().number("restartCount"));
    assertTrue(
        node.events("Unhealthy")
            .getFirst()
            .endsWith("strconv.Atoi: parsing \"web\": invalid syntax"));
  }
}
