package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.HostSetup.Units;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import dev.swarmsim.simulator.scenario.MachineAddresses;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads the {@link HostSetup} of a group, and those of single machines under {@code nodes:}. */
final class HostSetupReader {
  /** The keys that a group and a single machine have in common. */
  static final List<String> KEYS =
      List.of("plugins", "generic-resources", "host-paths", "platform");

  private static final List<String> NODE_KEYS =
      Stream.concat(Stream.of("ip"), KEYS.stream()).toList();
  private static final List<String> PLUGIN_KEYS =
      Arrays.stream(InstalledPlugin.Kind.values()).map(InstalledPlugin.Kind::key).toList();
  private static final Pattern PLUGIN = Pattern.compile("[a-z0-9]([\\w./:-]*\\w)?");
  private static final Pattern WORD = Pattern.compile("[\\w./:-]+");
  private static final Pattern PATH = Pattern.compile("/.*");
  private static final long MAX_UNITS = 1_000_000_000_000L;

  private final Problems problems;
  private final Scalars scalars;

  HostSetupReader(Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** Reads {@link #KEYS}; a missing key keeps the inherited value. */
  HostSetup read(Section section, HostSetup inherited) {
    return new HostSetup(
            inherited.ip(),
            section.get("plugins").map(this::plugins).orElse(inherited.plugins()),
            section
                .get("generic-resources")
                .map(this::resources)
                .orElse(inherited.genericResources()),
            section
                .get("host-paths")
                .map(n -> texts(n, "a host path", PATH, "absolute, such as /srv/data"))
                .orElse(inherited.paths()))
        .withPlatform(
            section.get("platform").flatMap(scalars::platform).orElse(inherited.platform()));
  }

  /** Returns the cluster with the setups that {@code nodes:} gives to single machines. */
  ClusterLayout readNodes(Section nodes, ClusterLayout cluster) {
    var setups = new LinkedHashMap<String, HostSetup>();
    cluster.nodes().forEach(node -> setups.put(node.name(), node.host()));
    for (String key : nodes.keys()) {
      String name = Vocabulary.node(key, cluster.names());
      if (setups.containsKey(name)) {
        Section.of(nodes.get(key).orElseThrow(), name, NODE_KEYS, problems)
            .ifPresent(section -> setups.put(name, readNode(section, setups.get(name))));
      } else {
        problems.add(nodes.keyNode(key), "the cluster has no machine \"" + name + "\"");
      }
    }
    ClusterLayout result = cluster.withHosts(setups);
    reportSharedAddresses(nodes, result);
    return result;
  }

  private HostSetup readNode(Section section, HostSetup inherited) {
    HostSetup setup = read(section, inherited);
    return section
        .get("ip")
        .flatMap(n -> scalars.text(n, "ip", MachineAddresses.SHAPE, MachineAddresses.SYNTAX))
        .map(setup::withIp)
        .orElse(setup);
  }

  private void reportSharedAddresses(Section nodes, ClusterLayout cluster) {
    Map<String, String> owners = new HashMap<>();
    for (NodePlan node : cluster.nodes()) {
      String owner = owners.putIfAbsent(node.ip(), node.name());
      if (owner != null) {
        String given = node.host().ip().isPresent() ? node.name() : owner;
        problems.add(
            nodes.keyNode(
                nodes.keys().stream()
                    .filter(key -> cluster.orchestrator().nodeName(key).equals(given))
                    .findFirst()
                    .orElse(given)),
            "%s and %s both have the address %s".formatted(owner, node.name(), node.ip()));
      }
    }
  }

  private List<InstalledPlugin> plugins(Node node) {
    if (!(node instanceof MappingNode)) {
      return pluginNames(node).stream().map(InstalledPlugin::named).toList();
    }
    Section kinds = Section.of(node, "plugins", PLUGIN_KEYS, problems).orElseThrow();
    var plugins = new ArrayList<InstalledPlugin>();
    for (InstalledPlugin.Kind kind : InstalledPlugin.Kind.values()) {
      for (String name : kinds.get(kind.key()).map(this::pluginNames).orElse(List.of())) {
        plugins.add(new InstalledPlugin(kind, name));
      }
    }
    return List.copyOf(plugins);
  }

  private List<String> pluginNames(Node node) {
    return texts(node, "a plugin", PLUGIN, "a name such as rexray/ebs or loki:2.9");
  }

  private SortedMap<String, Units> resources(Node node) {
    var resources = new TreeMap<String, Units>();
    Optional<Section> kinds = Section.open(node, "generic-resources", problems);
    for (String kind : kinds.map(Section::keys).orElse(List.of())) {
      scalars
          .text(kinds.get().keyNode(kind), "a generic resource", WORD, "a word such as gpu")
          .flatMap(kinds.get()::get)
          .flatMap(n -> units(n, kind))
          .ifPresent(units -> resources.put(kind, units));
    }
    return resources;
  }

  private Optional<Units> units(Node node, String kind) {
    if (!(node instanceof SequenceNode)) {
      return scalars
          .number(node, kind + ", unless it is a list of names,", 0, MAX_UNITS)
          .map(Units.Discrete::new);
    }
    List<String> names = texts(node, "a unit of " + kind, WORD, "a word such as GPU-1f");
    if (names.stream().distinct().count() < names.size()) {
      problems.add(node, "the units of " + kind + " must have different names");
    }
    return Optional.of(new Units.Named(names));
  }

  private List<String> texts(Node node, String what, Pattern shape, String syntax) {
    return Scalars.items(node).stream()
        .flatMap(item -> scalars.text(item, what, shape, syntax).stream())
        .toList();
  }
}
