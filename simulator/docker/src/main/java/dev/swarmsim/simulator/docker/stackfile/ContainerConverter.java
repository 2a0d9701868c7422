package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.FileTarget;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Privileges;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.simulator.docker.opts.CapabilityLists;
import dev.swarmsim.simulator.docker.opts.ExtraHost;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts a compose service to a container spec. */
final class ContainerConverter {
  private static final int READABLE = 0444;

  private final Namespace namespace;
  private final SortedMap<String, Mapping> secrets;
  private final SortedMap<String, Mapping> configs;
  private final Map<String, String> secretIds;
  private final Map<String, String> configIds;
  private final MountConverter mounts;

  ContainerConverter(
      Compose compose,
      Namespace namespace,
      Map<String, String> secretIds,
      Map<String, String> configIds) {
    this.namespace = namespace;
    this.secrets = compose.section("secrets");
    this.configs = compose.section("configs");
    this.secretIds = secretIds;
    this.configIds = configIds;
    this.mounts = new MountConverter(compose.section("volumes"), namespace);
  }

  ContainerSpec container(Mapping service) throws ComposeException {
    var capabilities = CapabilityLists.of(service.texts("cap_add"), service.texts("cap_drop"));
    var spec =
        ContainerSpec.newBuilder()
            .setImage(service.text("image"))
            .addAllCommand(service.texts("entrypoint"))
            .addAllArgs(service.texts("command"))
            .setHostname(service.text("hostname"))
            .putAllLabels(namespace.labels(service.mapping("labels").strings()))
            .setDir(service.text("working_dir"))
            .setUser(service.text("user"))
            .setTty(service.flag("tty"))
            .setOpenStdin(service.flag("stdin_open"))
            .setReadOnly(service.flag("read_only"))
            .setStopSignal(service.text("stop_signal"))
            .setIsolation(isolation(service.text("isolation")))
            .putAllSysctls(new TreeMap<>(service.mapping("sysctls").strings()))
            .addAllCapabilityAdd(capabilities.add())
            .addAllCapabilityDrop(capabilities.drop())
            .setPrivileges(privileges(service.mapping("credential_spec")));
    Mapping environment = service.mapping("environment");
    environment.entries().keySet().stream()
        .map(name -> environment.has(name) ? name + "=" + environment.text(name) : name)
        .sorted()
        .forEach(spec::addEnv);
    service.duration("stop_grace_period").ifPresent(spec::setStopGracePeriod);
    if (service.has("init")) {
      spec.setInit(service.flag("init"));
    }
    addHosts(service, spec);
    addUlimits(service.mapping("ulimits"), spec);
    if (service.has("healthcheck")) {
      spec.setHealthCheck(health(service.mapping("healthcheck")));
    }
    for (ComposeValue volume : service.items("volumes")) {
      spec.addMounts(mounts.mount((Mapping) volume));
    }
    return addFiles(service, spec).build();
  }

  /** dockerd stores any other word as its default. */
  private static String isolation(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return lower.equals("process") || lower.equals("hyperv") ? lower : "";
  }

  private static Privileges privileges(Mapping credentials) {
    var privileges = Privileges.newBuilder();
    if (!credentials.entries().isEmpty()) {
      privileges
          .getCredentialSpecBuilder()
          .setConfigId(credentials.text("config"))
          .setFile(credentials.text("file"))
          .setRegistry(credentials.text("registry"));
    }
    return privileges.build();
  }

  private static void addHosts(Mapping service, ContainerSpec.Builder spec) {
    for (String entry : service.texts("extra_hosts")) {
      ExtraHost.parse(entry).ifPresent(host -> spec.addHosts(host.line()));
    }
    List<String> servers = service.texts("dns");
    List<String> search = service.texts("dns_search");
    if (service.has("dns") || service.has("dns_search")) {
      spec.getDnsBuilder().addAllNameservers(servers).addAllSearch(search);
    }
  }

  private static void addUlimits(Mapping limits, ContainerSpec.Builder spec) {
    for (String name : new TreeSet<>(limits.entries().keySet())) {
      Mapping limit = limits.mapping(name);
      long single = limits.number(name);
      spec.addUlimitsBuilder()
          .setName(name)
          .setSoft(single != 0 ? single : limit.number("soft"))
          .setHard(single != 0 ? single : limit.number("hard"));
    }
  }

  private static HealthCheck health(Mapping named) throws ComposeException {
    var check = HealthCheck.newBuilder();
    if (named.flag("disable")) {
      if (named.has("test")) {
        throw new ComposeException(named.place(), "test and disable can't be set at the same time");
      }
      return check.addTest("NONE").build();
    }
    check.addAllTest(named.texts("test")).setRetries(named.number("retries"));
    named.duration("interval").ifPresent(check::setInterval);
    named.duration("timeout").ifPresent(check::setTimeout);
    named.duration("start_period").ifPresent(check::setStartPeriod);
    named.duration("start_interval").ifPresent(check::setStartInterval);
    return check.build();
  }

  private ContainerSpec.Builder addFiles(Mapping service, ContainerSpec.Builder spec)
      throws ComposeException {
    var ofSecrets = new ArrayList<SecretReference>();
    for (ComposeValue item : service.items("secrets")) {
      var reference = (Mapping) item;
      String name = name("secret", reference, secrets, secretIds);
      ofSecrets.add(
          SecretReference.newBuilder()
              .setSecretId(secretIds.get(name))
              .setSecretName(name)
              .setFile(file(reference))
              .build());
    }
    ofSecrets.sort(Comparator.comparing(SecretReference::getSecretName));
    var ofConfigs = new ArrayList<ConfigReference>();
    for (ComposeValue item : service.items("configs")) {
      var reference = (Mapping) item;
      String name = name("config", reference, configs, configIds);
      ofConfigs.add(
          ConfigReference.newBuilder()
              .setConfigId(configIds.get(name))
              .setConfigName(name)
              .setFile(file(reference))
              .build());
    }
    ofConfigs.sort(Comparator.comparing(ConfigReference::getConfigName));
    return spec.addAllSecrets(ofSecrets).addAllConfigs(ofConfigs);
  }

  private String name(
      String kind, Mapping reference, SortedMap<String, Mapping> defined, Map<String, String> ids)
      throws ComposeException {
    String source = reference.text("source");
    Mapping definition = defined.get(source);
    if (definition == null) {
      throw new ComposeException(reference.place(), "undefined %s \"%s\"".formatted(kind, source));
    }
    String name = namespace.nameOf(source, definition);
    if (!ids.containsKey(name)) {
      throw new ComposeException(reference.place(), "%s not found: %s".formatted(kind, name));
    }
    return name;
  }

  private static FileTarget file(Mapping reference) {
    return FileTarget.newBuilder()
        .setName(reference.has("target") ? reference.text("target") : reference.text("source"))
        .setUid(reference.has("uid") ? reference.text("uid") : "0")
        .setGid(reference.has("gid") ? reference.text("gid") : "0")
        .setMode(reference.has("mode") ? (int) reference.number("mode") : READABLE)
        .build();
  }
}
