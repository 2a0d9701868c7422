package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.engine.SignalNames;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates a container before it is created, with Docker's error messages. An error rejects the
 * task.
 */
final class CreateChecks {
  private static final long NANOS_PER_CPU = 1_000_000_000L;
  private static final int MAX_PORT = 65_535;
  private static final long MIN_MEMORY_BYTES = 6L << 20;
  private static final Set<String> CAPABILITIES =
      Set.of(
          "ALL",
          "AUDIT_CONTROL",
          "AUDIT_READ",
          "AUDIT_WRITE",
          "BLOCK_SUSPEND",
          "BPF",
          "CHECKPOINT_RESTORE",
          "CHOWN",
          "DAC_OVERRIDE",
          "DAC_READ_SEARCH",
          "FOWNER",
          "FSETID",
          "IPC_LOCK",
          "IPC_OWNER",
          "KILL",
          "LEASE",
          "LINUX_IMMUTABLE",
          "MAC_ADMIN",
          "MAC_OVERRIDE",
          "MKNOD",
          "NET_ADMIN",
          "NET_BIND_SERVICE",
          "NET_BROADCAST",
          "NET_RAW",
          "PERFMON",
          "SETFCAP",
          "SETGID",
          "SETPCAP",
          "SETUID",
          "SYSLOG",
          "SYS_ADMIN",
          "SYS_BOOT",
          "SYS_CHROOT",
          "SYS_MODULE",
          "SYS_NICE",
          "SYS_PACCT",
          "SYS_PTRACE",
          "SYS_RAWIO",
          "SYS_RESOURCE",
          "SYS_TIME",
          "SYS_TTY_CONFIG",
          "WAKE_ALARM");

  private CreateChecks() {}

  /** Returns the first error in a task's container spec, if any. */
  static Optional<String> validate(Task task, NodePlan machine) {
    ContainerSpec spec = task.getSpec().getContainer();
    return mounts(spec, machine.host())
        .or(() -> mountTargets(spec))
        .or(() -> capability("CapAdd", spec.getCapabilityAddList()))
        .or(() -> capability("CapDrop", spec.getCapabilityDropList()))
        .or(() -> signal(spec.getStopSignal()))
        .or(() -> hostPorts(task.getEndpoint().getPortsList()))
        .or(() -> cpus(task.getSpec().getLimits().getNanoCpus(), machine.nanoCpus()))
        .or(() -> memory(task.getSpec().getLimits().getMemoryBytes()));
  }

  private static Optional<String> mounts(ContainerSpec spec, HostSetup host) {
    for (Mount mount : spec.getMountsList()) {
      if (mount.getType() != Mount.Type.BIND) {
        continue;
      }
      String source = mount.getSource();
      if (!source.startsWith("/")) {
        return Optional.of("invalid bind mount source, must be an absolute path: " + source);
      }
      boolean exists = HostPaths.exists(host, source) || mount.getBind().getCreateMountpoint();
      if (!exists) {
        return Optional.of(
            "invalid mount config for type \"bind\": bind source path does not exist: " + source);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> mountTargets(ContainerSpec spec) {
    var targets = new TreeSet<String>();
    for (Mount mount : spec.getMountsList()) {
      String target = UnixPaths.resolve("/", mount.getTarget());
      if (target.equals("/") && !mount.getTarget().isEmpty()) {
        return Optional.of(
            "invalid mount config for type \"%s\": invalid specification: destination can't be '/'"
                .formatted(mount.getType().name().toLowerCase(Locale.ROOT)));
      }
      if (!targets.add(target)) {
        return Optional.of("Duplicate mount point: " + target);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> capability(String what, List<String> names) {
    for (String name : names) {
      String upper = name.toUpperCase(Locale.ROOT);
      String bare = upper.startsWith("CAP_") ? upper.substring(4) : upper;
      if (!CAPABILITIES.contains(bare)) {
        String shown = upper.startsWith("CAP_") ? upper : "CAP_" + upper;
        return Optional.of("invalid %s: unknown capability: \"%s\"".formatted(what, shown));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> signal(String name) {
    return SignalNames.isValid(name) ? Optional.empty() : Optional.of("Invalid signal: " + name);
  }

  private static Optional<String> hostPorts(List<PortConfig> ports) {
    return ports.stream()
        .filter(port -> port.getPublishMode() == PortConfig.PublishMode.HOST)
        .map(PortConfig::getPublishedPort)
        .filter(port -> Integer.compareUnsigned(port, MAX_PORT) > 0)
        .map(port -> "invalid port specification: \"" + Integer.toUnsignedString(port) + "\"")
        .findFirst();
  }

  private static Optional<String> cpus(long limit, long available) {
    if (limit <= available) {
      return Optional.empty();
    }
    long whole = Math.max(1, available / NANOS_PER_CPU);
    return Optional.of(
        String.format(
            Locale.ROOT,
            "Range of CPUs is from 0.01 to %d.00, as there are only %d CPUs available",
            whole,
            whole));
  }

  private static Optional<String> memory(long limit) {
    return limit > 0 && limit < MIN_MEMORY_BYTES
        ? Optional.of("Minimum memory limit allowed is 6MB")
        : Optional.empty();
  }
}
