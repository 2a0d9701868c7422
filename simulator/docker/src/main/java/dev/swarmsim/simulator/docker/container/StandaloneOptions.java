package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.EnvironmentOptions;
import dev.swarmsim.simulator.docker.flag.MountSpec;
import dev.swarmsim.simulator.docker.flag.PortSpec;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.json.ImageDocuments;
import dev.swarmsim.simulator.json.JsonObject;
import dev.swarmsim.simulator.json.MountJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
      paramLabel = "KEY=VALUE",
      description = "Label.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = {"--network", "--net"},
      paramLabel = "NETWORK",
      description = "Network it is on (default bridge).")
  private List<String> networks = new ArrayList<>();

  @Option(
      names = {"-p", "--publish"},
      paramLabel = "HOST:PORT",
      converter = PortSpec.OfContainer.class,
      description = "Port of the host that leads to one of its own.")
  private List<PortSpec.Ports> ports = new ArrayList<>();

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
      names = {"-m", "--memory"},
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Most memory.")
  private Long memory;

  @Option(
      names = "--cpus",
      paramLabel = "N",
      converter = Converters.Cpus.class,
      description = "Most processor time.")
  private Long nanoCpus;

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
      description = "Shown again; nothing depends on it.")
  private boolean tty;

  @Option(
      names = {"-i", "--interactive"},
      description = "Forwards standard input.")
  private boolean interactive;

  @Option(
      names = {"-P", "--publish-all"},
      description = "Publishes all exposed ports on free ports of the host.")
  private boolean publishAll;

  @Option(names = "--expose", paramLabel = "PORT", description = "Exposes a port.")
  private List<String> exposed = new ArrayList<>();

  @Option(names = "--add-host", paramLabel = "NAME:ADDRESS", description = "Line for /etc/hosts.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--link",
      paramLabel = "CONTAINER[:ALIAS]",
      description = "Container that it can reach by name.")
  private List<String> links = new ArrayList<>();

  @Option(names = "--log-driver", paramLabel = "DRIVER", description = "Log driver.")
  private String logDriver = "";

  @Option(names = "--log-opt", paramLabel = "NAME=VALUE", description = "Option of the log driver.")
  private List<String> logOptions = new ArrayList<>();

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
            .put("Env", environment.read(context))
            .put("Labels", SpecEdits.labels(labels))
            .put("Hostname", hostname)
            .put("WorkingDir", directory)
            .put("User", user)
            .putIfAny("AttachStdout", attached)
            .putIfAny("AttachStderr", attached)
            .putIfAny(
                "ExposedPorts",
                ImageDocuments.set(
                    Stream.concat(exposed.stream(), bindings().keySet().stream())
                        .map(port -> port.contains("/") ? port : port + "/tcp")
                        .toList()))
            .put("Tty", tty)
            .put("OpenStdin", interactive)
            .put("HostConfig", host());
    if (entrypoint != null) {
      config.put("Entrypoint", List.of(entrypoint));
    }
    if (stopTimeout != null) {
      config.put("StopTimeout", (long) stopTimeout);
    }
    if (networks.size() > 1) {
      Map<String, Object> endpoints = new LinkedHashMap<>();
      networks.forEach(network -> endpoints.put(network, Map.of()));
      config.put("NetworkingConfig", Map.of("EndpointsConfig", endpoints));
    }
    return config.build();
  }

  private Map<String, Object> host() {

    var host =
        new JsonObject()
            .put("Binds", volumes.stream().map(MountSpec::source).toList())
            .put("NetworkMode", networks.isEmpty() ? "default" : networks.getFirst())
            .put("PortBindings", bindings())
            .put("RestartPolicy", RestartFlag.json(restart))
            .put("AutoRemove", remove)
            .put("LogConfig", Map.of("Type", logDriver, "Config", SpecEdits.labels(logOptions)))
            .putIfAny("PublishAllPorts", publishAll)
            .putIfAny("ExtraHosts", List.copyOf(hosts))
            .putIfAny("Links", List.copyOf(links))
            .put("Memory", memory == null ? 0L : memory)
            .put("NanoCpus", nanoCpus == null ? 0L : nanoCpus);
    if (!mounts.isEmpty()) {
      host.put("Mounts", mounts.stream().map(StandaloneOptions::mountJson).toList());
    }
    if (init) {
      host.put("Init", true);
    }
    return host.build();
  }

  private Map<String, Object> bindings() {
    Map<String, Object> bindings = new LinkedHashMap<>();
    for (PortSpec.Ports given : ports) {
      given
          .list()
          .forEach(
              port ->
                  bindings.put(
                      port.getTargetPort() + "/" + DisplayText.lower(port.getProtocol()),
                      List.of(
                          Map.of(
                              "HostPort",
                              port.getPublishedPort() == 0
                                  ? ""
                                  : Integer.toString(port.getPublishedPort())))));
    }
    return bindings;
  }

  private static Map<String, Object> mountJson(MountSpec.Given given) {
    var json = new LinkedHashMap<>(MountJson.of(given.mount()));
    json.put("Type", given.type());
    return json;
  }
}
