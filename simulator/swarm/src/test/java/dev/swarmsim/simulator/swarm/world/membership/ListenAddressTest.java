package dev.swarmsim.simulator.swarm.world.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Managers listen on the configured address. */
class ListenAddressTest {
  private static final String NO_MANAGER_THERE =
      "\"transport: Error while dialing dial tcp 192.168.200.1:2377: connect: connection refused\"";

  private final Swarm swarm = Swarm.of("managers: 1, spare: 3");

  private String token(String role) {
    return swarm.docker("n1", "swarm join-token -q " + role).strip();
  }

  @Test
  void joinCommandNamesTheListenPort() {
    String advice = swarm.docker("n1", "swarm init --listen-addr 0.0.0.0:2399");

    assertTrue(advice.contains(" 192.168.200.1:2399\n"), advice);
    assertTrue(
        swarm.docker("n1", "info").contains("  Manager Addresses:\n   192.168.200.1:2399\n"));
  }

  @Test
  void joinAtAnotherPortFails() {
    swarm.docker("n1", "swarm init --listen-addr 0.0.0.0:2399");

    swarm.rejects("n2", "swarm join --token " + token("worker") + " n1:2377", NO_MANAGER_THERE);
    swarm.docker("n2", "swarm join --token " + token("worker") + " n1:2399");

    assertEquals(2, swarm.docker("n1", "node ls -q").lines().count());
  }

  @Test
  void managersOnDifferentPortsMakeOneGroup() {
    swarm.docker("n1", "swarm init --listen-addr 0.0.0.0:2399 --advertise-addr 192.168.7.1");
    String join = "swarm join --token " + token("manager") + " 192.168.7.1:2399";
    swarm.docker("n2", join + " --listen-addr 0.0.0.0:2400");
    swarm.docker("n3", join);

    swarm.docker("n3", "service create --name web --detach nginx");

    assertEquals(
        "192.168.200.2:2400\n", swarm.docker("n3", "node inspect -f {{.ManagerStatus.Addr}} n2"));
    assertEquals("web\n", swarm.docker("n2", "service ls --format {{.Name}}"));
  }

  @Test
  void restartedManagerKeepsItsListenAddress() {
    swarm.docker("n1", "swarm init --listen-addr 0.0.0.0:2399");
    swarm.stage().crash(List.of("n1"));
    swarm.stage().restart(List.of("n1"));
    swarm.pass(30);

    swarm.docker("n2", "swarm join --token " + token("worker") + " n1:2399");

    assertEquals(2, swarm.docker("n1", "node ls -q").lines().count());
  }

  @Test
  void nextSwarmUsesTheDefaultPortAgain() {
    swarm.docker("n1", "swarm init --listen-addr 0.0.0.0:2399");
    swarm.docker("n1", "swarm leave --force");

    String advice = swarm.docker("n1", "swarm init");

    assertTrue(advice.contains(" 192.168.200.1:2377\n"), advice);
  }
}
