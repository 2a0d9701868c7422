package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Privileges;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What dockerd rejects while it converts a service spec for the managers (moby,
 * daemon/cluster/convert). The model cannot hold most of these errors.
 */
final class ServiceRequestRules {
  private static final Pattern PROPAGATION =
      Pattern.compile("(r?(private|shared|slave))?", Pattern.CASE_INSENSITIVE);

  private ServiceRequestRules() {}

  static void check(JsonFields body, ServiceSpec spec) {
    Optional<JsonFields> task = body.object("TaskTemplate", "TaskSpec");
    String runtime = task.flatMap(fields -> fields.text("Runtime")).orElse("");
    if (runtime.equals("plugin") && task.orElseThrow().has("PluginSpec")) {
      throw new JsonException(
          "swarmsim does not simulate services of plugins; give the machines their plugins in the"
              + " scenario");
    }
    if (!List.of("", "container", "plugin").contains(runtime)) {
      throw new JsonException("unsupported runtime");
    }
    if (runtime.equals("plugin") || !spec.getTask().hasContainer()) {
      throw new JsonException("mismatched Runtime and *Spec fields");
    }
    ContainerSpec container = spec.getTask().getContainer();
    if (container.getPrivileges().hasCredentialSpec()) {
      checkCredentials(container.getPrivileges().getCredentialSpec());
    }
    task.flatMap(fields -> fields.object("ContainerSpec", "ContainerSpec"))
        .orElseThrow()
        .objects("Configs", "ConfigReference")
        .forEach(ServiceRequestRules::checkConfig);
    for (Mount mount : container.getMountsList()) {
      if (!PROPAGATION.matcher(mount.getBind().getPropagation()).matches()) {
        throw new JsonException(
            "invalid MountPropagation: \"" + mount.getBind().getPropagation() + "\"");
      }
    }
  }

  private static void checkConfig(JsonFields config) {
    if (config.has("File") == config.has("Runtime")) {
      throw new JsonException(
          config.has("File")
              ? "invalid Config: cannot specify both File and Runtime"
              : "invalid Config: either File or Runtime should be set");
    }
  }

  private static void checkCredentials(Privileges.CredentialSpec credentials) {
    var sources =
        new TreeMap<>(
            Map.of(
                "config",
                credentials.getConfigId(),
                "file",
                credentials.getFile(),
                "registry",
                credentials.getRegistry()));
    sources.values().removeIf(String::isEmpty);
    if (sources.size() == 1) {
      return;
    }
    throw new JsonException(
        "invalid CredentialSpec: "
            + switch (sources.size()) {
              case 0 ->
                  "must either provide \"file\", \"registry\", or \"config\" for credential spec";
              case 2 ->
                  "cannot specify both \"%s\" and \"%s\" credential specs"
                      .formatted(sources.firstKey(), sources.lastKey());
              default ->
                  "cannot specify both \"config\", \"file\", and \"registry\" credential specs";
            });
  }
}
