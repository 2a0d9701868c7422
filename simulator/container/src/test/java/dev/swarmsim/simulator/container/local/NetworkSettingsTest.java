package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The expected texts are those of dockerd 20.10.24. */
class NetworkSettingsTest {
  private final TestEngine engine = new TestEngine();

  private String ipam(String network) {
    return engine.docker("network inspect -f '{{json .IPAM.Config}}' " + network).strip();
  }

  @Test
  void localNetworkShowsItsSubnetsAsRequested() {
    engine.docker(
        "network create --ipv6 --subnet fd00:7::/64 --subnet 10.8.0.0/16 --ip-range 10.8.3.0/24"
            + " dual");

    assertEquals(
        "[{\"Subnet\":\"10.8.0.0/16\",\"IPRange\":\"10.8.3.0/24\"},{\"Subnet\":\"fd00:7::/64\"}]",
        ipam("dual"));
    engine.reports("network create --ipv6 --subnet fd00:7::/48 other", 1, "Pool overlaps");
  }

  @Test
  void containerGetsAFreeAddressOfTheRange() {
    engine.docker(
        "network create --subnet 10.8.0.0/16 --ip-range 10.8.3.0/24 --aux-address nas=10.8.3.1"
            + " part");
    engine.docker("run -d --name box --network part nginx");

    assertEquals(
        "10.8.3.2",
        engine.docker("inspect -f '{{.NetworkSettings.Networks.part.IPAddress}}' box").strip());
  }

  @Test
  void networkTakesTheSettingsOfItsConfiguration() {
    engine.docker("network create --config-only --subnet 10.8.0.0/24 template");
    engine.docker("network create --config-from template copy");

    assertEquals("[{\"Subnet\":\"10.8.0.0/24\"}]", ipam("copy"));
    engine.reports("network rm template", 1, "configuration network \"template\" is in use");
  }
}
