package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.NodeDescription.Plugin;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The built-in drivers and installed plugins of an Engine, as Docker 20.10 reports them. */
public final class EnginePlugins {
  private static final List<String> LOG =
      List.of(
          "awslogs",
          "fluentd",
          "gcplogs",
          "gelf",
          "journald",
          "json-file",
          "local",
          "logentries",
          "splunk",
          "syslog");
  private static final List<String> NETWORK =
      List.of("bridge", "host", "ipvlan", "macvlan", "null", "overlay");
  private static final List<String> VOLUME = List.of("local");
  private static final List<Plugin> BUILT_IN = builtInAnd(List.of());

  private EnginePlugins() {}

  /** Returns all drivers, sorted by type and then by name. */
  public static List<Plugin> of(HostSetup host) {
    return host.plugins().isEmpty()
        ? BUILT_IN
        : builtInAnd(host.plugins().stream().map(EnginePlugins::described).toList());
  }

  private static List<Plugin> builtInAnd(List<Plugin> installed) {
    return Stream.of(
            plugins("Log", LOG), plugins("Network", NETWORK), plugins("Volume", VOLUME), installed)
        .flatMap(List::stream)
        .distinct()
        .sorted(Comparator.comparing(Plugin::getType).thenComparing(Plugin::getName))
        .toList();
  }

  private static Plugin described(InstalledPlugin plugin) {
    String type =
        switch (plugin.kind()) {
          case LOG -> "Log";
          case NETWORK -> "Network";
          case VOLUME -> "Volume";
        };
    return Plugin.newBuilder().setType(type).setName(InstalledPlugin.tagged(plugin.name())).build();
  }

  private static List<Plugin> plugins(String type, List<String> names) {
    return names.stream()
        .map(name -> Plugin.newBuilder().setType(type).setName(name).build())
        .toList();
  }
}
