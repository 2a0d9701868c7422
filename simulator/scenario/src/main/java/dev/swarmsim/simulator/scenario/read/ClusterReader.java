package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads {@code cluster:}. */
final class ClusterReader {
  private static final String CONTROL_PLANES = "control-planes";
  private static final List<String> KEYS =
      List.of(
          "orchestrator",
          "managers",
          CONTROL_PLANES,
          "workers",
          "spare",
          "nodes",
          "quorum-rule",
          "static-pods",
          "from");
  private static final List<String> GROUP_KEYS =
      Stream.concat(
              Stream.of("count", "cpu", "memory", "zones", "labels", "engine-labels"),
              HostSetupReader.KEYS.stream())
          .toList();
  private static final int MAX_WORKERS = 10_000;

  private final Problems problems;
  private final Scalars scalars;
  private final HostSetupReader hosts;
  private final SwarmFileReader swarmFiles;
  private final Dialects dialects;

  ClusterReader(SwarmFileReader swarmFiles, Dialects dialects, Problems problems) {
    this.dialects = dialects;
    this.swarmFiles = swarmFiles;
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.hosts = new HostSetupReader(problems);
  }

  /**
   * The parsed {@code cluster:} section.
   *
   * @param plan the machines; empty if the section is invalid
   * @param rule the quorum rule
   */
  record Cluster(Optional<ClusterLayout> plan, QuorumRule rule) {}

  Cluster read(Optional<Node> node) {
    Optional<Section> section = node.flatMap(n -> Section.of(n, "cluster", KEYS, problems));
    boolean half =
        section
            .flatMap(found -> found.get("quorum-rule"))
            .flatMap(n -> scalars.oneOf(n, "quorum-rule", List.of("majority", "half")))
            .filter("half"::equals)
            .isPresent();
    boolean staticPods =
        section
            .flatMap(found -> found.get("static-pods"))
            .flatMap(n -> scalars.flag(n, "static-pods"))
            .orElse(false);
    Optional<ClusterLayout> plan =
        section.flatMap(this::plan).map(read -> read.withStaticPods(staticPods));
    plan.flatMap(ClusterLayout::problem)
        .ifPresent(problem -> problems.add(section.orElseThrow().node(), problem));
    return new Cluster(plan, half ? QuorumRule.HALF : QuorumRule.MAJORITY);
  }

  private Optional<OrchestratorProfile> orchestrator(Section section) {
    if (!section.has("orchestrator")) {
      return Optional.of(dialects.profiles().getFirst());
    }
    Node node = section.get("orchestrator").orElseThrow();
    return scalars
        .text(node, "orchestrator")
        .flatMap(word ->
            dialects
                .named(word)
                .or(() ->
                    scalars
                        .oneOf(
                            node,
                            "orchestrator",
                            dialects.profiles().stream().map(OrchestratorProfile::name).toList())
                        .flatMap(dialects::named)));
  }

  private Optional<ClusterLayout> imported(Section section, Node from) {
    for (String key : List.of("managers", CONTROL_PLANES, "workers", "nodes")) {
      if (section.has(key)) {
        problems.add(
            section.keyNode(key),
            "the imported file defines the nodes; omit \"%s\", or add machines with \"spare\""
                .formatted(key));
      }
    }
    Optional<NodeGroup> spares = optionalGroup(section, "spare");
    Optional<ClusterLayout> plan =
        swarmFiles.read(from).map(ClusterLayout::of).flatMap(read -> spares.map(read::withSpares));
    List<String> names = plan.map(ClusterLayout::names).orElse(List.of());
    if (names.stream().distinct().count() < names.size()) {
      problems.add(
          section.keyNode("spare"),
          "spare machines are named n1, n2, ..., and so is a node of the imported file");
    }
    return plan;
  }

