package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.HostSetup.Units;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.List;

/** Writes what {@code HostSetupReader} reads. */
final class HostSetupWriter {
  private HostSetupWriter() {}

  /** Returns {@code nodes:}: the machines that differ from their group. */
  static FlowMap nodes(ClusterLayout cluster) {
    var nodes = new FlowMap();
    for (NodePlan node : cluster.nodes()) {
      HostSetup inherited = cluster.group(node.part()).host();
      if (!node.host().equals(inherited)) {
        nodes.put(node.name(), add(new FlowMap(), node.host(), inherited).toString());
      }
    }
    return nodes;
  }

  /** Adds the keys whose values differ from the inherited ones. */
  static FlowMap add(FlowMap map, HostSetup setup, HostSetup inherited) {
    var resources = new FlowMap();
    setup.genericResources().forEach((kind, units) -> resources.put(kind, units(units)));
    return map.text("ip", setup.ip())
        .unless(setup.plugins().equals(inherited.plugins()), "plugins", plugins(setup.plugins()))
        .unless(
            setup.genericResources().equals(inherited.genericResources()),
            "generic-resources",
            resources.toString())
        .unless(
            setup.paths().equals(inherited.paths()), "host-paths", YamlScalars.list(setup.paths()))
        .unless(setup.platform() == inherited.platform(), "platform", setup.platform().toString());
  }

  private static String plugins(List<InstalledPlugin> plugins) {
    var kinds = new FlowMap();
    for (InstalledPlugin.Kind kind : InstalledPlugin.Kind.values()) {
      kinds.texts(
          kind.key(),
          plugins.stream()
              .filter(plugin -> plugin.kind() == kind)
              .map(InstalledPlugin::name)
              .toList());
    }
    return kinds.toString();
  }

  private static String units(Units units) {
    return switch (units) {
      case Units.Discrete discrete -> Long.toString(discrete.count());
      case Units.Named named -> YamlScalars.list(named.names());
    };
  }
}
