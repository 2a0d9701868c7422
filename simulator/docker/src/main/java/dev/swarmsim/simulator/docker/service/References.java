package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Resolves the networks, secrets and configs of a service spec to ids, as docker does before
 * sending it.
 */
final class References {

  private References() {}

  /** Returns the spec with ids; fails if an object does not exist. */
  static CompletableFuture<ServiceSpec> resolve(CommandContext context, ServiceSpec spec) {
    return context
        .daemon()
        .networks()
        .resolveInSwarm(spec)
        .thenCompose(resolved -> secrets(context, resolved))
        .thenCompose(resolved -> configs(context, resolved));
  }

  private static CompletableFuture<ServiceSpec> secrets(CommandContext context, ServiceSpec spec) {
    List<SecretReference> requested = spec.getTask().getContainer().getSecretsList();
    if (requested.stream().noneMatch(secret -> secret.getSecretId().isEmpty())) {
      return CompletableFuture.completedFuture(spec);
    }
    return context
        .daemon()
        .secrets()
        .candidates(requested.stream().map(SecretReference::getSecretName).toList())
        .thenApply(secrets -> {
          List<SecretReference> found = new ArrayList<>();
          for (SecretReference reference : requested) {
            found.add(reference.toBuilder().setSecretId(secretId(secrets, reference)).build());
          }
          var resolved = spec.toBuilder();
          resolved.getTaskBuilder().getContainerBuilder().clearSecrets().addAllSecrets(found);
          return resolved.build();
        });
  }

  private static String secretId(List<Secret> secrets, SecretReference reference) {
    String requested = reference.getSecretName();
    return secrets.stream()
        .filter(secret -> secret.getSpec().getAnnotations().getName().equals(requested))
        .map(Secret::getId)
        .findFirst()
        .orElseThrow(() -> notFound("secret not found: " + requested));
  }

  private static CompletableFuture<ServiceSpec> configs(CommandContext context, ServiceSpec spec) {
    List<ConfigReference> requested = spec.getTask().getContainer().getConfigsList();
    if (requested.stream().noneMatch(config -> config.getConfigId().isEmpty())) {
      return CompletableFuture.completedFuture(spec);
    }
    return context
        .daemon()
        .configs()
        .candidates(requested.stream().map(ConfigReference::getConfigName).toList())
        .thenApply(configs -> {
          List<ConfigReference> found = new ArrayList<>();
          for (ConfigReference reference : requested) {
            found.add(reference.toBuilder().setConfigId(configId(configs, reference)).build());
          }
          var resolved = spec.toBuilder();
          resolved.getTaskBuilder().getContainerBuilder().clearConfigs().addAllConfigs(found);
          return resolved.build();
        });
  }

  private static String configId(List<Config> configs, ConfigReference reference) {
    String requested = reference.getConfigName();
    return configs.stream()
        .filter(config -> config.getSpec().getAnnotations().getName().equals(requested))
        .map(Config::getId)
        .findFirst()
        .orElseThrow(() -> notFound("config not found: " + requested));
  }

  /** Sorts the resolved networks by id, as docker does whenever flags set them. */
  static ServiceSpec sortNetworks(ServiceSpec spec) {
    var sorted = spec.toBuilder();
    sorted
        .getTaskBuilder()
        .clearNetworks()
        .addAllNetworks(
            spec.getTask().getNetworksList().stream()
                .sorted(Comparator.comparing(NetworkAttachmentConfig::getTarget))
                .toList());
    return sorted.build();
  }

  private static DockerException notFound(String message) {
    return DockerException.refusal(message).because(List.of(new EngineException(404, message)));
  }
}
