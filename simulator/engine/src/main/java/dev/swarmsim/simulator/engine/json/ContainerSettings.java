package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Privileges;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code Config} and {@code HostConfig} that dockerd creates a container from: those of a
 * client, or those that the agent derives from a task (moby, {@code
 * daemon/cluster/executor/container/container.go}). The image's and the daemon's defaults are not
 * included.
 */
public record ContainerSettings(JsonView config, JsonView host) {
  public static ContainerSettings of(ContainerPlan plan) {
    return new ContainerSettings(new JsonView(plan.config()), new JsonView(plan.host()));
  }

  public static ContainerSettings of(Container container) {
    return container.isOwn() ? of(container.own().orElseThrow()) : of(container.task());
  }

  /** Converts a task. Most tasks set little, so empty fields are left out. */
  public static ContainerSettings of(Task task) {
    ContainerSpec spec = task.getSpec().getContainer();
    Resources limits = task.getSpec().getLimits();
    var exposed = new TreeMap<String, Object>();
    var bindings = new TreeMap<String, Object>();
    for (PortConfig port : task.getEndpoint().getSpec().getPortsList()) {
      if (port.getPublishMode() == PortConfig.PublishMode.HOST) {
        int number = port.getPublishedPort();
        String published = number == 0 ? "" : Integer.toUnsignedString(number);
        exposed.put(PortBindingParser.key(port), Map.of());
        bindings.put(PortBindingParser.key(port), List.of(Map.of("HostPort", published)));
      }
    }
    var config =
        new JsonObject()
            .putIfAny("Hostname", spec.getHostname())
            .putIfAny("User", spec.getUser())
            .putIfAny("ExposedPorts", exposed)
            .putIfAny("Tty", spec.getTty())
            .putIfAny("OpenStdin", spec.getOpenStdin())
            .putIfAny("Env", spec.getEnvList())
            .putIfAny("Image", spec.getImage())
            .putIfAny("WorkingDir", spec.getDir())
            .putIfAny("StopSignal", spec.getStopSignal());
    var host =
        new JsonObject()
            .putIfAny("LogConfig", logConfig(task))
            .putIfAny("NetworkMode", networkMode(task))
            .put("PortBindings", bindings)
            .putIfAny("CapAdd", spec.getCapabilityAddList())
            .putIfAny("CapDrop", spec.getCapabilityDropList())
            .putIfAny("Dns", spec.getDns().getNameserversList())
            .putIfAny("DnsOptions", spec.getDns().getOptionsList())
            .putIfAny("DnsSearch", spec.getDns().getSearchList())
            .putIfAny("ExtraHosts", extraHosts(spec))
            .putIfAny("GroupAdd", spec.getGroupsList())
            .putIfAny("OomScoreAdj", spec.getOomScoreAdj())
            .putIfAny("ReadonlyRootfs", spec.getReadOnly())
            .putIfAny("SecurityOpt", securityOptions(spec.getPrivileges()))
            .putIfAny("Sysctls", spec.getSysctlsMap())
            .put("Isolation", spec.getIsolation().isEmpty() ? "default" : spec.getIsolation())
            .putIfAny("Memory", Math.max(0, limits.getMemoryBytes()))
            .putIfAny("NanoCpus", Math.max(0, limits.getNanoCpus()))
            .putIfAny("PidsLimit", Math.max(0, limits.getPids()))
            .put("Ulimits", ulimits(spec))
            .putIfAny("Mounts", mounts(spec));
    if (spec.hasInit()) {
      host.put("Init", spec.getInit());
    }
    return new ContainerSettings(new JsonView(config.build()), new JsonView(host.build()));
  }

  /** Returns the name of the log driver. */
  public String logDriver() {
    String name = host.object("LogConfig").text("Type");
    return name.isEmpty() ? "json-file" : name;
  }

  public SortedMap<String, String> logOptions() {
    return host.object("LogConfig").map("Config");
  }

  /** Returns whether a log can be read: drivers that send it elsewhere keep a copy by default. */
  public boolean keepsLog() {
    return switch (logDriver()) {
      case "none" -> false;
      case "json-file", "local", "journald" -> true;
      default -> !logOptions().getOrDefault("cache-disabled", "").matches("1|[tT]|TRUE|[tT]rue");
    };
  }

