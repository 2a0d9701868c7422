package dev.swarmsim.simulator.scenario.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input that needs a capability is valid with it, and gets the profile's refusal without it. */
final class CapabilityRefusalTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CONTAINERS        | images        | images: {nginx: {start: 1s}}
          CONTAINERS        | services      | services: {web: {start: 1s}}
          CONTAINERS        | docker        | steps: [{at: 1s, on: m1, docker: ps}]
          CONTAINERS        | request       | steps: [{at: 1s, on: m1, request: 80}]
          CONTAINERS        | resolve       | steps: [{at: 1s, on: m1, resolve: db, from: web}]
          KUBERNETES_API    | kubectl       | steps: [{at: 1s, kubectl: get pods}]
          SEVERAL_PROCESSES | process       | steps: [{at: 1s, kill: m1, process: etcd}]
          FIREWALLS         | firewall      | steps: [{at: 1s, firewall: m1, port: 4789}]
          FIREWALLS         | mtu           | steps: [{at: 1s, mtu: all, size: 1420}]
          REMOTE_SERVERS    | nfs           | steps: [{at: 1s, nfs: down}]
          REMOTE_SERVERS    | log-collector | steps: [{at: 1s, log-collector: down}]
          BACKUPS           | backup        | steps: [{at: 1s, backup: m1, name: monday}]
          QUIET_TIME        | skip          | steps: [{at: 1s, skip: 1d}]
          SIMULATED_CLIENTS | workload      | workload: [{from: 1s, to: 9s, clients: 1, rate: 1/s}]
          SIMULATED_CLIENTS | history       | expect: {history: {linearizable: writes}}
          PLATFORMS         | platforms     | images: {nginx: {platforms: [linux/arm64]}}
          DATAGRAMS         | model         | network: {model: datagram}
          DATAGRAMS         | model         | random: {from: [crash], during: 1s..9s, vary: {network: {any: [{model: datagram}]}}}
          TIMING_SETTINGS   | tick          | settings: {snapshot-every: 10, tick: 2s}
          """)
  void keyIsRefusedAtItsPosition(Capability needed, String key, String line)
      throws ScenarioException {
    String text = "cluster: {managers: 3}\n" + line;

    assertRefused(needed, "\"" + key + "\"", text, 4, line.indexOf(key + ":") + 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SPARE_NODES | "spare"      | {managers: 1, spare: 1}
          PLATFORMS   | "platform"   | {managers: {count: 1, platform: linux/arm64}}
          IMPORT      | a swarm file | {from: imported}
          """)
  void clusterIsRefusedAtItsMapping(Capability needed, String subject, String cluster)
      throws ScenarioException {
    String text = "cluster: " + cluster + (needed == Capability.IMPORT ? "\nimported: '{}'" : "");

    assertRefused(needed, subject, text, 3, "cluster: ".length() + 1);
  }

  @Test
  void everyFaultThatNeedsACapabilityIsRefusedAtItsName() {
    List<FaultKind<?>> kinds =
        FaultCatalogue.kinds().stream().filter(kind -> kind.needs().isPresent()).toList();
    OrchestratorProfile bare = profile(Set.of());

    assertFalse(kinds.isEmpty());
    for (FaultKind<?> kind : kinds) {
      String step = "steps: [{at: 1s, " + kind.example().substring(1) + "]";
      // The key etcdctl is a program before it is a fault.
      Capability needed =
          ScenarioCatalogue.isTool(kind.name())
              ? Capability.ETCD_TOOLS
              : kind.needs().orElseThrow();
      String refusal = bare.refusal(needed, "\"" + kind.name() + "\"").orElseThrow();

      assertEquals(
          List.of("4:" + (step.indexOf(kind.name() + ":") + 1) + ": " + refusal),
          problems(bare, "cluster: {managers: 3, workers: 2}\n" + step));
    }
  }

  @Test
  void refusalSaysWhatIsMissingAndWhatToDo() {
    assertEquals(
        Optional.of(
            "\"datagram\" needs Raft messages as datagrams, which the simulated Kubernetes does not"
                + " have; use streams"),
        OrchestratorProfile.KUBERNETES.refusal(Capability.DATAGRAMS, "\"datagram\""));
  }

  private static void assertRefused(
      Capability needed, String subject, String text, int line, int column)
      throws ScenarioException {
    OrchestratorProfile lacking = profile(EnumSet.complementOf(EnumSet.of(needed)));
    read(profile(EnumSet.allOf(Capability.class)), text);

    assertEquals(
        List.of(line + ":" + column + ": " + lacking.refusal(needed, subject).orElseThrow()),
        problems(lacking, text));
  }

  private static List<String> problems(OrchestratorProfile orchestrator, String text) {
    return assertThrows(ScenarioException.class, () -> read(orchestrator, text)).problems().stream()
        .map(one -> one.line() + ":" + one.column() + ": " + one.message())
        .toList();
  }

  private static OrchestratorProfile profile(Set<Capability> capabilities) {
    return OrchestratorProfile.builder("store", "Store", "storectl")
        .capabilities(capabilities.toArray(Capability[]::new))
        .build();
  }

  private static void read(OrchestratorProfile orchestrator, String text) throws ScenarioException {
    var parser =
        new ScenarioReader(
            ScenarioReader.ofSyntax(orchestrator).dialects(),
            file -> new OneManager(file, orchestrator));
    parser.read("test.yml", "scenario: 1\nname: test\n" + text + "\n");
  }

  /** A swarm file with one manager, whatever its text. */
  private record OneManager(String text, OrchestratorProfile file) implements ImportedCluster {
    @Override
    public Optional<OrchestratorProfile> orchestrator() {
      return Optional.of(file);
    }

    @Override
    public List<NodePlan> machines(NodePlan.Part part) {
      return ClusterLayout.of(NodeGroup.of(1), NodeGroup.of(0), NodeGroup.of(0)).nodes().stream()
          .filter(node -> node.part() == part)
          .toList();
    }

    @Override
    public List<String> serviceNames() {
      return List.of();
    }
  }
}
