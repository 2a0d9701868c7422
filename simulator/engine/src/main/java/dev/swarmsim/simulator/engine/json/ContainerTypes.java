package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.engine.json.GoType.BOOL;
import static dev.swarmsim.simulator.engine.json.GoType.INT;
import static dev.swarmsim.simulator.engine.json.GoType.INT64;
import static dev.swarmsim.simulator.engine.json.GoType.STRING;
import static dev.swarmsim.simulator.engine.json.GoType.STRINGS;
import static dev.swarmsim.simulator.engine.json.GoType.STRING_MAP;
import static dev.swarmsim.simulator.engine.json.GoType.UINT16;
import static dev.swarmsim.simulator.engine.json.GoType.UINT64;
import static dev.swarmsim.simulator.engine.json.GoType.WORDS;

/**
 * The fields of a container's {@code Config}, {@code HostConfig} and endpoints: those of API 1.41,
 * and those of later versions, which are omitted if they are empty.
 *
 * <p>Unlike in Docker, the later fields are stored whichever version a request names.
 */
final class ContainerTypes {
  private static final GoType EMPTY = GoType.struct("struct {}");
  private static final GoType DURATION =
      GoType.integer("time.Duration", Long.MIN_VALUE, Long.MAX_VALUE);
  private static final GoType HEALTH =
      GoType.struct(
          "container.HealthConfig",
          STRINGS.ifAny("Test"),
          DURATION.ifAny("Interval"),
          DURATION.ifAny("Timeout"),
          DURATION.ifAny("StartPeriod"),
          DURATION.ifAny("StartInterval"),
          INT.ifAny("Retries"));
  private static final GoType LOG =
      GoType.struct("container.LogConfig", STRING.as("Type"), STRING_MAP.as("Config"));
  private static final GoType BINDING =
      GoType.struct("nat.PortBinding", STRING.as("HostIp"), STRING.as("HostPort"));
  private static final GoType RESTART =
      GoType.struct("container.RestartPolicy", STRING.as("Name"), INT.as("MaximumRetryCount"));
  private static final GoType WEIGHT =
      GoType.struct("blkiodev.WeightDevice", STRING.as("Path"), UINT16.as("Weight"));
  private static final GoType THROTTLES =
      GoType.struct("blkiodev.ThrottleDevice", STRING.as("Path"), UINT64.as("Rate"))
          .pointer()
          .list();
  private static final GoType DEVICE =
      GoType.struct(
          "container.DeviceMapping",
          STRING.as("PathOnHost"),
          STRING.as("PathInContainer"),
          STRING.as("CgroupPermissions"));
  private static final GoType DEVICE_REQUEST =
      GoType.struct(
          "container.DeviceRequest",
          STRING.as("Driver"),
          INT.as("Count"),
          STRINGS.as("DeviceIDs"),
          STRINGS.list().as("Capabilities"),
          STRING_MAP.as("Options"));
  private static final GoType ULIMIT =
      GoType.struct("units.Ulimit", STRING.as("Name"), INT64.as("Hard"), INT64.as("Soft"));
  private static final GoType BIND =
      GoType.struct(
          "mount.BindOptions",
          GoType.text("mount.Propagation").ifAny("Propagation"),
          BOOL.ifAny("NonRecursive"),
          BOOL.ifAny("CreateMountpoint"),
          BOOL.ifAny("ReadOnlyNonRecursive"),
          BOOL.ifAny("ReadOnlyForceRecursive"));
  private static final GoType DRIVER =
      GoType.struct("mount.Driver", STRING.ifAny("Name"), STRING_MAP.ifAny("Options"));
  private static final GoType VOLUME =
      GoType.struct(
          "mount.VolumeOptions",
          BOOL.ifAny("NoCopy"),
          STRING_MAP.ifAny("Labels"),
          STRING.ifAny("Subpath"),
          DRIVER.pointer().ifAny("DriverConfig"));
  private static final GoType TMPFS =
      GoType.struct(
          "mount.TmpfsOptions",
          INT64.ifAny("SizeBytes"),
          GoType.integer("fs.FileMode", 0, 0xffff_ffffL).ifAny("Mode"),
          STRINGS.list().ifAny("Options"));
  private static final GoType MOUNT =
      GoType.struct(
          "mount.Mount",
          GoType.text("mount.Type").ifAny("Type"),
          STRING.ifAny("Source"),
          STRING.ifAny("Target"),
          BOOL.ifAny("ReadOnly"),
          GoType.text("mount.Consistency").ifAny("Consistency"),
          BIND.pointer().ifAny("BindOptions"),
          VOLUME.pointer().ifAny("VolumeOptions"),
          TMPFS.pointer().ifAny("TmpfsOptions"));
  private static final GoType IPAM =
      GoType.struct(
          "network.EndpointIPAMConfig",
          STRING.ifAny("IPv4Address"),
          STRING.ifAny("IPv6Address"),
          STRINGS.ifAny("LinkLocalIPs"));

  static final GoType ENDPOINT =
      GoType.struct(
          "network.EndpointSettings",
          IPAM.pointer().as("IPAMConfig"),
          STRINGS.as("Links"),
          STRINGS.as("Aliases"),
          STRING.as("NetworkID"),
          STRING.as("EndpointID"),
          STRING.as("Gateway"),
          STRING.as("IPAddress"),
          INT.as("IPPrefixLen"),
          STRING.as("IPv6Gateway"),
          STRING.as("GlobalIPv6Address"),
          INT.as("GlobalIPv6PrefixLen"),
          STRING.as("MacAddress"),
          STRING_MAP.as("DriverOpts"),
          INT.ifAny("GwPriority"));

