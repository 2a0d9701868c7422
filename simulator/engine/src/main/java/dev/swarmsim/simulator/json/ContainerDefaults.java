package dev.swarmsim.simulator.json;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Default values of {@code Config} and {@code HostConfig}, in dockerd's key order. Clients that
 * recreate a container read all of them.
 */
final class ContainerDefaults {
  private static final long SHARED_MEMORY_BYTES = 64L << 20;

  private static final List<String> MASKED =
      List.of(
          "/proc/asound",
          "/proc/acpi",
          "/proc/kcore",
          "/proc/keys",
          "/proc/latency_stats",
          "/proc/timer_list",
          "/proc/timer_stats",
          "/proc/sched_debug",
          "/proc/scsi",
          "/sys/firmware");

  private static final List<String> READ_ONLY =
      List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

  private static final Map<String, Object> HOST = host();
  private static final Map<String, Object> CONFIG = config();

  private ContainerDefaults() {}

  private static Map<String, Object> host() {
    var all = new LinkedHashMap<String, Object>();
    put(all, null, "Binds");
    put(all, "", "ContainerIDFile", "LogConfig", "NetworkMode");
    put(all, Map.of(), "PortBindings");
    put(all, new JsonObject().put("Name", "").put("MaximumRetryCount", 0).build(), "RestartPolicy");
    put(all, false, "AutoRemove");
    put(all, "", "VolumeDriver");
    put(all, null, "VolumesFrom", "CapAdd", "CapDrop");
    put(all, "host", "CgroupnsMode");
    put(all, null, "Dns", "DnsOptions", "DnsSearch", "ExtraHosts", "GroupAdd");
    put(all, "private", "IpcMode");
    put(all, "", "Cgroup");
    put(all, null, "Links");
    put(all, 0, "OomScoreAdj");
    put(all, "", "PidMode");
    put(all, false, "Privileged", "PublishAllPorts", "ReadonlyRootfs");
    put(all, null, "SecurityOpt");
    put(all, "", "UTSMode", "UsernsMode");
    put(all, SHARED_MEMORY_BYTES, "ShmSize");
    put(all, "runc", "Runtime");
    put(all, List.of(0, 0), "ConsoleSize");
    put(all, "", "Isolation");
    put(all, 0, "CpuShares", "Memory", "NanoCpus");
    put(all, "", "CgroupParent");
    put(all, 0, "BlkioWeight");
    put(all, null, "BlkioWeightDevice", "BlkioDeviceReadBps", "BlkioDeviceWriteBps");
    put(all, null, "BlkioDeviceReadIOps", "BlkioDeviceWriteIOps");
    put(all, 0, "CpuPeriod", "CpuQuota", "CpuRealtimePeriod", "CpuRealtimeRuntime");
    put(all, "", "CpusetCpus", "CpusetMems");
    put(all, null, "Devices", "DeviceCgroupRules", "DeviceRequests");
    put(all, 0, "KernelMemory", "KernelMemoryTCP", "MemoryReservation", "MemorySwap");
    put(all, null, "MemorySwappiness");
    put(all, false, "OomKillDisable");
    put(all, null, "PidsLimit", "Ulimits");
    put(all, 0, "CpuCount", "CpuPercent", "IOMaximumIOps", "IOMaximumBandwidth");
    put(all, MASKED, "MaskedPaths");
    put(all, READ_ONLY, "ReadonlyPaths");
    return all;
  }

  private static Map<String, Object> config() {
    var all = new LinkedHashMap<String, Object>();
    put(all, "", "Hostname", "Domainname", "User");
    put(all, false, "AttachStdin", "AttachStdout", "AttachStderr", "Tty", "OpenStdin", "StdinOnce");
    put(all, null, "Env", "Cmd");
    put(all, "", "Image");
    put(all, null, "Volumes");
    put(all, "", "WorkingDir");
    put(all, null, "Entrypoint", "OnBuild");
    return all;
  }

  private static void put(Map<String, Object> all, Object value, String... keys) {
    Arrays.stream(keys).forEach(key -> all.put(key, value));
  }

  /** Returns the default {@code HostConfig}, overridden by the given fields. */
  static Map<String, Object> host(Map<String, Object> known) {
    return over(HOST, known);
  }

  /** Returns the default {@code Config}, overridden by the given fields. */
  static Map<String, Object> config(Map<String, Object> known) {
    return over(CONFIG, known);
  }

  private static Map<String, Object> over(Map<String, Object> usual, Map<String, Object> known) {
    var all = new LinkedHashMap<>(usual);
    all.putAll(known);
    return all;
  }
}
