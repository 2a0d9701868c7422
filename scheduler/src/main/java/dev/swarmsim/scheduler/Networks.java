package dev.swarmsim.scheduler;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.List;
import java.util.random.RandomGenerator;

/** Queries on network specs, and the networks that a new swarm starts with. */
public final class Networks {
  /** Driver of swarm-wide networks, and the default driver. */
  public static final String OVERLAY = "overlay";

  /** Label on the objects that represent the predefined networks, bridge and host. */
  public static final String PREDEFINED_LABEL = "com.docker.swarm.predefined";

  /** Driver option that holds the VXLAN id of an overlay network. */
  public static final String VXLAN_OPTION = "com.docker.network.driver.overlay.vxlanid_list";

  /** Drivers of node-local networks, for which the swarm allocates no addresses. */
  private static final List<String> NODE_LOCAL =
      List.of("bridge", "host", "macvlan", "ipvlan", "null");

  private Networks() {}

  /** Returns the network's driver; overlay by default. */
  public static String driver(NetworkSpec spec) {
    String name = spec.getDriver().getName();
    return name.isEmpty() ? OVERLAY : name;
  }

  /** Returns whether each node creates its own instance of the network. */
  public static boolean isNodeLocal(NetworkSpec spec) {
    return NODE_LOCAL.contains(driver(spec));
  }

  /** Returns whether swarmsim supports the driver. */
  public static boolean isKnownDriver(String driver) {
    return driver.equals(OVERLAY) || NODE_LOCAL.contains(driver);
  }

  /**
   * Returns whether the network has its driver state and, unless node-local, subnets and a VXLAN
   * id.
   */
  public static boolean isAllocated(Network network) {
    return network.hasDriverState();
  }

  /** Returns whether this is the network of the routing mesh. */
  public static boolean isIngress(Network network) {
    return network.getSpec().getIngress();
  }

  /** Returns whether the object represents a predefined network, which listings hide. */
  public static boolean isPredefined(Network network) {
    return network.getSpec().getAnnotations().containsLabels(PREDEFINED_LABEL);
  }

  /** Returns whether the port belongs to the routing mesh. */
  public static boolean isIngress(PortConfig port) {
    return port.getPublishMode() == PortConfig.PublishMode.INGRESS;
  }

  /** Returns whether a service publishes ports through the routing mesh. */
  public static boolean needsIngress(ServiceSpec spec) {
    return spec.getEndpoint().getMode() == EndpointSpec.Mode.VIP
        && spec.getEndpoint().getPortsList().stream().anyMatch(Networks::isIngress);
  }

  /** Returns the distinct ids of the networks that the service's tasks attach to. */
  public static List<String> targets(ServiceSpec spec) {
    return spec.getTask().getNetworksList().stream()
        .map(NetworkAttachmentConfig::getTarget)
        .distinct()
        .toList();
  }

  /** Returns the networks that a swarm's first leader creates: ingress, bridge and host. */
  public static List<Network> first(RandomGenerator ids) {
    return List.of(
        first(
            ids,
            NetworkSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName("ingress"))
                .setDriver(Driver.getDefaultInstance())
                .setIpam(IpamOptions.newBuilder().setDriver(Driver.getDefaultInstance()))
                .setIngress(true)),
        predefined(ids, "bridge"),
        predefined(ids, "host"));
  }

  private static Network predefined(RandomGenerator ids, String name) {
    return first(
        ids,
        NetworkSpec.newBuilder()
            .setAnnotations(
                Annotations.newBuilder().setName(name).putLabels(PREDEFINED_LABEL, "true"))
            .setDriver(Driver.newBuilder().setName(name)));
  }

  private static Network first(RandomGenerator ids, NetworkSpec.Builder spec) {
    return Network.newBuilder().setId(Ids.next(ids)).setSpec(spec).build();
  }
}
