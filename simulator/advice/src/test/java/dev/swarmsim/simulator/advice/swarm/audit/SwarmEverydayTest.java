package dev.swarmsim.simulator.advice.swarm.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.ExaminedWeakness;
import dev.swarmsim.simulator.advice.audit.FindingPattern;
import dev.swarmsim.simulator.advice.audit.HarmRule;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import java.util.List;
import org.junit.jupiter.api.Test;

class SwarmEverydayTest {
  @Test
  void harmThatNoRuleKnowsIsAFindingWithDockersReason() {
    Rehearsal swarm =
        TestSwarms.after(
            "managers: 1, workers: 1, nodes: {w1: {host-paths: [/only]}}",
            "node update --availability pause m1",
            "service create -d --name web --mount type=bind,src=/only,dst=/d nginx",
            "node update --availability active m1");
    var request =
        new Auditor.Request(
            List.of(new FindingPattern("replicas-lost", HarmRule.after())), List.of(), false);
    ExaminedWeakness finding =
        new Auditor(request, Runnable::run)
            .check(new SwarmCopy(swarm, List.of()))
            .findings()
            .getFirst();
    assertEquals("replicas-lost:web", finding.weakness().id());
    assertTrue(finding.weakness().text().contains("bind source path does not exist"));
    assertTrue(finding.run().isPresent());
  }
}
