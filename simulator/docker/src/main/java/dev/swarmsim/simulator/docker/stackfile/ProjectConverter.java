package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.docker.opts.CapabilityLists;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Converts the merged files of a project to the arguments of docker commands. */
record ProjectConverter(ProjectLoader loader, String project, String directory, Mapping top) {
  private static final int MAX_CHAIN = 100;

  Map<String, Project.Service> services() throws ComposeException {
    Map<String, Project.Service> services = new LinkedHashMap<>();
    for (String name : new TreeSet<>(top.mapping("services").entries().keySet())) {
      add(List.of(name), services);
    }
    return services;
  }

  /** Adds the last service of a chain of dependencies, after the services that it depends on. */
  private void add(List<String> chain, Map<String, Project.Service> services)
      throws ComposeException {
    String name = chain.getLast();
    if (chain.size() > MAX_CHAIN) {
      throw new UnsupportedOperationException("a chain of more than " + MAX_CHAIN + " services");
    }
    require(
        chain.indexOf(name) == chain.size() - 1,
        "dependency cycle detected: " + String.join(" -> ", chain));
    Mapping needed = top.mapping("services").mapping(name).mapping("depends_on");
    var conditions = new TreeMap<String, String>();
    for (String other : needed.entries().keySet()) {
      valid(
          top.mapping("services").has(other),
          name,
          "depends on undefined service \"" + other + "\"");
      String condition =
          needed.has(other) ? needed.mapping(other).text("condition") : "service_started";
      valid(
          condition.matches("service_(started|healthy|completed_successfully)"),
          name,
          "has an unknown condition for " + other);
      conditions.put(other, condition);
      if (!services.containsKey(other)) {
        add(Stream.concat(chain.stream(), Stream.of(other)).toList(), services);
      }
    }
    services.put(name, service(name, top.mapping("services").mapping(name), conditions));
  }

  private Project.Service service(String name, Mapping service, Map<String, String> conditions)
      throws ComposeException {
    valid(
        service.has("image") || service.has("build"),
        name,
        "has neither an image nor a build context specified");
    String image = service.has("image") ? service.text("image") : project + "-" + name;
    long replicas =
        service
            .mapping("deploy")
            .get("replicas")
            .or(() -> service.get("scale"))
            .map(count -> Numbers.whole(ComposeValue.text(count)))
            .orElse(1L);
    require(
        replicas < 2 || !service.has("container_name"),
        "services.scale: can't set container_name and "
            + name
            + " as container name must be unique: invalid compose project");
    List<String> flags = new ArrayList<>();
    List<Project.Resource> resources = new ArrayList<>();
    Mapping own =
        service.with("build", Mapping.empty(top.place())).with("environment", environment(service));
    ProjectKeys.addFlags(own, "$.services.*", flags);
    service
        .duration("stop_grace_period")
        .ifPresent(nanos -> flags.add("--stop-timeout=" + nanos / 1_000_000_000));
    // The real client normalizes and sorts the capabilities.
    for (String kind : List.of("add", "drop")) {
      CapabilityLists.names(service.texts("cap_" + kind))
          .forEach(capability -> flags.add("--cap-" + kind + "=" + capability));
    }
    service.items("ports").forEach(port -> flags.add("--publish=" + port(port)));
    flags.addAll(mounts(name, service, resources));
    var endpoints = new LinkedHashMap<String, Mapping>();
    String mode = service.text("network_mode");
    var networks = new TreeSet<>(service.mapping("networks").entries().keySet());
    if (mode.startsWith("service:") || (!mode.isEmpty() && !networks.isEmpty())) {
      throw new UnsupportedOperationException("network_mode with a service or with networks");
    }
    for (String key : networks.isEmpty() && mode.isEmpty() ? List.of("default") : networks) {
      endpoints.put(
          resource(name, "network", key, resources), service.mapping("networks").mapping(key));
    }
    flags.add("--network=" + (mode.isEmpty() ? endpoints.keySet().iterator().next() : mode));
    List<String> create = new ArrayList<>(new LinkedHashSet<>(flags));
    create.addAll(List.of("--", image));
    create.addAll(service.texts("command"));
    return new Project.Service(
        name,
        image,
        service.text("platform"),
        service.text("container_name"),
        (int) replicas,
        conditions,
        resources,
        service.has("build") ? build(service.mapping("build"), image) : List.of(),
        create,
        (container, request) -> addFields(service, endpoints, List.of(container, name), request));
  }

  private static void addFields(
      Mapping service,
      Map<String, Mapping> networks,
      List<String> names,
      Map<String, Object> request) {
    request.put("AttachStdout", true);
    request.put("AttachStderr", true);
    request.put("Entrypoint", service.has("entrypoint") ? service.texts("entrypoint") : null);
    if (service.has("healthcheck")) {
      Mapping check = service.mapping("healthcheck");
      Map<String, Object> health = JsonView.of(request.get("Healthcheck")).copy();
      health.put("Test", check.flag("disable") ? List.of("NONE") : check.texts("test"));
      request.put("Healthcheck", health);
    }
    var endpoints = new JsonObject();
    networks.forEach((network, own) -> {
      var endpoint =
          new JsonObject()
              .put(
                  "Aliases", Stream.concat(names.stream(), own.texts("aliases").stream()).toList());
      Object ipam =
          own.entries().isEmpty() ? null : Map.of("IPv4Address", own.text("ipv4_address"));
      endpoints.put(network, endpoint.put("IPAMConfig", ipam).build());
    });
    request.put("NetworkingConfig", Map.of("EndpointsConfig", endpoints.build()));
  }

