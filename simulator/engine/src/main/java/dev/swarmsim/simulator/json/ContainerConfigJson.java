package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** JSON of a container's {@code Config} and {@code HostConfig}. */
final class ContainerConfigJson {
  private static final int SHORT_ID = 12;

  private ContainerConfigJson() {}

  /**
   * Returns {@code Config}. For a standalone container, the client's values override the defaults.
   */
  static Map<String, Object> config(Container container, Map<String, String> labels) {
    Map<String, Object> made = made(container, labels);
    return container.own().map(own -> over(made, own.config())).orElse(made);
  }

  private static Map<String, Object> over(Map<String, Object> made, Map<String, Object> requested) {
    Map<String, Object> all = new LinkedHashMap<>(made);
    requested.forEach(
        (key, value) -> {
          boolean unset = value == null || value.equals("");
          if (!all.containsKey(key) || !unset) {
            all.put(key, value);
          }
        });
    return all;
  }

  private static Map<String, Object> made(Container container, Map<String, String> labels) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    boolean named = !spec.getHostname().isEmpty();
    Map<String, Object> full = ContainerSpecShapes.CONTAINER.write(spec);
    return ContainerDefaults.config(
        new JsonObject()
            .put("Hostname", named ? spec.getHostname() : container.id().substring(0, SHORT_ID))
            .put("User", spec.getUser())
            .put("Tty", spec.getTty())
            .put("OpenStdin", spec.getOpenStdin())
            .put("Env", orNull(spec.getEnvList()))
            .put("Cmd", orNull(spec.getArgsList()))
            .putIfAny("Healthcheck", full.get("Healthcheck"))
            .put("Image", spec.getImage())
            .put("WorkingDir", spec.getDir())
            .put("Entrypoint", orNull(spec.getCommandList()))
            .put("Labels", labels)
            .putIfAny("StopSignal", spec.getStopSignal())
            .build());
  }

  /**
   * Returns {@code HostConfig}. For a standalone container, the client's values override the
   * defaults.
   */
  static Map<String, Object> host(Container container) {
    Map<String, Object> granted = granted(container.task().getSpec());
    if (container.own().isEmpty()) {
      return granted;
    }
    ContainerPlan own = container.own().get();
    Map<String, Object> all = over(granted, own.host());
    all.put("RestartPolicy", policy(own.restart()));
    all.put("AutoRemove", own.autoRemove());
    return all;
  }

  private static Map<String, Object> policy(ContainerPlan.Restart restart) {
    return new JsonObject()
        .put("Name", ContainerCreateJson.name(restart.when()))
        .put("MaximumRetryCount", restart.most())
        .build();
  }

  private static Map<String, Object> granted(TaskSpec task) {
    ContainerSpec spec = task.getContainer();
    Map<String, Object> full = ContainerSpecShapes.CONTAINER.write(spec);
    long pids = task.getLimits().getPids();
    var log =
        new JsonObject()
            .put("Type", task.hasLogDriver() ? task.getLogDriver().getName() : "json-file")
            .put("Config", new TreeMap<>(task.getLogDriver().getOptionsMap()));
    long memory = task.getLimits().getMemoryBytes();
    return ContainerDefaults.host(
        new JsonObject()
            .put("LogConfig", log.build())
            .put("NetworkMode", "default")
            .put("CapAdd", orNull(spec.getCapabilityAddList()))
            .put("CapDrop", orNull(spec.getCapabilityDropList()))
            .put("Dns", orNull(spec.getDns().getNameserversList()))
            .put("DnsOptions", orNull(spec.getDns().getOptionsList()))
            .put("DnsSearch", orNull(spec.getDns().getSearchList()))
            .put("ExtraHosts", orNull(extraHosts(spec)))
            .put("GroupAdd", orNull(spec.getGroupsList()))
            .put("ReadonlyRootfs", spec.getReadOnly())
            .putIfAny("Sysctls", full.get("Sysctls"))
            .put("Isolation", full.get("Isolation"))
            .put("Memory", memory)
            .put("NanoCpus", task.getLimits().getNanoCpus())
            .put("MemorySwap", 2 * memory)
            .put("PidsLimit", pids == 0 ? null : pids)
            .put("Ulimits", full.getOrDefault("Ulimits", List.of()))
            .putIfAny("Mounts", full.get("Mounts"))
            .put("Init", spec.hasInit() ? spec.getInit() : null)
            .build());
  }

  /**
   * Converts hosts from the service format, "address name", to the container format,
   * "name:address".
   */
  private static List<String> extraHosts(ContainerSpec spec) {
    List<String> hosts = new ArrayList<>();
    for (String line : spec.getHostsList()) {
      String[] words = line.strip().split("\\s+", -1);
      for (int i = 1; i < words.length; i++) {
        hosts.add(words[i] + ":" + words[0]);
      }
    }
    return hosts;
  }

  private static Object orNull(List<String> words) {
    return words.isEmpty() ? null : List.copyOf(words);
  }
}
