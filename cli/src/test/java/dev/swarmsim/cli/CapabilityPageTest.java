package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the manual's page of what works on which orchestrator, from the same declarations that
 * refuse the rest. {@code -Dgolden.rewrite=true} writes it.
 */
final class CapabilityPageTest {
  /** The keys and options that need a capability, besides whole commands and steps. */
  private static final Map<Capability, String> OTHER_USES =
      Map.ofEntries(
          Map.entry(Capability.CONTAINERS, "`images`, `services`"),
          Map.entry(
              Capability.SWARM_API,
              "`docker service`, `node` and `stack`; the limits on a student's objects"),
          Map.entry(Capability.NAMESPACES, "`NAMESPACE/NAME` in conditions and targets"),
          Map.entry(Capability.PUBLISHED_PORTS, "`serve --publish`"),
          Map.entry(Capability.KUBERNETES_API, "your own kubectl, helm and controllers"),
          Map.entry(Capability.LOAD_BALANCERS, "`serve --no-cloud`"),
          Map.entry(
              Capability.SEVERAL_PROCESSES, "`process` in `kill`, `pause`, `restart` and `resume`"),
          Map.entry(Capability.SIMULATED_CLIENTS, "`workload`, `history`"),
          Map.entry(Capability.CUSTOM_CHECKS, "`checkedBy` in Java"),
          Map.entry(Capability.SPARE_NODES, "`spare`, `serve --nodes`"),
          Map.entry(Capability.IMPORT, "`from` in `cluster`"),
          Map.entry(Capability.PLATFORMS, "`platform`, `platforms`"),
          Map.entry(Capability.DATAGRAMS, "`model` in `network`"),
          Map.entry(
              Capability.TIMING_SETTINGS,
              "`settings` other than `snapshot-every`, `pre-vote` and those of etcd"),
          Map.entry(
              Capability.ETCD_TOOLS, "`heartbeat-interval` and `election-timeout` in `settings`"),
          Map.entry(Capability.TWIN, "the split view of the page"));

  private final List<OrchestratorProfile> orchestrators = Orchestrators.profiles();
  private final StringBuilder page = new StringBuilder();

  private record Use(String name, Optional<Capability> needs) {}

  @Test
  void pageMatchesTheDeclarations() {
    page.append(
        """
        # What works on which orchestrator

        <!-- Generated from the declared capabilities by CapabilityPageTest; -Dgolden.rewrite=true rewrites it. -->

        Some commands, steps and keys need a capability that the simulation of only one orchestrator has. The other one rejects them, always in this form:

        ```text
        %s
        ```
        """
            .formatted(
                OrchestratorProfile.KUBERNETES
                    .refusal(Capability.REMOTE_SERVERS, "\"nfs\"")
                    .orElseThrow()));
    table(
        "Commands",
        "commands",
        CommandTable.neededFor().stream()
            .map(row ->
                new Use(
                    row.name(),
                    row.factory().apply(FakeSimulator.held(), CliContext.none()).needs()))
            .toList());
    table(
        "Steps and faults",
        "steps",
        ScenarioCatalogue.actions().stream()
            .map(action -> new Use(action.name(), action.needs()))
            .toList());
    header("Keys and options", "keys and options");
    Stream.of(Capability.values())
        .filter(OTHER_USES::containsKey)
        .forEach(capability -> row(OTHER_USES.get(capability), Optional.of(capability)));

    Golden.check(Path.of("../docs/generated/orchestrators.md"), page.toString());
  }

  /** Adds a row for each capability, with all that need it. */
  private void table(String title, String column, List<Use> uses) {
    header(title, column);
    uses.stream()
        .collect(
            Collectors.groupingBy(
                Use::needs,
                LinkedHashMap::new,
                Collectors.mapping(use -> "`" + use.name() + "`", Collectors.joining(", "))))
        .entrySet()
        .stream()
        .sorted(Comparator.comparing(group -> group.getKey().isPresent()))
        .forEach(group -> row(group.getValue(), group.getKey()));
  }

  private void header(String title, String column) {
    page.append("\n## %s\n\n| %s | need |".formatted(title, column));
    orchestrators.forEach(one -> page.append(" " + one.title() + " |"));
    page.append("\n|" + " --- |".repeat(2 + orchestrators.size()) + "\n");
  }

  private void row(String names, Optional<Capability> needs) {
    page.append(
        "| %s | %s |".formatted(names, needs.map(Capability::description).orElse("nothing")));
    orchestrators.forEach(
        one -> page.append(needs.map(one::has).orElse(true) ? " yes |" : " no |"));
    page.append("\n");
  }
}