  /** Named after the struct that embeds it in a create request. */
  static final GoType CONFIG =
      GoType.struct(
          "runconfig.ContainerConfigWrapper",
          STRING.as("Hostname"),
          STRING.as("Domainname"),
          STRING.as("User"),
          BOOL.as("AttachStdin"),
          BOOL.as("AttachStdout"),
          BOOL.as("AttachStderr"),
          EMPTY.map("nat.PortSet").ifAny("ExposedPorts"),
          BOOL.as("Tty"),
          BOOL.as("OpenStdin"),
          BOOL.as("StdinOnce"),
          STRINGS.as("Env"),
          WORDS.as("Cmd"),
          HEALTH.pointer().ifAny("Healthcheck"),
          BOOL.ifAny("ArgsEscaped"),
          STRING.as("Image"),
          EMPTY.map("map[string]struct {}").as("Volumes"),
          STRING.as("WorkingDir"),
          WORDS.as("Entrypoint"),
          BOOL.ifAny("NetworkDisabled"),
          STRING.ifAny("MacAddress"),
          STRINGS.as("OnBuild"),
          STRING_MAP.as("Labels"),
          STRING.ifAny("StopSignal"),
          INT.pointer().ifAny("StopTimeout"),
          WORDS.ifAny("Shell"));

  static final GoType HOST =
      GoType.struct(
          "container.HostConfig",
          STRINGS.as("Binds"),
          STRING.as("ContainerIDFile"),
          LOG.as("LogConfig"),
          GoType.text("container.NetworkMode").as("NetworkMode"),
          BINDING.list().map("nat.PortMap").as("PortBindings"),
          RESTART.as("RestartPolicy"),
          BOOL.as("AutoRemove"),
          STRING.as("VolumeDriver"),
          STRINGS.as("VolumesFrom"),
          STRING_MAP.ifAny("Annotations"),
          WORDS.as("CapAdd"),
          WORDS.as("CapDrop"),
          GoType.text("container.CgroupnsMode").as("CgroupnsMode"),
          STRINGS.as("Dns"),
          STRINGS.as("DnsOptions"),
          STRINGS.as("DnsSearch"),
          STRINGS.as("ExtraHosts"),
          STRINGS.as("GroupAdd"),
          GoType.text("container.IpcMode").as("IpcMode"),
          GoType.text("container.CgroupSpec").as("Cgroup"),
          STRINGS.as("Links"),
          INT.as("OomScoreAdj"),
          GoType.text("container.PidMode").as("PidMode"),
          BOOL.as("Privileged"),
          BOOL.as("PublishAllPorts"),
          BOOL.as("ReadonlyRootfs"),
          STRINGS.as("SecurityOpt"),
          STRING_MAP.ifAny("StorageOpt"),
          STRING_MAP.ifAny("Tmpfs"),
          GoType.text("container.UTSMode").as("UTSMode"),
          GoType.text("container.UsernsMode").as("UsernsMode"),
          INT64.as("ShmSize"),
          STRING_MAP.ifAny("Sysctls"),
          STRING.ifAny("Runtime"),
          GoType.integer("uint", 0, Long.MAX_VALUE).array(2).as("ConsoleSize"),
          GoType.text("container.Isolation").as("Isolation"),
          INT64.as("CpuShares"),
          INT64.as("Memory"),
          INT64.as("NanoCpus"),
          STRING.as("CgroupParent"),
          UINT16.as("BlkioWeight"),
          WEIGHT.pointer().list().as("BlkioWeightDevice"),
          THROTTLES.as("BlkioDeviceReadBps"),
          THROTTLES.as("BlkioDeviceWriteBps"),
          THROTTLES.as("BlkioDeviceReadIOps"),
          THROTTLES.as("BlkioDeviceWriteIOps"),
          INT64.as("CpuPeriod"),
          INT64.as("CpuQuota"),
          INT64.as("CpuRealtimePeriod"),
          INT64.as("CpuRealtimeRuntime"),
          STRING.as("CpusetCpus"),
          STRING.as("CpusetMems"),
          DEVICE.list().as("Devices"),
          STRINGS.as("DeviceCgroupRules"),
          DEVICE_REQUEST.list().as("DeviceRequests"),
          INT64.as("KernelMemory"),
          INT64.as("KernelMemoryTCP"),
          INT64.as("MemoryReservation"),
          INT64.as("MemorySwap"),
          INT64.pointer().as("MemorySwappiness"),
          BOOL.pointer().as("OomKillDisable"),
          INT64.pointer().as("PidsLimit"),
          ULIMIT.pointer().list().as("Ulimits"),
          INT64.as("CpuCount"),
          INT64.as("CpuPercent"),
          UINT64.as("IOMaximumIOps"),
          UINT64.as("IOMaximumBandwidth"),
          MOUNT.list().ifAny("Mounts"),
          STRINGS.as("MaskedPaths"),
          STRINGS.as("ReadonlyPaths"),
          BOOL.pointer().ifAny("Init"));

  private static final GoType NETWORKING =
      GoType.struct(
          "network.NetworkingConfig",
          ENDPOINT.pointer().map("map[string]*network.EndpointSettings").as("EndpointsConfig"));

  /** The parts of a create request other than {@link #CONFIG}. */
  static final GoType REQUEST =
      GoType.struct(
          "runconfig.ContainerConfigWrapper",
          HOST.as("HostConfig"),
          NETWORKING.as("NetworkingConfig"));

  private ContainerTypes() {}
}
