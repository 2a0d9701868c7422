package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import org.junit.jupiter.api.Test;

/** The commands for looking into a run, on a scenario of Kubernetes. */
class KubernetesRunCommandsTest {

  private static final String DRAIN = "../scenarios/k8s-drain.yaml";

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void explainNamesTheStateOfANode() {
    var explained = shell.type("explain", DRAIN, "w1", "--at", "45s");

    assertTrue(explained.out().contains("w1 is Ready and cordoned"), explained.out());
  }

  @Test
  void inspectShowsTheMemberOfEtcd() {
    var inspected = shell.type("inspect", DRAIN, "--node", "cp1");

    assertEquals(0, inspected.exitCode(), inspected.err());
    assertTrue(inspected.out().contains("etcd 1, voters: cp1"), inspected.out());
  }
}
