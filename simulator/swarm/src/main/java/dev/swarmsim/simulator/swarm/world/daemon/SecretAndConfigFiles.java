package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.Task;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Maps the secrets and configs of a task to files in its container. */
public final class SecretAndConfigFiles {
  private static final String SECRETS = "/run/secrets/";

  private SecretAndConfigFiles() {}

  /** Returns the contents by path of the task's secrets and configs that the agent has received. */
  public static Map<String, String> of(
      Task task, Collection<Secret> secrets, Collection<Config> configs) {
    var files = new TreeMap<String, String>();
    ContainerSpec spec = task.getSpec().getContainer();
    for (SecretReference reference : spec.getSecretsList()) {
      for (Secret secret : secrets) {
        if (secret.getId().equals(reference.getSecretId())) {
          files.put(
              path(SECRETS, reference.getFile().getName()),
              secret.getSpec().getData().toStringUtf8());
        }
      }
    }
    for (ConfigReference reference : spec.getConfigsList()) {
      for (Config config : configs) {
        if (reference.hasFile() && config.getId().equals(reference.getConfigId())) {
          files.put(
              path("/", reference.getFile().getName()), config.getSpec().getData().toStringUtf8());
        }
      }
    }
    return files;
  }

  private static String path(String directory, String name) {
    return name.startsWith("/") ? name : directory + name;
  }
}
