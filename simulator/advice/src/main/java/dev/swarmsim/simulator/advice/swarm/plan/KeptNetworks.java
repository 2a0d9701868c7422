package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds changes of a stack's networks that cannot take effect: docker never updates a network. */
final class KeptNetworks {
  /** The managers add this option to every overlay network. */
  private static final String VXLAN_IDS = "com.docker.network.driver.overlay.vxlanid_list";

  private KeptNetworks() {}

  /** Returns the settings that differ from the stack file, by the name of an existing network. */
  static SortedMap<String, List<String>> of(SwarmState before, PlannedCommand command) {
    var kept = new TreeMap<String, List<String>>();

    for (NetworkSpec requested : DockerCli.stackNetworks(command.line(), command.files())) {
      String name = requested.getAnnotations().getName();
      before
          .store()
          .named(ObjectKind.NETWORK, name)
          .map(network -> differences(network, requested))
          .filter(settings -> !settings.isEmpty())
          .ifPresent(settings -> kept.put(name, settings));
    }
    return kept;
  }

  private static List<String> differences(Network network, NetworkSpec requested) {
    NetworkSpec spec = network.getSpec();
    var same = new LinkedHashMap<String, Boolean>();
    same.put(
        "driver",
        !spec.hasDriver() || spec.getDriver().getName().equals(requested.getDriver().getName()));
    same.put(
        "driver_opts",
        matches(spec.getDriver().getOptionsMap(), requested.getDriver().getOptionsMap()));
    same.put("internal", spec.getInternal() == requested.getInternal());
    same.put("attachable", spec.getAttachable() == requested.getAttachable());
    same.put(
        "ipam",
        !network.hasIpam() || subnets(network.getIpam()).containsAll(subnets(requested.getIpam())));
    same.put(
        "labels",
        matches(spec.getAnnotations().getLabelsMap(), requested.getAnnotations().getLabelsMap()));
    return same.keySet().stream().filter(setting -> !same.get(setting)).toList();
  }

  private static List<Subnet> subnets(IpamOptions ipam) {
    return ipam.getConfigsList().stream()
        .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
        .toList();
  }

  /** Compares the keys, and the values that the import has not hidden. */
  private static boolean matches(Map<String, String> stored, Map<String, String> requested) {
    return Stream.concat(stored.keySet().stream(), requested.keySet().stream())
        .filter(key -> !key.equals(VXLAN_IDS))
        .allMatch(key ->
            stored.containsKey(key)
                && requested.containsKey(key)
                && (HiddenValues.isHidden(stored.get(key))
                    || stored.get(key).equals(requested.get(key))));
  }
}
