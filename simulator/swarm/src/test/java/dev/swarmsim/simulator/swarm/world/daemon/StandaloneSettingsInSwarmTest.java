package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;

/** Settings of a standalone container that need a network. */
class StandaloneSettingsInSwarmTest extends SingleEngineFixture {

  @Test
  void loopbackPortIsReachedOnlyFromItsMachine() {
    docker("run -d -p 127.0.0.1:8080:80 nginx");

    reports("run --network host alpine nc -z 127.0.0.1 8080", 0, "");
    reports("run alpine nc -z m1 8080", 1, "");
  }

  @Test
  void overlayHasErrorsOfItsOwn() {
    docker("network create -d overlay --attachable mesh");
    docker("run -d --name box nginx");

    reports("network disconnect mesh box", 1, "network mesh not found");
    reports("network connect --ip 192.0.2.9 mesh box", 1, "attaching to network failed");
    docker("network connect mesh box");
    reports("network connect mesh box", 1, "box is already attached to network mesh");
  }

  @Test
  void linkOnAUserDefinedNetworkIsADnsName() {
    docker("network create --subnet 172.26.0.0/16 --subnet fd00:26::/64 back");
    docker("run -d --name db --network back --ip6 fd00:26::9 redis");

    assertTrue(
        docker("run --network back --link db:cache alpine nslookup cache").contains("172.26.0.2"));
  }

  @Test
  void sharedNetworkHasTheOwnersNameAndServer() {
    docker("run -d --name web --hostname front nginx");

    assertEquals(
        "front\n",
        docker("run --network container:web nginx sh -c 'nc -z 127.0.0.1 80 && hostname'"));
    reports("run --ipc container:web nginx true", 125, "non-shareable IPC");
  }
}