  private Optional<ClusterLayout> plan(Section section) {
    Optional<OrchestratorProfile> orchestrator = orchestrator(section);
    if (section.has("from")) {
      return imported(section, section.get("from").orElseThrow())
          .flatMap(plan ->
              section.has("orchestrator") ? orchestrator.map(plan::runBy) : Optional.of(plan));
    }
    String key = managersKey(section, orchestrator);
    // With only spare machines, a step runs docker swarm init.
    int least = section.has("spare") && !section.has("workers") ? 0 : 1;
    Optional<NodeGroup> managers =
        section
            .need(key, "cluster", problems)
            .flatMap(n -> group(n, key, least, ClusterLayout.MAX_MANAGERS));
    Optional<NodeGroup> workers = optionalGroup(section, "workers");
    Optional<NodeGroup> spares = optionalGroup(section, "spare");
    return managers.isPresent() && workers.isPresent() && spares.isPresent()
        ? orchestrator
            .map(ClusterLayout.of(managers.get(), workers.get(), spares.get())::runBy)
            .map(plan -> withNodes(section, plan))
        : Optional.empty();
  }

  /** Returns the key that gives the managers: the one that is present, or the one to ask for. */
  private String managersKey(Section section, Optional<OrchestratorProfile> orchestrator) {
    String own =
        orchestrator.map(known -> known.words().keyword("managers")).orElse(CONTROL_PLANES);
    if (!section.has(CONTROL_PLANES)) {
      return section.has("managers") ? "managers" : own;
    } else if (!own.equals(CONTROL_PLANES)) {
      problems.add(
          section.keyNode(CONTROL_PLANES),
          "\"control-planes\" needs \"orchestrator: kubernetes\"; add that, or write \"managers\"");
    } else if (section.has("managers")) {
      problems.add(
          section.keyNode("managers"),
          "\"managers\" is another name for \"control-planes\"; keep one");
    }
    return CONTROL_PLANES;
  }

  private ClusterLayout withNodes(Section section, ClusterLayout groups) {
    return section
        .get("nodes")
        .flatMap(n -> Section.open(n, "nodes", problems))
        .map(nodes -> hosts.readNodes(nodes, groups))
        .orElse(groups);
  }

  private Optional<NodeGroup> optionalGroup(Section section, String key) {
    return section.has(key)
        ? group(section.get(key).orElseThrow(), key, 0, MAX_WORKERS)
        : Optional.of(NodeGroup.of(0));
  }

  private Optional<NodeGroup> group(Node node, String what, int min, int max) {
    if (!(node instanceof MappingNode)) {
      return scalars.integer(node, what, min, max).map(NodeGroup::of);
    }
    Optional<Section> section = Section.of(node, what, GROUP_KEYS, problems);
    if (section.isEmpty()) {
      return Optional.empty();
    }
    NodeGroup one = machine(section.get());
    return section
        .get()
        .need("count", what, problems)
        .flatMap(n -> scalars.integer(n, "count", min, max))
        .map(count -> one.times(count));
  }

  /** Reads the resources and labels of a group's machines. */
  private NodeGroup machine(Section section) {
    long nanoCpus =
        section
            .get("cpu")
            .flatMap(n -> scalars.decimal(n, "cpu", "0.1", "1024"))
            .map(cpu -> cpu.multiply(BigDecimal.valueOf(1_000_000_000L)).longValue())
            .orElse(NodeGroup.DEFAULT_NANO_CPUS);
    long memory =
        Scalars.or(
            section, "memory", NodeGroup.DEFAULT_MEMORY_BYTES, n -> scalars.bytes(n, "memory"));
    List<String> zones =
        section.get("zones").map(n -> scalars.texts(n, "a zone")).orElse(List.of());
    return new NodeGroup(
        1,
        nanoCpus,
        memory,
        zones,
        labels(section, "labels"),
        labels(section, "engine-labels"),
        hosts.read(section, HostSetup.STANDARD),
        new TreeMap<>());
  }

  private SortedMap<String, String> labels(Section section, String what) {
    var labels = new TreeMap<String, String>();
    section
        .get(what)
        .flatMap(n -> Section.open(n, what, problems))
        .ifPresent(found -> {
          for (String key : found.keys()) {
            found
                .get(key)
                .flatMap(n -> scalars.text(n, "label " + key))
                .ifPresent(value -> labels.put(key, value));
          }
        });
    return labels;
  }
}
