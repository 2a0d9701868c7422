package dev.swarmsim.server.swarm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The flags of {@code service create} and {@code service update}, by field of a service's spec. */
final class ServiceFlags {
  private static final String CONTAINER = "TaskTemplate.ContainerSpec";
  private static final String IMAGE = CONTAINER + ".Image";
  private static final String PLATFORMS = "TaskTemplate.Placement.Platforms";
  private static final String PINNING = "the digest and platforms to which docker pins an image";
  private static final Tree DEFAULTS = complete(Tree.EMPTY.with(CONTAINER, Tree.EMPTY));
  private static final Map<String, String> MODES =
      Map.of("Global", "global", "GlobalJob", "global-job", "ReplicatedJob", "replicated-job");

  private ServiceFlags() {}

  static ClientCommand create(EngineWrite write) {
    Tree requested = complete(write.body()).put("Name", write.name());
    Tree spec = unpinned(requested);
    if (!spec.equals(requested)) {
      write.omit(PINNING);
    }
    // Each update sorts the mounts. If that changed their order, it would replace the tasks.
    var mounts = new ArrayList<>(spec.trees(CONTAINER + ".Mounts"));
    mounts.sort(Comparator.comparing(mount -> mount.text("Source") + "\0" + mount.text("Target")));
    FlagWriter flags = FlagWriter.creating(DEFAULTS, spec.with(CONTAINER + ".Mounts", mounts));
    flags.text("Name", "name");
    String mode = spec.tree("Mode").keys().getFirst();
    if (MODES.containsKey(mode)) {
      flags.add("mode", MODES.get(mode));
      flags.skip("Mode.Replicated");
      flags.number("Mode.ReplicatedJob.TotalCompletions", "replicas");
    }
    var arguments = new ArrayList<>(List.of(flags.take(IMAGE)));
    arguments.addAll(flags.takeAll(CONTAINER + ".Args"));
    service(flags, write);
    return write.command("service create --detach", flags, arguments);
  }

  static ClientCommand update(EngineWrite write) {
    if (write.parameter("rollback").equals("previous")) {
      return write.command(
          "service rollback --detach", FlagWriter.creating(Tree.EMPTY, Tree.EMPTY));
    }
    Tree stored = complete(write.storedSpec());
    Tree spec = complete(write.body());
    FlagWriter flags = FlagWriter.updating(unpinned(stored), unpinned(spec));
    boolean changesImage = !stored.text(IMAGE).equals(spec.text(IMAGE));
    boolean changesOnlyDigest = changesImage && !flags.changes(IMAGE);
    if ((changesImage || !stored.trees(PLATFORMS).equals(spec.trees(PLATFORMS)))
        && !unpinned(spec).equals(spec)) {
      write.omit(PINNING);
    }
    service(flags, write);
    List<String> words = flags.words();
    if (changesOnlyDigest && !words.contains("--force")) {
      words.add("--force");
    }
    if (words.size() == 2 && words.getFirst().equals("--replicas")) {
      String scale = write.name() + "=" + words.getLast();
      words.clear();
      return write.command("service scale --detach", flags, List.of(scale));
    }
    return write.command("service update --detach", flags);
  }

  /** Removes what the real docker adds from the registry. The built-in one pins no image. */
  private static Tree unpinned(Tree spec) {
    String tagged = spec.text(IMAGE).replaceFirst("(:[\\w.-]+)@sha256:\\w+$", "$1");
    return tagged.equals(spec.text(IMAGE)) ? spec : spec.with(IMAGE, tagged).without(PLATFORMS);
  }

  /** Returns a spec with all defaults. Fields that the Engine does not know stay. */
  private static Tree complete(Tree given) {
    ServiceSpec parsed =
        ServiceJson.withDefaults(ServiceJson.readSpec(Json.parse(given.toString())));
    Tree known = EngineWrite.tree(ServiceJson.spec(parsed));
    Tree spec =
        MergePatch.plain(given.without("Mode"), known)
            .with("EndpointSpec.Mode", known.text("EndpointSpec.Mode", "vip"));
    if (spec.trees("TaskTemplate.Networks").isEmpty()) {
      return spec.with("TaskTemplate.Networks", spec.get("Networks")).without("Networks");
    }
    return spec;
  }

