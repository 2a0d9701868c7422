package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses, plugins, generic resources and host paths in scenario files. */
class HostSetupTest {
  private static final ScenarioReader READER =
      ScenarioReader.of(
          new Dialect(List.of(), _ -> Optional.empty()),
          OrchestratorProfile.SWARM,
          OrchestratorProfile.KUBERNETES);

  @Test
  void defaultAddressesAreValidAndUniqueUpToTheLimit() throws ScenarioException {
    List<NodePlan> nodes = read("managers: 99, workers: 10000, spare: 10000").cluster().nodes();

    assertEquals(
        nodes.size(),
        nodes.stream()
            .map(NodePlan::ip)
            .filter(MachineAddresses.SHAPE.asMatchPredicate())
            .distinct()
            .count());
  }

  @Test
  void machineOverridesItsGroupAndSurvivesWriting() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            "managers: 1, workers: {count: 2, plugins: [synology, acme/log-ship:2], host-paths:"
                + " /nfs, generic-resources: {fpga: 1}}, nodes: {m1: {host-paths: []}, w2: {ip:"
                + " 172.16.4.2, plugins: [], generic-resources: {fpga: ['0', b]}}}");
    List<NodePlan> nodes = scenario.cluster().nodes();

    assertTrue(nodes.get(1).host().hasPlugin(InstalledPlugin.Kind.VOLUME, "synology:latest"));
    assertTrue(nodes.get(1).host().hasPlugin(InstalledPlugin.Kind.LOG, "acme/log-ship:2"));
    assertEquals("172.16.4.2", nodes.get(2).ip());
    assertEquals(List.of(), nodes.get(2).host().plugins());
    assertEquals(List.of("/nfs"), nodes.get(2).host().paths());
    assertEquals(
        scenario.cluster(), READER.read("again", ScenarioWriter.write(scenario)).cluster());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          w1: {}                                 | the cluster has no machine
          m1: {ip: 10.1.2.256}                   | ip must be an IPv4 address
          m1: {ip: 192.168.99.2}                 | m1 and m2 both have the address
          m1: {host-paths: [data]}               | must be absolute
          m1: {plugins: {volumes: a}}            | did you mean: volume
          m1: {generic-resources: {gpu: -1}}     | must be a whole number
          m1: {generic-resources: {gpu: [a, a]}} | must have different names
          """)
  void invalidSetupIsRejected(String node, String message) {
    var error =
        assertThrows(ScenarioException.class, () -> read("managers: 2, nodes: {" + node + "}"));

    assertTrue(error.getMessage().contains(message), error::getMessage);
  }

  private static ScenarioSpec read(String cluster) throws ScenarioException {
    return READER.read("test", "scenario: 1\nname: test\ncluster: {" + cluster + "}\n");
  }
}
