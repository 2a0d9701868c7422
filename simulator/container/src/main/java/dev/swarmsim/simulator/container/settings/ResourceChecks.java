package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks of limits and devices, on a host with cgroups v1 (moby, {@code daemon_unix.go}). */
final class ResourceChecks {
  private static final long NANOS_PER_CPU = 1_000_000_000L;
  private static final long MIN_MEMORY_BYTES = 6L << 20;
  private static final long MIN_QUOTA_MICROS = 1_000;
  private static final long MAX_PIDS = 1 << 22;
  private static final int MAX_CPU_NUMBER = 8_192;

  private static final List<String> BLOCK_LIMITS =
      List.of(
          "BlkioWeightDevice",
          "BlkioDeviceReadBps",
          "BlkioDeviceWriteBps",
          "BlkioDeviceReadIOps",
          "BlkioDeviceWriteIOps");

  private ResourceChecks() {}

  /** Checks the limits of a new container, or those that an update changes. */
  static void check(JsonView host, NodePlan machine, boolean update) {
    memory(host, update);
    cpus(host, machine.nanoCpus());
    long weight = host.number("BlkioWeight");
    reject(
        weight > 0 && (weight < 10 || weight > 1000), "Range of blkio weight is from 10 to 1000");
    reject(host.number("ShmSize") < 0, "SHM size can not be less than 0");
    long score = host.number("OomScoreAdj");
    if (score < -1000 || score > 1000) {
      throw Errors.invalid("Invalid value %d, range for oom score adj is [-1000, 1000]", score);
    }
  }

  private static void reject(boolean invalid, String message) {
    if (invalid) {
      throw Errors.invalid("%s", message);
    }
  }

  private static void memory(JsonView host, boolean update) {
    long limit = host.number("Memory");
    long swap = host.number("MemorySwap");
    long reserved = host.number("MemoryReservation");
    long kernel = host.number("KernelMemory");
    reject(limit != 0 && limit < MIN_MEMORY_BYTES, "Minimum memory limit allowed is 6MB");
    reject(
        swap > 0 && swap < limit,
        "Minimum memoryswap limit should be larger than memory limit, see usage");
    reject(
        swap > 0 && limit == 0 && !update,
        "You should always set the Memory limit when using Memoryswap limit, see usage");
    long swappiness = host.number("MemorySwappiness");
    if (swappiness < -1 || swappiness > 100) {
      throw Errors.invalid("Invalid value: %d, valid memory swappiness range is 0-100", swappiness);
    }
    reject(
        reserved > 0 && reserved < MIN_MEMORY_BYTES, "Minimum memory reservation allowed is 6MB");
    reject(
        limit > 0 && limit < reserved,
        "Minimum memory limit can not be less than memory reservation limit, see usage");
    reject(kernel > 0 && kernel < MIN_MEMORY_BYTES, "Minimum kernel memory limit allowed is 6MB");
  }

  private static void cpus(JsonView host, long machineNanoCpus) {
    long limit = host.number("NanoCpus");
    long period = host.number("CpuPeriod");
    long quota = host.number("CpuQuota");
    long count = Math.max(1, machineNanoCpus / NANOS_PER_CPU);
    reject(
        limit > 0 && period > 0,
        "Conflicting options: Nano CPUs and CPU Period cannot both be set");
    reject(
        limit > 0 && quota > 0, "Conflicting options: Nano CPUs and CPU Quota cannot both be set");
    if (limit < 0 || limit > machineNanoCpus) {
      throw Errors.invalid(
          "Range of CPUs is from 0.01 to %d.00, as there are only %1$d CPUs available", count);
    }
    reject(
        period != 0 && (period < 1_000 || period > 1_000_000),
        "CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. 1000000)");
    reject(
        quota > 0 && quota < MIN_QUOTA_MICROS,
        "CPU cfs quota can not be less than 1ms (i.e. 1000)");
    cpuset(host.text("CpusetCpus"), "cpus", "CPUs", count);
    cpuset(host.text("CpusetMems"), "mems", "memory nodes", 1);
  }