  private static void service(FlagWriter service, EngineWrite write) {
    service.number("Mode.Replicated.Replicas", "replicas");
    service.number("Mode.ReplicatedJob.MaxConcurrent", "max-concurrent");
    service.objects("EndpointSpec.Ports", "publish", FlagValues::port);
    service.text("EndpointSpec.Mode", "endpoint-mode");
    task(service.part("TaskTemplate"), write);
    Tree mode = service.requested().tree("Mode");
    if (!mode.has("ReplicatedJob") && !mode.has("GlobalJob")) {
      rollout(service.part("UpdateConfig"), "update");
      rollout(service.part("RollbackConfig"), "rollback");
    }
    service.pairs("Labels", "label");
  }

  private static void rollout(FlagWriter config, String kind) {
    config.number("Parallelism", kind + "-parallelism");
    config.duration("Delay", kind + "-delay");
    config.text("FailureAction", kind + "-failure-action");
    config.duration("Monitor", kind + "-monitor");
    config.text("MaxFailureRatio", kind + "-max-failure-ratio");
    config.text("Order", kind + "-order");
  }

  private static void task(FlagWriter task, EngineWrite write) {
    boolean replacesTasks = task.changes("ContainerSpec");
    int wordCount = task.words().size();
    container(task.part("ContainerSpec"));
    // A change without a flag, such as the order of a list, replaces the tasks too.
    boolean needsForce = replacesTasks && task.words().size() == wordCount;
    if (task.updates() && (needsForce || task.changes("ForceUpdate"))) {
      task.words().add("--force");
      task.skip("ForceUpdate");
    }
    task.objects(
        "Networks",
        "network",
        one -> FlagValues.network(one, write.nameOf("network", one.take("Target"))));
    task.number("Resources.Limits.NanoCPUs", "limit-cpu", FlagValues::cpus);
    task.number("Resources.Limits.MemoryBytes", "limit-memory", FlagValues::bytes);
    task.number("Resources.Limits.Pids", "limit-pids");
    task.number("Resources.Reservations.NanoCPUs", "reserve-cpu", FlagValues::cpus);
    task.number("Resources.Reservations.MemoryBytes", "reserve-memory", FlagValues::bytes);
    task.objects(
        "Resources.Reservations.GenericResources", "generic-resource", FlagValues::resource);
    task.text("RestartPolicy.Condition", "restart-condition");
    task.duration("RestartPolicy.Delay", "restart-delay");
    task.number("RestartPolicy.MaxAttempts", "restart-max-attempts");
    task.duration("RestartPolicy.Window", "restart-window");
    task.list("Placement.Constraints", "constraint");
    task.objects("Placement.Preferences", "placement-pref", FlagValues::preference);
    task.number("Placement.MaxReplicas", "replicas-max-per-node");
    if (!task.requested().text("LogDriver.Name").isEmpty()) {
      FlagWriter log = task.wholePart("LogDriver");
      log.text("Name", "log-driver");
      log.pairs("Options", "log-opt");
    }
  }

  private static void container(FlagWriter container) {
    container.text("Image", "image");
    container.commandLine("Command", "entrypoint");
    container.commandLine("Args", "args");
    container.pairs("Env", "env");
    container.text("Hostname", "hostname");
    container.text("Dir", "workdir");
    container.text("User", "user");
    container.list("Groups", "group");
    container.toggle("Init", "init");
    container.toggle("TTY", "tty");
    container.toggle("ReadOnly", "read-only");
    container.text("StopSignal", "stop-signal");
    container.duration("StopGracePeriod", "stop-grace-period");
    container.objects("Mounts", "mount", FlagValues::mount);
    container.objects("Secrets", "secret", one -> FlagValues.file(one, "Secret"));
    container.objects("Configs", "config", one -> FlagValues.file(one, "Config"));
    container.list("Hosts", "host", FlagValues::host);
    container.list("DNSConfig.Nameservers", "dns");
    container.list("DNSConfig.Search", "dns-search");
    container.list("DNSConfig.Options", "dns-option");
    container.pairs("Sysctls", "sysctl");
    container.objects("Ulimits", "ulimit", FlagValues::ulimit);
    container.number("OomScoreAdj", "oom-score-adj");
    container.pairs("Labels", "container-label");
    ContainerFlags.health(container.part("Healthcheck"));
    if (container.changes("CapabilityAdd") || container.changes("CapabilityDrop")) {
      if (container.updates()) {
        container.add("cap-add", "RESET");
        container.add("cap-drop", "RESET");
      }
      container.takeAll("CapabilityAdd").forEach(name -> container.add("cap-add", name));
      container.takeAll("CapabilityDrop").forEach(name -> container.add("cap-drop", name));
    }
  }
}