  /** Returns the limit of memory and swap together, by default twice that of memory. */
  public static long swapBytes(JsonView host) {
    return host.number("MemorySwap") == 0 ? 2 * host.number("Memory") : host.number("MemorySwap");
  }

  /** Returns the MAC address that was requested for a network; empty for none. */
  public static String macAddress(ContainerPlan plan, Network network) {
    String name = network.getSpec().getAnnotations().getName();
    String own = JsonView.of(plan.networks().get(name)).text("MacAddress");
    String main = ContainerCreateJson.networkName(of(plan).host().text("NetworkMode"));
    return own.isEmpty() && main.equals(name) ? of(plan).config().text("MacAddress") : own;
  }

  /** Returns the container named by a setting such as {@code NetworkMode: container:db}. */
  public Optional<String> sharedWith(String mode) {
    String value = host.text(mode);
    return value.startsWith("container:")
        ? Optional.of(value.substring(value.indexOf(':') + 1))
        : Optional.empty();
  }

  private static Map<String, Object> logConfig(Task task) {
    Driver driver = task.hasLogDriver() ? task.getLogDriver() : task.getSpec().getLogDriver();
    return new JsonObject()
        .putIfAny("Type", driver.getName())
        .putIfAny("Config", driver.getOptionsMap())
        .build();
  }

  private static String networkMode(Task task) {
    if (task.getNetworksCount() == 0) {
      return "";
    }
    Annotations first = task.getNetworks(0).getNetwork().getSpec().getAnnotations();
    return first.getLabelsOrDefault("com.docker.swarm.predefined", "").equals("true")
        ? first.getName()
        : "";
  }

  /** Converts "address name alias" to "name:address". Docker drops the aliases. */
  private static List<String> extraHosts(ContainerSpec spec) {
    List<String> hosts = new ArrayList<>();
    for (String line : spec.getHostsList()) {
      String[] words = line.strip().split("\\s+", -1);
      if (words.length > 1) {
        hosts.add(words[1] + ":" + words[0]);
      }
    }
    return hosts;
  }

  private static List<String> securityOptions(Privileges privileges) {
    List<String> options = new ArrayList<>();
    addOption(options, "credentialspec=file://", privileges.getCredentialSpec().getFile());
    addOption(options, "credentialspec=registry://", privileges.getCredentialSpec().getRegistry());
    addOption(options, "credentialspec=config://", privileges.getCredentialSpec().getConfigId());
    Privileges.SelinuxContext selinux = privileges.getSelinuxContext();
    addOption(options, "label=", selinux.getDisable() ? "disable" : "");
    addOption(options, "label=user:", selinux.getUser());
    addOption(options, "label=role:", selinux.getRole());
    addOption(options, "label=level:", selinux.getLevel());
    addOption(options, "label=type:", selinux.getType());
    addOption(
        options, "seccomp=", privileges.getSeccompMode().equals("unconfined") ? "unconfined" : "");
    addOption(
        options, "apparmor=", privileges.getApparmorMode().equals("disabled") ? "unconfined" : "");
    addOption(options, "no-new-privileges=", privileges.getNoNewPrivileges() ? "true" : "");
    return options;
  }

  private static void addOption(List<String> options, String prefix, String value) {
    if (!value.isEmpty()) {
      options.add(prefix + value);
    }
  }

  private static List<Object> ulimits(ContainerSpec spec) {
    List<Object> limits = new ArrayList<>();
    for (Ulimit limit : spec.getUlimitsList()) {
      limits.add(Map.of("Name", limit.getName(), "Hard", limit.getHard(), "Soft", limit.getSoft()));
    }
    return limits;
  }

  private static List<Object> mounts(ContainerSpec spec) {
    List<Object> mounts = new ArrayList<>();
    for (Mount mount : spec.getMountsList()) {
      mounts.add(MountJson.of(mount.toBuilder().clearConsistency().build()));
    }
    return mounts;
  }
}
