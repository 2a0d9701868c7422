package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.simulator.scenario.ClusterPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ServeAndFaultTest {
  private final Shell shell = new Shell(new WorldSimulator()).interruptedWhen(() -> true);

  @Test
  void aServedSwarmTellsWhereItsEnginesListen() {
    var said =
        shell
            .calling("./swarmsim")
            .type(
                "serve", "--managers", "1", "--workers", "1", "--port", "0", "--control-port", "0");

    assertEquals(130, said.exitCode());
    assertTrue(said.out().matches("(?s)m1 +manager +tcp://127\\.0\\.0\\.1:\\d+.*"), said.out());
    assertTrue(said.out().matches("(?s).*w1 +worker +tcp://127\\.0\\.0\\.1:\\d+.*"), said.out());
    assertTrue(said.out().contains("export DOCKER_HOST=tcp://127.0.0.1:"), said.out());
    assertEquals("faults:  ./swarmsim fault crash w1", said.line("faults:"));
  }

  @Test
  void anAddressThatOthersReachNeedsAWord() {
    var said = shell.type("serve", "--host", "0.0.0.0");

    assertEquals(2, said.exitCode());
    assertTrue(said.err().contains("add --expose to allow this"), said.err());
  }

  @Test
  void aSwarmWithoutManagersIsRefused() {
    var said = shell.type("serve", "--managers", "0");

    assertEquals(2, said.exitCode());
    assertTrue(
        said.err().contains("--managers must be from 1 to " + ClusterPlan.MAX_MANAGERS),
        said.err());
  }

  @Test
  void aScenarioBringsItsOwnNodes() {
    var said = shell.type("serve", "../scenarios/leader-crash.yaml", "--workers", "3");

    assertEquals(2, said.exitCode());
    assertTrue(said.err().contains("the scenario defines its nodes"), said.err());
  }

  @Test
  void aPortThatIsTakenIsNamed() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var said =
          shell.type(
              "serve",
              "--managers",
              "1",
              "--workers",
              "0",
              "--control-port",
              "0",
              "--port",
              String.valueOf(taken.getLocalPort()));

      assertEquals(2, said.exitCode());
      assertTrue(said.err().contains("cannot listen on"), said.err());
      assertTrue(said.err().contains("choose another --port"), said.err());
    }
  }

  @Test
  void aFaultWithoutATargetAsksForOne() {
    var said = shell.type("fault", "crash");

    assertEquals(2, said.exitCode());
    assertTrue(said.err().startsWith("error: crash: missing target, such as m2"), said.err());
  }

  @Test
  void aMistypedFaultIsNamedWithWhatWasMeant() {
    var said = shell.type("fault", "crsh", "m2");

    assertEquals(2, said.exitCode());
    assertEquals("error: unknown fault \"crsh\"\n  did you mean: crash\n", said.err());
  }

  @Test
  void aFaultWithoutAServedSwarmSaysSo() throws IOException {
    var said =
        new Shell(new WorldSimulator())
            .type("fault", "crash", "m1", "--control", LoopbackPorts.freeAddress());

    assertEquals(2, said.exitCode());
    assertTrue(said.err().contains("start one with: swarmsim serve"), said.err());
  }
}
