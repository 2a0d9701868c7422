package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.simulator.docker.flag.ContainerValues;
import dev.swarmsim.simulator.docker.flag.MountSpec;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.docker.opts.CapabilityLists;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Repeatable flags of {@code service create}. */
final class ContainerLists {
  @Option(names = "--cap-add", paramLabel = "CAP", description = "Adds a capability.")
  private List<String> capAdd = new ArrayList<>();

  @Option(names = "--cap-drop", paramLabel = "CAP", description = "Drops a capability.")
  private List<String> capDrop = new ArrayList<>();

  @Option(
      names = "--config",
      paramLabel = "CONFIG",
      converter = FileReference.class,
      description = "A config that containers have as a file.")
  private List<FileReference.Given> configs = new ArrayList<>();

  @Option(
      names = "--secret",
      paramLabel = "SECRET",
      converter = FileReference.class,
      description = "A secret that containers have as a file.")
  private List<FileReference.Given> secrets = new ArrayList<>();

  @Option(
      names = "--dns",
      paramLabel = "ADDRESS",
      converter = ContainerValues.Address.class,
      description = "A name server.")
  private List<String> dns = new ArrayList<>();

  @Option(names = "--dns-option", paramLabel = "OPTION", description = "A resolver option.")
  private List<String> dnsOptions = new ArrayList<>();

  @Option(names = "--dns-search", paramLabel = "DOMAIN", description = "A search domain.")
  private List<String> dnsSearch = new ArrayList<>();

  @Option(names = "--group", paramLabel = "GROUP", description = "A further group.")
  private List<String> groups = new ArrayList<>();

  @Option(
      names = "--host",
      paramLabel = "NAME:ADDRESS",
      converter = ContainerValues.Host.class,
      description = "A line for the hosts file.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--mount",
      paramLabel = "MOUNT",
      converter = MountSpec.class,
      description = "A mount, e.g. type=volume,source=data,target=/data.")
  private List<MountSpec.Given> mounts = new ArrayList<>();

  @Option(
      names = "--network",
      paramLabel = "NETWORK",
      converter = NetworkReference.class,
      description = "A network, e.g. back or name=back,alias=db.")
  private List<NetworkAttachmentConfig> networks = new ArrayList<>();

  @Option(names = "--sysctl", paramLabel = "NAME=VALUE", description = "A kernel parameter.")
  private List<String> sysctls = new ArrayList<>();

  @Option(
      names = "--ulimit",
      paramLabel = "NAME=SOFT[:HARD]",
      converter = ContainerValues.Limit.class,
      description = "A limit of processes.")
  private List<Ulimit> ulimits = new ArrayList<>();

  @Option(names = "--log-opt", paramLabel = "NAME=VALUE", description = "Option of the log driver.")
  private List<String> logOptions = new ArrayList<>();

  /** Applies the flags to the spec of a new service. */
  void applyTo(TaskSpec.Builder task) {
    var limits = new TreeMap<String, Ulimit>();
    ulimits.forEach(limit -> limits.put(limit.getName(), limit));
    var container = task.getContainerBuilder();
    container
        .addAllGroups(groups)
        .addAllHosts(hosts)
        .putAllSysctls(SpecEdits.labels(sysctls))
        .addAllUlimits(limits.values());
    container
        .getDnsBuilder()
        .addAllNameservers(dns)
        .addAllSearch(dnsSearch)
        .addAllOptions(dnsOptions);
    mounts.forEach(mount -> container.addMounts(mount.checked()));
    var capabilities = CapabilityLists.of(capAdd, capDrop);
    container.addAllCapabilityAdd(capabilities.add()).addAllCapabilityDrop(capabilities.drop());
    for (FileReference.Given secret : secrets) {
      container.addSecretsBuilder().setSecretName(secret.source()).setFile(secret.file());
    }
    for (FileReference.Given config : configs) {
      container.addConfigsBuilder().setConfigName(config.source()).setFile(config.file());
    }
    task.addAllNetworks(networks);
    if (task.hasLogDriver()) {
      task.getLogDriverBuilder().putAllOptions(SpecEdits.labels(logOptions));
    }
  }
}