  private Mapping environment(Mapping service) {
    var all = new TreeMap<String, ComposeValue>();
    for (ComposeValue file : service.items("env_file")) {
      String path =
          path(file instanceof Mapping form ? form.text("path") : ComposeValue.text(file));
      Optional<String> text = loader.read(path);
      require(
          text.isPresent(),
          "env file %1$s not found: stat %1$s: no such file or directory".formatted(path));
      new ProjectVariables(loader.variables(), loader.log())
          .parse(path, text.get())
          .forEach((name, value) -> all.put(name, Scalar.string(value, file.place())));
    }
    all.putAll(filled(service.mapping("environment")).entries());
    return new Mapping(all, top.place());
  }

  /** Fills each entry without a value from the user's variable of the same name. */
  private Mapping filled(Mapping pairs) {
    var all = new TreeMap<>(pairs.entries());
    all.replaceAll((name, value) ->
        ComposeValue.isNull(value) && loader.variables().containsKey(name)
            ? Scalar.string(loader.variables().get(name), top.place())
            : value);
    return new Mapping(all, top.place());
  }

  private static String port(ComposeValue port) {
    if (!(port instanceof Mapping form)) {
      return ComposeValue.text(port);
    }
    String text =
        String.join(":", form.text("host_ip"), form.text("published"), form.text("target"));
    return text.replaceFirst("^:+", "") + (form.has("protocol") ? "/" + form.text("protocol") : "");
  }

  /**
   * Returns one flag for each target. Only the short form creates a missing directory of the host.
   */
  private Collection<String> mounts(String name, Mapping service, List<Project.Resource> resources)
      throws ComposeException {
    var flags = new TreeMap<String, String>();
    for (ComposeValue item : service.items("volumes")) {
      var form =
          (Mapping)
              new VolumeForms(directory, Paths.HOME)
                  .longForms(new Sequence(List.of(item), item.place()))
                  .items()
                  .getFirst();
      String source =
          form.has("source") && form.text("type").equals("volume")
              ? resource(name, "volume", form.text("source"), resources)
              : form.text("source");
      String rest = ComposeValue.text(item).replaceFirst("^[^:]*", "");
      flags.put(
          form.text("target"),
          rest.isEmpty()
              ? mount(form.text("type"), source, form.text("target"), form.flag("read_only"))
              : "--volume=" + source + rest);
    }
    for (String kind : List.of("secret", "config")) {
      for (ComposeValue item : service.items(kind + "s")) {
        String key = ((Mapping) item).text("source");
        Mapping definition = top.mapping(kind + "s").mapping(key);
        valid(definition.has("file"), name, "refers to undefined " + kind + " " + key);
        String target =
            Paths.resolve(
                kind.equals("secret") ? "/run/secrets" : "/",
                ((Mapping) item).get("target").map(ComposeValue::text).orElse(key));
        flags.put(target, mount("bind", path(definition.text("file")), target, true));
      }
    }
    return flags.values();
  }

  private static String mount(String type, String source, String target, boolean readOnly) {
    return "--mount=type=%s,%starget=%s,readonly=%s"
        .formatted(type, source.isEmpty() ? "" : "source=" + source + ",", target, readOnly);
  }

  /** Adds a network or volume that a service uses, and returns its name in the Engine. */
  private String resource(String service, String kind, String key, List<Project.Resource> used) {
    boolean defined = top.mapping(kind + "s").entries().containsKey(key);
    valid(
        defined || (kind + key).equals("networkdefault"),
        service,
        "refers to undefined " + kind + " " + key);
    Mapping own = top.mapping(kind + "s").mapping(key);
    String name =
        own.has("name") ? own.text("name") : own.flag("external") ? key : project + "_" + key;
    List<String> flags = new ArrayList<>(List.of("--label=" + Project.LABEL + kind + "=" + key));
    ProjectKeys.addFlags(own, "$." + kind + "s.*", flags);
    used.add(new Project.Resource(kind, name, own.flag("external"), flags));
    return name;
  }

  private List<String> build(Mapping build, String image) {
    if (build.text("context").matches("\\w+://.*|git@.*")) {
      throw new UnsupportedOperationException("the build context " + build.text("context"));
    }
    String context = path(build.text("context"));
    List<String> words =
        new ArrayList<>(
            List.of("--tag=" + image, "--label=" + Project.LABEL + "image.builder=classic"));
    ProjectKeys.addFlags(
        build.with("args", filled(build.mapping("args"))), "$.services.*.build", words);
    if (build.has("dockerfile")) {
      words.add("--file=" + loader.relative(FileTrees.resolve(context, build.text("dockerfile"))));
    }
    words.add(loader.relative(context));
    return words;
  }

  private String path(String given) {
    return FileTrees.resolve(directory, given.replaceFirst("^~", Paths.HOME));
  }

  private static void valid(boolean holds, String service, String flaw) {
    require(holds, "service \"%s\" %s: invalid compose project".formatted(service, flaw));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
