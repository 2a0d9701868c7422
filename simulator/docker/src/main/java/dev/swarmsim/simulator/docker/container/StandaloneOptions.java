package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.EnvironmentOptions;
import dev.swarmsim.simulator.docker.flag.HealthOptions;
import dev.swarmsim.simulator.docker.flag.MountSpec;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.engine.json.MountJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags of a standalone container, and the create request built from them. */
final class StandaloneOptions {
  @Option(names = "--name", paramLabel = "NAME", description = "Its name (default a chosen one).")
  private String name = "";

  @Option(names = "--rm", description = "Removes it once it has ended.")
  private boolean remove;

  @Mixin private EnvironmentOptions environment;

  @Option(
      names = {"-l", "--label"},
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = {"-v", "--volume"},
      paramLabel = "SOURCE:TARGET",
      description = "Volume or directory that is mounted.")
  private List<String> volumes = new ArrayList<>();

  @Option(
      names = "--mount",
      paramLabel = "MOUNT",
      converter = MountSpec.class,
      description = "A mount, e.g. type=volume,source=data,target=/data.")
  private List<MountSpec.Given> mounts = new ArrayList<>();

  @Option(
      names = "--restart",
      paramLabel = "POLICY",
      description = "no, on-failure[:N], always or unless-stopped.")
  private String restart = "no";

  @Option(
      names = {"-h", "--hostname"},
      paramLabel = "NAME",
      description = "Its host name.")
  private String hostname = "";

  @Option(
      names = {"-w", "--workdir"},
      paramLabel = "DIRECTORY",
      description = "Working directory.")
  private String directory = "";

  @Option(
      names = {"-u", "--user"},
      paramLabel = "USER",
      description = "User it runs as.")
  private String user = "";

  @Option(names = "--entrypoint", paramLabel = "WORD", description = "The first word it runs.")
  private String entrypoint;

  @Option(names = "--init", description = "An init process passes signals on.")
  private boolean init;

  @Option(
      names = "--stop-timeout",
      paramLabel = "SECONDS",
      description = "Seconds until it is killed when it is stopped.")
  private Integer stopTimeout;

  @Option(
      names = {"-t", "--tty"},
      description = "Gives it a terminal.")
  private boolean tty;

  @Option(
      names = {"-i", "--interactive"},
      description = "Forwards standard input.")
  private boolean interactive;

  @Option(names = "--tmpfs", paramLabel = "PATH[:OPTIONS]", description = "Mounts a tmpfs.")
  private List<String> tmpfs = new ArrayList<>();

  @Option(
      names = "--volumes-from",
      paramLabel = "CONTAINER[:MODE]",
      description = "Mounts the volumes of a container.")
  private List<String> volumesFrom = new ArrayList<>();

  @Option(names = "--volume-driver", paramLabel = "DRIVER", description = "Driver of new volumes.")
  private String volumeDriver = "";

  @Option(names = "--domainname", paramLabel = "NAME", description = "Its domain name.")
  private String domain = "";

  @Option(names = "--stop-signal", paramLabel = "SIGNAL", description = "Signal that stops it.")
  private String stopSignal = "";

  @Mixin private HealthOptions health;
  @Mixin private NetworkOptions network;
  @Mixin private LimitOptions limits;
  @Mixin private HostOptions runtime;

  String name() {
    return name;
  }

  /** Returns whether standard input is forwarded. */
  boolean interactive() {
    return interactive;
  }

  /**
   * Returns the body of {@code POST /containers/create}.
   *
   * @param words the image and the command
   */
  Map<String, Object> body(List<String> words, CommandContext context, boolean attached) {
    var config =
        new JsonObject()
            .put("Image", words.getFirst())
            .put("Cmd", words.subList(1, words.size()))
            .put("Entrypoint", entrypoint == null ? null : List.of(entrypoint))
            .put("Env", environment.read(context))
            .put("Labels", SpecEdits.labels(labels))
            .put("Hostname", hostname)
            .put("Domainname", domain)
            .put("WorkingDir", directory)
            .put("User", user)
            .put("AttachStdin", attached && interactive)
            .put("AttachStdout", attached)
            .put("AttachStderr", attached)
            .put("Tty", tty)
            .put("OpenStdin", interactive)
            .put("StdinOnce", attached && interactive)
            .put("Healthcheck", healthJson())
            .put("StopSignal", stopSignal)
            .put("StopTimeout", stopTimeout);
    JsonObject host = host();
    network.addTo(config, host);
    return config.put("HostConfig", host.build()).build();
  }

  private JsonObject host() {
    var temporary = new TreeMap<String, String>();
    tmpfs.stream()
        .map(flag -> flag.split(":", 2))
        .forEach(parts -> temporary.put(parts[0], parts.length > 1 ? parts[1] : ""));
    var host =
        new JsonObject()
            .putIfAny("Binds", volumes.stream().map(MountSpec::source).toList())
            .put("Mounts", mounts.stream().map(StandaloneOptions::mountJson).toList())
            .put("Tmpfs", temporary)
            .putIfAny("VolumesFrom", volumesFrom)
            .put("VolumeDriver", volumeDriver)
            .put("RestartPolicy", RestartFlag.json(restart))
            .put("AutoRemove", remove)
            .putIfAny("Init", init);
    runtime.addTo(limits.addTo(host));
    return host;
  }

  private Object healthJson() {
    ContainerSpec.Builder spec = ContainerSpec.newBuilder();
    health.applyTo(spec);
    return ContainerCreateJson.healthCheck(spec.build());
  }

  private static Map<String, Object> mountJson(MountSpec.Given given) {
    var json = new LinkedHashMap<>(MountJson.of(given.mount()));
    json.put("Type", given.type());
    return json;
  }
}