  /** Checks a list such as {@code 0-2,4}. */
  private static void cpuset(String list, String kind, String noun, long count) {
    if (list.isEmpty()) {
      return;
    }
    long highest = 0;
    for (String range : list.split(",", -1)) {
      String[] ends = range.split("-", 2);
      String last = ends[ends.length - 1];
      if (!GoValues.isInteger(ends[0])
          || !GoValues.isInRange(last, GoValues.integer(ends[0]), Long.MAX_VALUE)) {
        throw Errors.invalid("Invalid value %s for cpuset %s: invalid format: %1$s", list, kind);
      }
      highest = Math.max(highest, GoValues.integer(last));
      if (highest > MAX_CPU_NUMBER) {
        throw Errors.invalid(
            "Invalid value %s for cpuset %s: value of out range, maximum is %d",
            list, kind, MAX_CPU_NUMBER);
      }
    }
    if (highest >= count) {
      throw Errors.invalid(
          "Requested %s are not available - requested %s, available: %s",
          noun, list, count == 1 ? "0" : "0-" + (count - 1));
    }
  }

  static List<String> warnings(JsonView host) {
    var warnings = new ArrayList<String>();
    if (host.number("KernelMemory") > 0) {
      warnings.add(
          "Specifying a kernel memory limit is deprecated and will be removed in a future"
              + " release.");
    }
    if (host.flag("OomKillDisable") && host.number("Memory") == 0) {
      warnings.add(
          "OOM killer is disabled for the container, but no memory limit is set, this can result in"
              + " the system running out of resources.");
    }
    if (host.number("CpuPercent") > 0) {
      warnings.add("linux does not support CPU percent. Percent discarded.");
    }
    return warnings;
  }

  /** What dockerd checks when it converts the limits for runc. */
  static void limits(JsonView host, HostSetup machine) {
    for (String field : BLOCK_LIMITS) {
      for (JsonView limit : host.objects(field)) {
        if (!exists(machine, limit.text("Path"))) {
          throw Errors.unclassified("stat %s: no such file or directory", limit.text("Path"));
        }
      }
    }
    if (host.number("CpuShares") < 0) {
      throw Errors.unclassified("shares: invalid argument");
    }
  }

  private static boolean exists(HostSetup machine, String path) {
    return path.startsWith("/") && HostPaths.exists(machine, path);
  }

  /** Every device in {@code /dev} exists. A machine has GPUs if it has such generic resources. */
  static void devices(JsonView host, HostSetup machine) {
    if (!host.flag("Privileged")) {
      for (JsonView device : host.objects("Devices")) {
        String path = device.text("PathOnHost");
        if (!path.startsWith("/dev")) {
          throw Errors.unclassified(
              "error gathering device information while adding custom device \"%s\": %s",
              path, exists(machine, path) ? "not a device node" : "no such file or directory");
        }
      }
      for (String rule : host.texts("DeviceCgroupRules")) {
        if (!rule.matches("[acb] ([0-9]+|\\*):([0-9]+|\\*) [rwm]{1,3}")) {
          throw Errors.unclassified("invalid device cgroup rule format: '%s'", rule);
        }
      }
    }
    for (JsonView request : host.objects("DeviceRequests")) {
      if (machine.genericResources().keySet().stream()
          .noneMatch(kind -> kind.matches("(?i).*gpu.*"))) {
        throw Errors.unclassified(
            "could not select device driver \"%s\" with capabilities: [%s]",
            request.text("Driver"),
            String.join(" ", request.texts("Capabilities")).replace(",", ""));
      }
    }
  }

  /** Returns what fails when runc writes the limits to the container's cgroups. */
  static Optional<String> cgroupError(JsonView host, String id) {
    long shares = host.number("CpuShares");
    // The period is 100 ms.
    long quotaMicros = host.number("NanoCpus") / 10_000;
    if (shares == 1) {
      return Optional.of("the minimum allowed cpu-shares is 2");
    } else if (shares > 262_144) {
      return Optional.of("the maximum allowed cpu-shares is 262144");
    } else if (quotaMicros > 0 && quotaMicros < MIN_QUOTA_MICROS) {
      return Optional.of(writeError(quotaMicros, "cpu", id, "cfs_quota_us"));
    } else if (host.number("PidsLimit") > MAX_PIDS) {
      return Optional.of(writeError(host.number("PidsLimit"), "pids", id, "max"));
    }
    return Optional.empty();
  }

  static String writeError(long value, String controller, String id, String file) {
    return "failed to write \"%s\": write /sys/fs/cgroup/%s/docker/%s/%2$s.%s: invalid argument"
        .formatted(Long.toString(value), controller, id, file);
  }
}
