package dev.swarmsim.simulator.advice.advisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.kube.audit.KubeCopy;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.swarm.audit.SwarmCopy;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the runs of {@code check}. */
class CheckRunsTest {
  private static final String LARGE = "managers: 1, workers: 20";
  private static final String WEB = "service create -d --name web --no-healthcheck ";

  private final List<Event> played = new ArrayList<>();

  private AuditedCopy recording(AuditedCopy copy) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("play")) {
            played.add((Event) arguments[0]);
          }
          Object result = method.invoke(copy, arguments);
          return result instanceof AuditedCopy fresh ? recording(fresh) : result;
        };
    return (AuditedCopy)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {AuditedCopy.class}, handler);
  }

  private List<String> check(AuditedCopy copy) {
    var auditor = new Auditor(new Auditor.Request(List.of(), List.of(), false), Runnable::run);
    return auditor.check(recording(copy)).findings().stream()
        .map(one -> one.weakness().id())
        .toList();
  }

  private List<String> checkSwarm(String cluster, String command) {
    return check(new SwarmCopy(TestSwarms.after(cluster, command), List.of()));
  }

  private long lossesOf(String prefix) {
    return played.stream()
        .filter(one -> one.kind().isLoss() && one.target().startsWith(prefix))
        .count();
  }

  @Test
  void ruleAndSurveyShareTheRunOfAnEvent() {
    assertEquals(List.of("quorum:swarm"), checkSwarm("managers: 1, workers: 1", WEB + "app"));
    assertEquals(1, lossesOf("m1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--replicas 3 | 1",
        "--mode global | 1",
        "--replicas 3 --mount src=data,dst=/d,readonly | 3"
      })
  void oneLossStandsForWorkersWithTheSameLoad(String options, int runs) {
    checkSwarm(LARGE, WEB + options + " --constraint node.role==worker app");

    assertEquals(runs, lossesOf("w"));
  }

  @Test
  @Tag("slow")
  void harmfulLossStandsForNoOther() {
    checkSwarm(
        LARGE, WEB + "--replicas 3 --restart-condition none --constraint node.role==worker app");

    // One more run tries the fix.
    assertEquals(3 + 1, lossesOf("w"));
  }

  @Test
  @Tag("slow")
  void idleNodesOfKubernetesGetNoRun() {
    ScenarioSpec cluster =
        TestSwarms.read(
"""
scenario: 1
name: sparse
cluster: {orchestrator: kubernetes, managers: 1, workers: 20}
steps: [{at: 10s, kubectl: create deployment web --image nginx --replicas 2}]
""");

    assertEquals(
        List.of("quorum:cluster"), check(new KubeCopy(TestClusters.open(cluster), List.of())));
    assertEquals(1, lossesOf("w"));
    // Also the restart, the update, two drains and the loss of the control plane.
    assertEquals(6, played.size());
  }
}
