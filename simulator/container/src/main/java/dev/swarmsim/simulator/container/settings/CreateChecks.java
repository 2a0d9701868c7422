package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.IpLiterals;
import dev.swarmsim.simulator.engine.SignalNames;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What dockerd checks before it creates a container, in its order (moby, {@code runconfig} and
 * {@code daemon/create.go}). Every check throws an {@link EngineException}, which rejects a task.
 */
public final class CreateChecks {
  private static final long MIN_HEALTH_NANOS = 1_000_000;
  private static final String OLD_RUNTIME = "io.containerd.runtime.v1.linux";
  private static final Set<String> RUNTIMES =
      Set.of("", "runc", "io.containerd.runc.v2", OLD_RUNTIME);
  private static final Pattern CAPABILITY =
      Pattern.compile(
          "CAP_("
              + "AUDIT_CONTROL|AUDIT_READ|AUDIT_WRITE|BLOCK_SUSPEND|BPF|CHECKPOINT_RESTORE"
              + "|CHOWN|DAC_OVERRIDE|DAC_READ_SEARCH|FOWNER|FSETID|IPC_LOCK|IPC_OWNER|KILL"
              + "|LEASE|LINUX_IMMUTABLE|MAC_ADMIN|MAC_OVERRIDE|MKNOD|NET_ADMIN|NET_BIND_SERVICE"
              + "|NET_BROADCAST|NET_RAW|PERFMON|SETFCAP|SETGID|SETPCAP|SETUID|SYSLOG"
              + "|SYS_ADMIN|SYS_BOOT|SYS_CHROOT|SYS_MODULE|SYS_NICE|SYS_PACCT|SYS_PTRACE"
              + "|SYS_RAWIO|SYS_RESOURCE|SYS_TIME|SYS_TTY_CONFIG|WAKE_ALARM"
              + ")");

  private final ContainerSettings settings;
  private final JsonView config;
  private final JsonView host;
  private final ContainerSpec spec;
  private final NodePlan machine;
  private final boolean standalone;
  private final Map<String, Object> endpoints;

  private CreateChecks(Task task, Optional<ContainerPlan> plan, NodePlan machine) {
    this.settings =
        plan.isPresent() ? ContainerSettings.of(plan.get()) : ContainerSettings.of(task);
    this.config = settings.config();
    this.host = settings.host();
    this.spec = task.getSpec().getContainer();
    this.machine = machine;
    this.standalone = plan.isPresent();
    this.endpoints = standalone ? plan.get().networks() : Map.of();
  }

  public static CreateChecks of(Task task, NodePlan machine) {
    return new CreateChecks(task, Optional.empty(), machine);
  }

  public static CreateChecks of(ContainerPlan plan, NodePlan machine) {
    return new CreateChecks(plan.task(), Optional.of(plan), machine);
  }

  /** Runs the agent's checks, which see a task before its templates are expanded. */
  public static void beforeTemplates(Task task) {
    MountChecks.ofTask(task.getSpec().getContainer());
  }

  /**
   * Runs the checks that precede the lookup of the image.
   *
   * @param files what containers and the shell have written on the machine
   */
  public void beforeImage(HostFiles files) {
    if (standalone) {
      networkMode();
      platform();
    }
    process();
    healthCheck(spec.getHealthCheck());
    if (host.flag("AutoRemove") && !host.object("RestartPolicy").text("Name").matches("|no")) {
      throw Errors.invalid("can't create 'AutoRemove' container with restart policy");
    }
    MountChecks.mounts(
        host,
        path ->
            HostPaths.exists(machine.host(), path)
                || files.store().has(UnixPaths.resolve("/", path)),
        standalone);
    extraHosts();
    portBindings();
    restartPolicy(host.object("RestartPolicy"));
    capabilities("CapAdd");
    capabilities("CapDrop");
    if (!hasDefaultIsolation()) {
      throw Errors.invalid("invalid isolation '%s' on linux", host.text("Isolation"));
    }
    ResourceChecks.check(host, machine, false);
    if (!RUNTIMES.contains(host.text("Runtime"))) {
      throw Errors.invalid("Unknown runtime specified %s", host.text("Runtime"));
    }
    MountChecks.tmpfsTargets(host);
    String cgroups = host.text("CgroupnsMode");
    if (!cgroups.isEmpty() && !cgroups.equals("host") && !cgroups.equals("private")) {
      throw Errors.invalid("invalid cgroup namespace mode: %s", cgroups);
    }
    endpoints.forEach(CreateChecks::endpoint);
  }

