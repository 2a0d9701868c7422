package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** JSON of a container's {@code Config} and {@code HostConfig}, with the daemon's defaults. */
final class ContainerConfigJson {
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

  private ContainerConfigJson() {}

  /** Returns {@code Config}. The container's spec already has the defaults of its image. */
  static Map<String, Object> config(Container container, Image image) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    JsonView given = ContainerSettings.of(container).config();

    Map<String, Object> config = given.copy();
    config.putAll(
        new JsonObject()
            .put(
                "Hostname",
                spec.getHostname().isEmpty() ? Image.shortId(container.id()) : spec.getHostname())
            .put("User", spec.getUser())
            .put("ExposedPorts", ImageDocuments.set(ContainerJson.exposedKeys(container, image)))
            .put("Env", orNull(spec.getEnvList()))
            .put("Cmd", orNull(spec.getArgsList()))
            .put("Healthcheck", ContainerCreateJson.healthCheck(spec))
            .put("Volumes", given.map("Volumes").isEmpty() ? null : given.fields().get("Volumes"))
            .put("WorkingDir", spec.getDir().isEmpty() ? "" : FileTrees.resolve("/", spec.getDir()))
            .put("Labels", ContainerJson.labels(container))
            .put("StopSignal", spec.getStopSignal())
            .build());
    if (spec.getCommandCount() > 0) {
      config.put(
          "Entrypoint", spec.getCommandList().equals(List.of("")) ? null : spec.getCommandList());
    } else if (!given.texts("Entrypoint").isEmpty()) {
      config.remove("Entrypoint");
    }
    return ContainerTypes.CONFIG.read(config);
  }

  /** Returns {@code HostConfig} (moby, {@code adaptContainerSettings}). */
  static Map<String, Object> host(Container container) {
    ContainerSettings settings = ContainerSettings.of(container);
    JsonView given = settings.host();
    Map<String, Object> host = given.copy();
    host.put("LogConfig", Map.of("Type", settings.logDriver(), "Config", settings.logOptions()));
    Map.of(
            "NetworkMode",
            "default",
            "CgroupnsMode",
            "host",
            "IpcMode",
            "private",
            "Runtime",
            "runc")
        .forEach(
            (key, usual) -> host.put(key, given.text(key).isEmpty() ? usual : given.text(key)));
    if (given.number("ShmSize") == 0) {
      host.put("ShmSize", SHARED_MEMORY_BYTES);
    }
    host.put("MemorySwap", ContainerSettings.swapBytes(given));
    host.remove("MemorySwappiness", -1L);
    host.remove("CpuPercent", Math.max(0, given.number("CpuPercent")));
    if (given.number("PidsLimit") <= 0) {
      host.remove("PidsLimit");
    }
    host.putIfAbsent("OomKillDisable", false);
    host.put(
        "Links",
        orNull(
            container.own().map(LegacyLink::of).orElse(List.of()).stream()
                .map(link -> "/" + link.child() + ":" + link.path(container))
                .toList()));
    List<String> security = given.texts("SecurityOpt");
    boolean unconfined =
        given.flag("Privileged")
            || given.text("IpcMode").equals("host")
            || given.text("PidMode").equals("host");
    if (unconfined && security.stream().noneMatch(option -> option.matches("label(=.*)?"))) {
      host.put(
          "SecurityOpt", Stream.concat(security.stream(), Stream.of("label=disable")).toList());
    }
    if (!given.flag("Privileged")) {
      host.putIfAbsent("MaskedPaths", MASKED);
      host.putIfAbsent("ReadonlyPaths", READ_ONLY);
    }
    return ContainerTypes.HOST.read(host);
  }

  private static Object orNull(List<String> words) {
    return words.isEmpty() ? null : words;
  }
}
