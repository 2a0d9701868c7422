package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.flag.ContainerValues;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The flags of a standalone container for the runtime, the kernel and the log. */
final class HostOptions {
  @Option(names = "--cap-add", paramLabel = "CAP", description = "Adds a capability.")
  private List<String> capAdd = new ArrayList<>();

  @Option(names = "--cap-drop", paramLabel = "CAP", description = "Drops a capability.")
  private List<String> capDrop = new ArrayList<>();

  @Option(names = "--group-add", paramLabel = "GROUP", description = "Additional group.")
  private List<String> groupAdd = new ArrayList<>();

  @Option(names = "--privileged", description = "Grants all capabilities and devices.")
  private boolean privileged;

  @Option(names = "--read-only", description = "Makes the root file system read-only.")
  private boolean readonlyRootfs;

  @Option(names = "--security-opt", paramLabel = "OPTION", description = "Security option.")
  private List<String> securityOpt = new ArrayList<>();

  @Option(names = "--sysctl", paramLabel = "NAME=VALUE", description = "Kernel parameter.")
  private List<String> sysctls = new ArrayList<>();

  @Option(
      names = "--ulimit",
      paramLabel = "NAME=SOFT[:HARD]",
      converter = ContainerValues.Limit.class,
      description = "Limit of processes.")
  private List<Ulimit> ulimits = new ArrayList<>();

  @Option(
      names = "--shm-size",
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Size of /dev/shm.")
  private Long shmSize;

  @Option(
      names = "--memory-swappiness",
      paramLabel = "N",
      converter = Converters.Whole.class,
      description = "Swappiness, 0 to 100.")
  private Long memorySwappiness;

  @Option(names = "--oom-kill-disable", description = "Disables the OOM killer.")
  private boolean oomKillDisable;

  @Option(
      names = "--oom-score-adj",
      paramLabel = "N",
      converter = Converters.Whole.class,
      description = "OOM preference, -1000 to 1000.")
  private Long oomScoreAdj;

  @Option(names = "--ipc", paramLabel = "MODE", description = "IPC namespace.")
  private String ipcMode = "";

  @Option(names = "--pid", paramLabel = "MODE", description = "PID namespace.")
  private String pidMode = "";

  @Option(names = "--uts", paramLabel = "MODE", description = "UTS namespace.")
  private String utsMode = "";

  @Option(names = "--userns", paramLabel = "MODE", description = "User namespace.")
  private String usernsMode = "";

  @Option(
      names = "--cgroupns",
      paramLabel = "MODE",
      description = "Cgroup namespace: host or private.")
  private String cgroupnsMode = "";

  @Option(names = "--cgroup-parent", paramLabel = "PATH", description = "Parent cgroup.")
  private String cgroupParent = "";

  @Option(names = "--isolation", paramLabel = "MODE", description = "Isolation technology.")
  private String isolation = "";

  @Option(names = "--runtime", paramLabel = "NAME", description = "Runtime.")
  private String runtime = "";

  @Option(
      names = "--storage-opt",
      paramLabel = "NAME=VALUE",
      description = "Option of the storage driver.")
  private List<String> storageOpt = new ArrayList<>();

  @Option(
      names = "--annotation",
      paramLabel = "NAME=VALUE",
      description = "Annotation for the runtime.")
  private List<String> annotations = new ArrayList<>();

  @Option(
      names = "--device",
      paramLabel = "HOST[:TARGET[:ACCESS]]",
      description = "Device of the host.")
  private List<String> devices = new ArrayList<>();

  @Option(
      names = "--device-cgroup-rule",
      paramLabel = "RULE",
      description = "Rule that allows devices.")
  private List<String> deviceCgroupRules = new ArrayList<>();

  @Option(names = "--log-driver", paramLabel = "DRIVER", description = "Log driver.")
  private String logDriver = "";

  @Option(names = "--log-opt", paramLabel = "NAME=VALUE", description = "Option of the log driver.")
  private List<String> logOptions = new ArrayList<>();

  /** Adds the flags to a {@code HostConfig}. */
  void addTo(JsonObject host) {
    host.putIfAny("CapAdd", capAdd)
        .putIfAny("CapDrop", capDrop)
        .putIfAny("GroupAdd", groupAdd)
        .put("Privileged", privileged)
        .put("ReadonlyRootfs", readonlyRootfs)
        .putIfAny("SecurityOpt", securityOpt)
        .putIfAny("Sysctls", SpecEdits.labels(sysctls))
        .put("ShmSize", shmSize)
        .put("MemorySwappiness", memorySwappiness)
        .put("OomKillDisable", oomKillDisable)
        .put("OomScoreAdj", oomScoreAdj)
        .put("IpcMode", ipcMode)
        .put("PidMode", pidMode)
        .put("UTSMode", utsMode)
        .put("UsernsMode", usernsMode)
        .put("CgroupnsMode", cgroupnsMode)
        .put("CgroupParent", cgroupParent)
        .put("Isolation", isolation)
        .put("Runtime", runtime)
        .putIfAny("StorageOpt", SpecEdits.labels(storageOpt))
        .putIfAny("Annotations", SpecEdits.labels(annotations))
        .putIfAny("DeviceCgroupRules", deviceCgroupRules)
        .put("Ulimits", ulimits.stream().map(HostOptions::ulimit).toList())
        .put("Devices", devices.stream().map(HostOptions::device).toList())
        .put("LogConfig", Map.of("Type", logDriver, "Config", SpecEdits.labels(logOptions)));
  }

  private static Map<String, Object> ulimit(Ulimit limit) {
    return Map.of("Name", limit.getName(), "Soft", limit.getSoft(), "Hard", limit.getHard());
  }

  private static Map<String, Object> device(String flag) {
    String[] parts = flag.split(":", 3);
    boolean hasAccess = parts.length == 3 || (parts.length == 2 && parts[1].matches("[rwm]{1,3}"));
    return Map.of(
        "PathOnHost", parts[0],
        "PathInContainer", parts[parts.length - (hasAccess ? 2 : 1)],
        "CgroupPermissions", hasAccess ? parts[parts.length - 1] : "rwm");
  }
}
