package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.NetworkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts networks to and from JSON, in the format of {@code /networks} and in the format embedded
 * in tasks.
 */
public final class NetworkJson {
  private NetworkJson() {}

  /**
   * Returns a swarm network as a manager lists it.
   *
   * <p>Options and subnets are absent until it is allocated. {@code Containers} differs between
   * nodes and is null here.
   */
  public static Map<String, Object> of(Network network) {
    NetworkSpec spec = network.getSpec();
    var labels = spec.getAnnotations().getLabelsMap();
    return new JsonObject()
        .put("Name", spec.getAnnotations().getName())
        .put("Id", network.getId())
        .put("Created", Rfc3339.text(network.getMeta().getCreatedAt()))
        .put("Scope", "swarm")
        .put("Driver", network.getDriverState().getName())
        .put("EnableIPv6", spec.getIpv6())
        .put("IPAM", ipam(network, network.getIpam().getConfigsList()))
        .put("Internal", spec.getInternal())
        .put("Attachable", spec.getAttachable())
        .put("Ingress", spec.getIngress())
        .put("ConfigFrom", Map.of("Network", spec.getConfigFrom()))
        .put("ConfigOnly", false)
        .put("Containers", null)
        .put(
            "Options",
            network.getDriverState().getOptionsCount() > 0
                ? new TreeMap<>(network.getDriverState().getOptionsMap())
                : null)
        .put("Labels", labels.isEmpty() ? null : new TreeMap<>(labels))
        .build();
  }

  static Map<String, Object> ipam(Network network, List<IpamConfig> subnets) {
    List<Object> configs = new ArrayList<>();
    for (IpamConfig config : subnets) {
      configs.add(
          new JsonObject()
              .putIfAny("Subnet", config.getSubnet())
              .putIfAny("IPRange", config.getRange())
              .putIfAny("Gateway", config.getGateway())
              .putIfAny("AuxiliaryAddresses", new TreeMap<>(config.getReservedMap()))
              .build());
    }
    var options = network.getIpam().getDriver().getOptionsMap();
    return new JsonObject()
        .put("Driver", network.getIpam().getDriver().getName())
        .put("Options", options.isEmpty() ? null : new TreeMap<>(options))
        .put("Config", network.hasIpam() ? configs : null)
        .build();
  }

  /** Returns a network in the format embedded in tasks. */
  public static Map<String, Object> attached(Network network) {
    return NetworkShapes.NETWORK.write(network);
  }

  /**
   * Parses the output of {@link #attached}.
   *
   * @throws JsonException if a field is invalid
   */
  public static Network readAttached(Object json) {
    return (Network) NetworkShapes.NETWORK.readRoot(json);
  }

  /**
   * Parses the body of {@code POST /networks/create}. The driver and {@link #scope} determine
   * whether it is a swarm network.
   *
   * @throws JsonException if a field is invalid
   */
  public static NetworkSpec readCreate(Object body) {
    var fields = JsonFields.root("NetworkCreateRequest", body);
    var spec = NetworkSpec.newBuilder();
    fields.text("Name").ifPresent(spec.getAnnotationsBuilder()::setName);
    spec.getAnnotationsBuilder().putAllLabels(fields.map("Labels"));
    fields
        .text("Driver")
        .filter(driver -> !driver.isEmpty())
        .ifPresent(driver -> spec.getDriverBuilder().setName(driver));
    Map<String, String> options = fields.map("Options");
    if (!options.isEmpty()) {
      spec.getDriverBuilder().putAllOptions(options);
    }
    fields.flag("EnableIPv6").ifPresent(spec::setIpv6);
    fields.flag("ConfigOnly").ifPresent(spec::setConfigOnly);
    fields.flag("Internal").ifPresent(spec::setInternal);
    fields.flag("Attachable").ifPresent(spec::setAttachable);
    fields.flag("Ingress").ifPresent(spec::setIngress);
    fields
        .object("ConfigFrom", "ConfigReference")
        .flatMap(reference -> reference.text("Network"))
        .ifPresent(spec::setConfigFrom);
    fields.object("IPAM", "IPAM").ifPresent(ipam -> spec.setIpam(readIpam(ipam)));
    return spec.build();
  }

  /**
   * Parses the body of {@code POST /networks/create} with its options.
   *
   * @param checkDuplicate whether to reject a name in use even if the body does not ask for that
   */
  public static NetworkRequest readRequest(Object body, boolean checkDuplicate) {
    boolean asked =
        JsonFields.root("NetworkCreateRequest", body).flag("CheckDuplicate").orElse(false);
    return new NetworkRequest(readCreate(body), scope(body), checkDuplicate || asked);
  }

  /** Returns the requested scope; empty if it is unset. */
  public static String scope(Object body) {
    return JsonFields.root("NetworkCreateRequest", body).text("Scope").orElse("");
  }

  private static IpamOptions readIpam(JsonFields ipam) {
    var options = IpamOptions.newBuilder();
    ipam.text("Driver")
        .filter(driver -> !driver.isEmpty())
        .ifPresent(driver -> options.getDriverBuilder().setName(driver));
    Map<String, String> driverOptions = ipam.map("Options");
    if (!driverOptions.isEmpty()) {
      options.getDriverBuilder().putAllOptions(driverOptions);
    }
    for (JsonFields config : ipam.objects("Config", "IPAMConfig")) {
      var read = options.addConfigsBuilder();
      config.text("Subnet").ifPresent(read::setSubnet);
      config.text("IPRange").ifPresent(read::setRange);
      config.text("Gateway").ifPresent(read::setGateway);
      read.putAllReserved(config.map("AuxiliaryAddresses"));
    }
    return options.build();
  }
}
