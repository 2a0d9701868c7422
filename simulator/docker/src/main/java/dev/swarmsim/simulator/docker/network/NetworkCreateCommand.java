package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.engine.NetworkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates a network: swarm-scoped with the overlay driver, otherwise local. */
@Command(
    name = "docker network create",
    customSynopsis = "docker network create [OPTIONS] NETWORK",
    description = "Create a network")
final class NetworkCreateCommand extends Subcommand {
  @Option(
      names = {"-d", "--driver"},
      paramLabel = "NAME",
      description = "overlay for the swarm; bridge (the default) and other drivers for the node.")
  private String driver = "bridge";

  @Option(names = "--subnet", paramLabel = "CIDR", description = "A subnet, e.g. 10.5.0.0/24.")
  private List<String> subnets = new ArrayList<>();

  @Option(
      names = "--ip-range",
      paramLabel = "CIDR",
      description = "Range to allocate addresses from.")
  private List<String> ranges = new ArrayList<>();

  @Option(names = "--gateway", paramLabel = "IP", description = "The gateway (default: the first).")
  private List<String> gateways = new ArrayList<>();

  @Option(names = "--aux-address", paramLabel = "NAME=IP", description = "Reserved address.")
  private List<String> reserved = new ArrayList<>();

  @Option(names = "--attachable", description = "Plain containers may join.")
  private boolean attachable;

  @Option(names = "--ingress", description = "The network of the routing mesh.")
  private boolean ingress;

  @Option(names = "--internal", description = "Restricts external access.")
  private boolean internal;

  @Option(
      names = "--label",
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label of the network.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = {"-o", "--opt"},
      paramLabel = "KEY=VALUE",
      description = "Option of the driver.")
  private List<String> options = new ArrayList<>();

  @Option(names = "--ipam-driver", paramLabel = "NAME", description = "IPAM driver.")
  private String ipamDriver = "default";

  @Option(names = "--scope", paramLabel = "SCOPE", description = "swarm or local.")
  private String scope = "";

  @Option(
      names = "--ipam-opt",
      paramLabel = "KEY=VALUE",
      description = "Option of the IPAM driver.")
  private List<String> ipamOptions = new ArrayList<>();

  @Option(names = "--ipv6", description = "Reserves the IPv6 subnets too.")
  private boolean ipv6;

  @Option(names = "--config-only", description = "Only a configuration for other networks.")
  private boolean configOnly;

  @Option(
      names = "--config-from",
      paramLabel = "NETWORK",
      description = "Takes the configuration from this network.")
  private String configFrom = "";

  @Override
  public void check() {
    spec();
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .engine()
        .networks()
        .create(new NetworkRequest(spec(), scope, true))
        .thenAccept(context::print);
  }

  private NetworkSpec spec() {
    var spec = NetworkSpec.newBuilder();
    spec.getAnnotationsBuilder()
        .setName(arguments().getFirst())
        .putAllLabels(SpecEdits.labels(labels));
    spec.getDriverBuilder().setName(driver).putAllOptions(SpecEdits.labels(options));
    spec.getIpamBuilder()
        .getDriverBuilder()
        .setName(ipamDriver)
        .putAllOptions(SpecEdits.labels(ipamOptions));
    spec.setIpv6(ipv6).setConfigOnly(configOnly).setConfigFrom(configFrom);
    spec.getIpamBuilder().addAllConfigs(configs());
    return spec.setAttachable(attachable).setIngress(ingress).setInternal(internal).build();
  }

  /** Each range, gateway and reserved address belongs to the subnet that holds it. */
  private List<IpamConfig> configs() {
    if (subnets.isEmpty() && !(ranges.isEmpty() && gateways.isEmpty() && reserved.isEmpty())) {
      throw DockerException.refusal("every ip-range or gateway must have a corresponding subnet");
    }
    var configs = new ArrayList<IpamConfig.Builder>();
    for (String text : subnets) {
      Cidr subnet = parse(text);
      if (configs.stream().anyMatch(other -> parse(other.getSubnet()).overlaps(subnet))) {
        throw DockerException.refusal("multiple overlapping subnet configuration is not supported");
      }
      configs.add(IpamConfig.newBuilder().setSubnet(text));
    }
    for (String range : ranges) {
      holder(configs, subnet -> subnet.contains(parse(range)))
          .orElseThrow(() -> DockerException.refusal("no matching subnet for range " + range))
          .setRange(range);
    }
    for (String gateway : gateways) {
      holder(configs, subnet -> subnet.contains(gateway))
          .orElseThrow(() -> DockerException.refusal("no matching subnet for gateway " + gateway))
          .setGateway(gateway);
    }
    SpecEdits.labels(reserved)
        .forEach((name, address) ->
            holder(configs, subnet -> subnet.contains(address))
                .orElseThrow(
                    () -> DockerException.refusal("no matching subnet for aux-address " + address))
                .putReserved(name, address));
    return configs.stream().map(IpamConfig.Builder::build).toList();
  }

  private static Optional<IpamConfig.Builder> holder(
      List<IpamConfig.Builder> configs, Predicate<Cidr> holds) {
    return configs.stream().filter(config -> holds.test(parse(config.getSubnet()))).findFirst();
  }

  private static Cidr parse(String text) {
    return Cidr.parse(text)
        .orElseThrow(() -> DockerException.refusal("invalid CIDR address: " + text));
  }
}
