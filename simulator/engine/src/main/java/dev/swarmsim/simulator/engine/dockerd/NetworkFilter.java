package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.List;

/** Selects networks (moby, daemon/network/filter.go). Names and ids are regular expressions. */
public record NetworkFilter(Filters filters) {
  public NetworkFilter {
    filters.allowKeys("dangling", "driver", "id", "label", "name", "scope", "type");
    filters.allowValues(
        "type",
        List.of("builtin", "custom")::contains,
        value -> DaemonErrors.unclassified("invalid filter: 'type'='" + value + "'"));
    if (filters.get("dangling").size() > 1) {
      throw DaemonErrors.invalid("got more than one value for filter key \"dangling\"");
    }
    filters.allowValues(
        "dangling",
        Filters::isBoolean,
        _ ->
            DaemonErrors.invalid(
                "invalid value for filter 'dangling', must be \"true\" (or \"1\"),"
                    + " or \"false\" (or \"0\")"));
  }

  boolean matches(NetworkInfo network) {
    boolean builtin = EngineNetworks.PREDEFINED.contains(network.name());
    return filters.matchesPattern("id", network.id())
        && filters.matchesPattern("name", network.name())
        && filters.matches("driver", network.driver()::equals)
        && filters.matches("scope", network.scope()::equals)
        && filters.matches("type", (builtin ? "builtin" : "custom")::equals)
        // The daemon filters before it looks up the containers, so a network in use is dangling
        // too.
        && filters.matchesBoolean("dangling", !builtin)
        && filters.matchesLabels(
            "label", network.network().getSpec().getAnnotations().getLabelsMap());
  }

  /** The managers filter their networks first, and know only whole names and prefixes of ids. */
  boolean matchesAtManagers(NetworkInfo network) {
    return filters.matches("name", network.name()::equals)
        && filters.matches("id", network.id()::startsWith);
  }
}