  /** Runs the checks that follow the lookup of the image. */
  public void withImage(Image image) {
    ImageChecks.hasCommand(spec, image);
    if (host.has("LogConfig")) {
      LogDrivers.onCreate(settings, machine.host());
    }
    for (String option : host.texts("SecurityOpt")) {
      securityOption(option);
    }
    if (!host.map("StorageOpt").isEmpty()) {
      String option = host.map("StorageOpt").firstKey();
      throw option.equalsIgnoreCase("size")
          ? Errors.unclassified(
              "--storage-opt is supported only for overlay over xfs with 'pquota' mount option")
          : Errors.unclassified("Unknown option %s", option.toLowerCase(Locale.ROOT));
    }
    MountChecks.mountPoints(host);
    ImageChecks.directories(spec, image);
  }

  /** Returns dockerd's warnings about settings that it accepts. */
  public static List<String> warnings(ContainerSettings settings) {
    JsonView host = settings.host();
    var warnings = new ArrayList<>(ResourceChecks.warnings(host));
    if (host.text("NetworkMode").equals("host") && !host.map("PortBindings").isEmpty()) {
      warnings.add("Published ports are discarded when using host network mode");
    }
    if (host.text("Runtime").equals(OLD_RUNTIME)) {
      warnings.add(
          "Configured runtime \"%s\" is deprecated and will be removed in the next release."
              .formatted(OLD_RUNTIME));
    }
    return warnings;
  }

  private static void endpoint(String network, Object settings) {
    if (settings == null) {
      throw Errors.invalid("no EndpointSettings for %s", network);
    }
    String ipv4 = JsonView.of(settings).object("IPAMConfig").text("IPv4Address");
    String ipv6 = JsonView.of(settings).object("IPAMConfig").text("IPv6Address");
    if (!ipv4.isEmpty() && !IpLiterals.isIpv4(ipv4)) {
      throw Errors.invalid("invalid IPv4 address: %s", ipv4);
    } else if (!ipv6.isEmpty() && !IpLiterals.isIpv6(ipv6)) {
      throw Errors.invalid("invalid IPv6 address: %s", ipv6);
    }
  }

  private void networkMode() {
    String mode = host.text("NetworkMode");
    if (mode.matches("container(:(:.*)?)?")) {
      throw Errors.invalid("Invalid network mode: invalid container format container:<name|id>");
    }
    boolean shared = mode.startsWith("container:");
    boolean hasLinks = !host.texts("Links").isEmpty();
    boolean hasName = !config.text("Hostname").isEmpty();
    String undefined = " can't be used with links. This would result in undefined behavior";
    conflict(shared && hasName, "hostname and the network mode");
    conflict(shared && hasLinks, "container type network" + undefined);
    conflict(shared && !host.texts("Dns").isEmpty(), "dns and the network mode");
    conflict(
        shared && !host.texts("ExtraHosts").isEmpty(),
        "custom host-to-IP mapping and the network mode");
    conflict(
        (shared || mode.equals("host")) && !config.text("MacAddress").isEmpty(),
        "mac-address and the network mode");
    conflict(
        shared && (!host.map("PortBindings").isEmpty() || host.flag("PublishAllPorts")),
        "port publishing and the container type network mode");
    conflict(
        shared && !config.map("ExposedPorts").isEmpty(),
        "port exposing and the container type network mode");
    conflict(host.text("UTSMode").equals("host") && hasName, "hostname and the UTS mode");
    conflict(mode.equals("host") && hasLinks, "host type networking" + undefined);
  }

  private static void conflict(boolean exists, String between) {
    if (exists) {
      throw Errors.invalid("conflicting options: %s", between);
    }
  }

  private boolean hasDefaultIsolation() {
    return host.text("Isolation").isEmpty() || host.text("Isolation").equalsIgnoreCase("default");
  }

  /** Rejects the settings of Windows. */
  private void platform() {
    if (!hasDefaultIsolation()) {
      throw Errors.unclassified(
          "Invalid isolation: \"%s\" - linux only supports 'default'", host.text("Isolation"));
    }
    if (host.number("IOMaximumBandwidth") != 0 || host.number("IOMaximumIOps") != 0) {
      throw Errors.unclassified(
          "Invalid QoS settings: linux does not support configuration of maximum %s",
          host.number("IOMaximumBandwidth") != 0 ? "bandwidth" : "IOPs");
    }
    if (host.number("CpuRealtimePeriod") != 0 || host.number("CpuRealtimeRuntime") != 0) {
      throw Errors.unclassified("Your kernel does not support CPU real-time scheduler");
    }
  }

