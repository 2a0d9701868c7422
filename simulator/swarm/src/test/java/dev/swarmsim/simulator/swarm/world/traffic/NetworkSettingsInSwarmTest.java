package dev.swarmsim.simulator.swarm.world.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of dockerd 20.10.24. */
class NetworkSettingsInSwarmTest extends SingleEngineFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bridge | network with name bridge already exists
          default | operation is not permitted on predefined default network
          -d host second | only one instance of "host" network is allowed
          --ingress edge | Ingress network can only be global scope network
          -d overlay --scope local wide | cannot downgrade network scope for overlay networks
          --ipv6 six | non-overlapping IPv6 address pool
          --subnet 10.8.0.0/24 --subnet 10.9.0.0/24 two | doesn't support multiple subnets
          --subnet 10.0.0.0/16 over-ingress | Pool overlaps with other one
          --subnet 10.8.0.0/24 --aux-address nas=10.8.0.1 gateway | Address already in use
          -o com.docker.network.driver.mtu=low mtu | failed to parse com.docker.network.driver.mtu value
          -o com.docker.network.bridge.enable_icc=off icc | strconv.ParseBool
          --config-from nothing copy | configuration network "nothing" does not exist
          --config-only --internal template | can only contain network specific fields
          --config-from x --label a=b copy | user specified configurations are not supported
          -d null --scope swarm empty | error during lookup of plugin null
          -d overlay --ipam-driver own wide | error during lookup of plugin own
          """)
  void invalidNetworkIsRejected(String arguments, String error) {
    swarm.pass(5);

    reports("network create " + arguments, 1, error);
  }

  private String ipam(String network) {
    return docker("network inspect -f '{{json .IPAM.Config}}' " + network).strip();
  }

  @Test
  void overlayHasAGatewayAndAVxlanIdForEachSubnet() {
    docker("network create -d overlay --subnet 10.8.0.0/24 --subnet fd00:7::/64 wide");
    swarm.pass(1);

    assertTrue(ipam("wide").contains("\"Gateway\":\"fd00:7::1\""), ipam("wide"));
    assertTrue(docker("network inspect wide").contains("4097,4098"));
  }

  @Test
  void nameFilterFindsAnUnusedOverlayOnlyByItsWholeName() {
    docker("network create -d overlay shop-wide");
    docker("network create shop-near");

    assertEquals("shop-near", docker("network ls --format {{.Name}} -f name=shop").strip());
    assertEquals("shop-wide", docker("network ls --format {{.Name}} -f name=shop-wide").strip());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -d overlay --subnet 172.17.5.0/24 | Pool overlaps with other one on this address space
          -d macvlan --scope swarm --config-from lan | configuration network "lan" does not exist
          """)
  void taskIsRejectedWhereItsNetworkCannotBeCreated(String flags, String error) {
    docker("network create " + flags + " net");
    docker("service create -d --name app --restart-condition none --network net nginx");
    swarm.pass(10);

    String task = docker("service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' app");

    assertTrue(task.startsWith("Rejected") && task.contains(error), task);
  }
}
