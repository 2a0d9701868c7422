package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The secrets and configs of a node's tasks. They are held in memory only: a node that restarts
 * gets them again with its first session (SwarmKit, {@code agent/secrets}, {@code agent/configs}).
 */
final class NodePayloads {
  private final TreeMap<String, Secret> secrets = new TreeMap<>();
  private final TreeMap<String, Config> configs = new TreeMap<>();

  /** Whether the complete set has arrived since the start. */
  private boolean received;

  /** Applies the secrets and configs of an assignments message. */
  void assign(Assignments assignments) {
    if (assignments.getComplete()) {
      received = true;
      secrets.clear();
      configs.clear();
    }
    assignments.getRemoveSecretsList().forEach(secrets::remove);
    assignments.getRemoveConfigsList().forEach(configs::remove);
    assignments.getUpdateSecretsList().forEach(secret -> secrets.put(secret.getId(), secret));
    assignments.getUpdateConfigsList().forEach(config -> configs.put(config.getId(), config));
  }

  List<Secret> secrets() {
    return List.copyOf(secrets.values());
  }

  List<Config> configs() {
    return List.copyOf(configs.values());
  }

  /**
   * Returns dockerd's error for a task whose secret or config is gone (moby, {@code
   * setupSecretDir}).
   */
  Optional<String> missing(Task task) {
    if (!received) {
      return Optional.empty();
    }
    for (SecretReference secret : task.getSpec().getContainer().getSecretsList()) {
      if (!secrets.containsKey(secret.getSecretId())) {
        return notFound("secret", secret.getSecretId());
      }
    }
    for (ConfigReference config : task.getSpec().getContainer().getConfigsList()) {
      if (config.hasFile() && !configs.containsKey(config.getConfigId())) {
        return notFound("config", config.getConfigId());
      }
    }
    return Optional.empty();
  }

  private static Optional<String> notFound(String kind, String id) {
    return Optional.of(
        "unable to get %1$s from %1$s store: %1$s %2$s not found".formatted(kind, id));
  }
}