  private void process() {
    if (!spec.getDir().isEmpty() && !spec.getDir().startsWith("/")) {
      throw Errors.invalid(
          "the working directory '%s' is invalid, it needs to be an absolute path", spec.getDir());
    }
    if (!SignalNames.isValid(spec.getStopSignal())) {
      throw ContainerErrors.badSignal(spec.getStopSignal());
    }
    for (String variable : spec.getEnvList()) {
      if (variable.isEmpty() || variable.startsWith("=")) {
        throw Errors.invalid("invalid environment variable: %s", variable);
      }
    }
  }

  private static void healthCheck(HealthCheck check) {
    healthDuration("Interval", check.getInterval());
    healthDuration("Timeout", check.getTimeout());
    if (check.getRetries() < 0) {
      throw Errors.invalid("Retries in Healthcheck cannot be negative");
    }
    healthDuration("StartPeriod", check.getStartPeriod());
    healthDuration("StartInterval", check.getStartInterval());
  }

  private static void healthDuration(String field, long nanos) {
    if (nanos != 0 && nanos < MIN_HEALTH_NANOS) {
      throw Errors.invalid("%s in Healthcheck cannot be less than 1ms", field);
    }
  }

  private void extraHosts() {
    for (String entry : host.texts("ExtraHosts")) {
      String[] parts = entry.split(":", 2);
      if (parts.length != 2 || parts[0].isEmpty()) {
        throw Errors.invalid("bad format for add-host: \"%s\"", entry);
      }
      if (!parts[1].equals("host-gateway") && !IpLiterals.isIp(parts[1].strip())) {
        throw Errors.invalid("invalid IP address in add-host: \"%s\"", parts[1]);
      }
    }
  }

  private void portBindings() {
    for (String key : host.map("PortBindings").keySet()) {
      String number = key.split("/", 2)[0];
      if (!number.isEmpty() && !isPort(number)) {
        throw Errors.invalid("invalid port specification: \"%s\"", number);
      }
      for (JsonView binding : host.object("PortBindings").objects(key)) {
        String range = binding.text("HostPort").split("/", 2)[0];
        String[] ends = range.split("-", -1);
        String last = ends[Math.min(1, ends.length - 1)];
        boolean valid =
            isPort(ends[0]) && isPort(last) && GoValues.integer(ends[0]) <= GoValues.integer(last);
        if (!range.isEmpty() && !valid) {
          throw Errors.invalid("invalid port specification: \"%s\"", binding.text("HostPort"));
        }
      }
    }
  }

  private static boolean isPort(String text) {
    return text.matches("[0-9]+") && GoValues.isInRange(text, 0, 65_535);
  }

  static void restartPolicy(JsonView policy) {
    String name = policy.text("Name");
    long retries = policy.number("MaximumRetryCount");
    switch (name) {
      case "" -> {}
      case "always", "unless-stopped", "no" -> {
        if (retries != 0) {
          throw Errors.invalid("maximum retry count cannot be used with restart policy '%s'", name);
        }
      }
      case "on-failure" -> {
        if (retries < 0) {
          throw Errors.invalid("maximum retry count cannot be negative");
        }
      }
      default -> throw Errors.invalid("invalid restart policy '%s'", name);
    }
  }

  private void capabilities(String field) {
    for (String given : host.texts(field)) {
      String upper = given.toUpperCase(Locale.ROOT);
      String name = upper.startsWith("CAP_") ? upper : "CAP_" + upper;
      if (!upper.equals("ALL") && !CAPABILITY.matcher(name).matches()) {
        throw Errors.invalid("invalid %s: unknown capability: \"%s\"", field, name);
      }
    }
  }

  private static void securityOption(String option) {
    if (option.equals("no-new-privileges") || option.equals("disable")) {
      return;
    }
    String[] parts = option.split(option.contains("=") ? "=" : ":", 2);
    if (parts.length != 2) {
      throw Errors.unclassified("invalid --security-opt 1: \"%s\"", option);
    }
    boolean known =
        parts[0].matches("label|apparmor|seccomp")
            || (parts[0].equals("no-new-privileges") && GoValues.isBool(parts[1]));
    if (!known) {
      throw Errors.unclassified("invalid --security-opt 2: \"%s\"", option);
    }
  }
}
