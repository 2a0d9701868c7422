package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.stackfile.Compose;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.docker.stackfile.StackConverter;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Deploys a stack in docker's order: pruning (if requested), networks, secrets, configs, services.
 * A failed step does not undo earlier ones.
 */
final class StackDeployment {
  private final CommandContext context;
  private final Dockerd daemon;
  private final Compose compose;
  private final Namespace namespace;
  private final StackConverter converter;
  private final BiFunction<ServiceSpec, ServiceSpec, CompletableFuture<ServiceSpec>> prepareImage;

  StackDeployment(
      CommandContext context,
      Compose compose,
      String name,
      BiFunction<ServiceSpec, ServiceSpec, CompletableFuture<ServiceSpec>> prepareImage) {
    this.prepareImage = prepareImage;
    this.context = context;
    this.daemon = context.daemon();
    this.compose = compose;
    this.namespace = new Namespace(name);
    this.converter = new StackConverter(compose, namespace, context.files()::read);
  }

  /** Deploys the stack and returns the service ids in order of creation or update. */
  CompletableFuture<List<String>> deploy(boolean prune) {
    return (prune ? prune() : Futures.done())
        .thenCompose(_ -> checkExternalNetworks())
        .thenCompose(_ -> createNetworks())
        .thenCompose(_ -> createSecrets())
        .thenCompose(_ -> createConfigs())
        .thenCompose(_ -> references())
        .thenCompose(this::deployServices);
  }

  private CompletableFuture<Void> prune() {
    List<String> kept = compose.serviceNames().stream().map(namespace::scope).toList();
    return services()
        .thenCompose(services ->
            inTurn(
                services.stream().filter(service -> !kept.contains(name(service))).toList(),
                service -> {
                  context.print("Removing service " + name(service));
                  return done(context.daemon().services().remove(service));
                }));
  }

  private CompletableFuture<Void> checkExternalNetworks() {
    List<String> requested = converter.externalNetworks();
    if (requested.isEmpty()) {
      return Futures.done();
    }
    return context
        .engine()
        .networks()
        .list()
        .thenAccept(networks -> requested.forEach(name -> checkExternal(networks, name)));
  }

  private CompletableFuture<Void> createNetworks() {
    return context
        .engine()
        .networks()
        .list()
        .thenCompose(networks -> {
          SortedMap<String, NetworkInfo> there = byName(networks, NetworkInfo::name);
          return inTurn(
              context
                  .tieBreak()
                  .sorted(converter.networks(), spec -> spec.getAnnotations().getName()),
              spec -> put(spec, Optional.ofNullable(there.get(spec.getAnnotations().getName()))));
        });
  }

  private static void checkExternal(List<NetworkInfo> networks, String name) {
    if (EngineNetworks.PREDEFINED.contains(name)) {
      return;
    }
    String declared = "network \"" + name + "\" is declared as external, but ";
    Optional<NetworkInfo> network = Lookup.NETWORKS.search(networks, name);
    if (network.isEmpty()) {
      throw DockerException.refusal(
          declared
              + "could not be found. You need to create a swarm-scoped network before the stack is"
              + " deployed");
    }
    if (!network.get().swarm()) {
      throw DockerException.refusal(
          declared + "it is not in the right scope: \"local\" instead of \"swarm\"");
    }
  }

  /** Docker looks only among the networks of the stack, and never changes one. */
  private CompletableFuture<Void> put(NetworkSpec spec, Optional<NetworkInfo> known) {
    if (known
        .map(info -> Namespace.of(info.network().getSpec().getAnnotations()))
        .equals(Optional.of(namespace.name()))) {
      return Futures.done();
    }
    String name = spec.getAnnotations().getName();
    context.print("Creating network " + name);
    return withErrorPrefix(
        "failed to create network " + name,
        done(
            known.isPresent()
                ? context.engine().networks().create(spec, true)
                : daemon.networks().createMissing(spec)));
  }

  private CompletableFuture<Void> createSecrets() {
    List<SecretSpec> specs = converted(converter::secrets);
    return specs.isEmpty()
        ? Futures.done()
        : daemon
            .secrets()
            .list()
            .thenCompose(secrets -> {
              SortedMap<String, Secret> there =
                  byName(secrets, known -> known.getSpec().getAnnotations().getName());
              return inTurn(
                  context.tieBreak().sorted(specs, spec -> spec.getAnnotations().getName()),
                  spec -> put(spec, there));
            });
  }

  private CompletableFuture<Void> put(SecretSpec spec, SortedMap<String, Secret> there) {
    String name = spec.getAnnotations().getName();
    if (there.containsKey(name)) {
      return withErrorPrefix(
          "failed to update secret " + name,
          done(
              daemon
                  .secrets()
                  .update(there.get(name), there.get(name).getMeta().getVersion(), spec)));
    }
    context.print("Creating secret " + name);
    return withErrorPrefix("failed to create secret " + name, done(daemon.secrets().create(spec)));
  }

  private CompletableFuture<Void> createConfigs() {
    List<ConfigSpec> specs = converted(converter::configs);
    return specs.isEmpty()
        ? Futures.done()
        : daemon
            .configs()
            .list()
            .thenCompose(configs -> {
              SortedMap<String, Config> there =
                  byName(configs, known -> known.getSpec().getAnnotations().getName());
              return inTurn(
                  context.tieBreak().sorted(specs, spec -> spec.getAnnotations().getName()),
                  spec -> put(spec, there));
            });
  }

  private CompletableFuture<Void> put(ConfigSpec spec, SortedMap<String, Config> there) {
    String name = spec.getAnnotations().getName();
    if (there.containsKey(name)) {
      return withErrorPrefix(
          "failed to update config " + name,
          done(
              daemon
                  .configs()
                  .update(there.get(name), there.get(name).getMeta().getVersion(), spec)));
    }
    context.print("Creating config " + name);
    return withErrorPrefix("failed to create config " + name, done(daemon.configs().create(spec)));
  }

  /** Returns the services' specs, with the ids of the secrets and configs that they use. */
  private CompletableFuture<List<ServiceSpec>> references() {
    CompletableFuture<List<Secret>> secrets =
        compose.uses("secrets")
            ? daemon.secrets().list()
            : CompletableFuture.completedFuture(List.of());
    return secrets.thenCompose(ofSecrets -> {
      CompletableFuture<List<Config>> configs =
          compose.uses("configs")
              ? daemon.configs().list()
              : CompletableFuture.completedFuture(List.of());
      return configs.thenApply(ofConfigs -> {
        var secretIds = new TreeMap<String, String>();
        ofSecrets.forEach(
            secret -> secretIds.put(secret.getSpec().getAnnotations().getName(), secret.getId()));
        var configIds = new TreeMap<String, String>();
        ofConfigs.forEach(
            config -> configIds.put(config.getSpec().getAnnotations().getName(), config.getId()));
        return converted(() -> converter.services(secretIds, configIds));
      });
    });
  }

  private CompletableFuture<List<String>> deployServices(List<ServiceSpec> specs) {
    var ids = new ArrayList<String>();
    return services()
        .thenCompose(services -> {
          Map<String, Service> there = byName(services, StackDeployment::name);
          return inTurn(
              context.tieBreak().sorted(specs, spec -> spec.getAnnotations().getName()),
              spec -> put(spec, there, ids));
        })
        .thenApply(_ -> ids);
  }

  private CompletableFuture<Void> put(
      ServiceSpec spec, Map<String, Service> there, List<String> ids) {
    String name = spec.getAnnotations().getName();
    Service known = there.get(name);
    if (known != null) {
      context.print("Updating service %s (id: %s)".formatted(name, known.getId()));
      ids.add(known.getId());
      return withErrorPrefix(
          "failed to update service " + name,
          prepare(keepingImage(spec, known), known.getSpec())
              .thenCompose(prepared -> daemon.services().update(known, prepared)));
    }
    context.print("Creating service " + name);
    return withErrorPrefix(
        "failed to create service " + name,
        prepare(spec, ServiceSpec.getDefaultInstance())
            .thenCompose(daemon.services()::create)
            .thenAccept(service -> ids.add(service.getId())));
  }

  private CompletableFuture<ServiceSpec> prepare(ServiceSpec spec, ServiceSpec previous) {
    return prepareImage
        .apply(spec, previous)
        .thenApply(prepared -> {
          Optional<String> error = converter.rejection(spec.getAnnotations().getName());
          if (error.isPresent()) {
            throw DockerException.daemon(error.get());
          }
          return prepared;
        });
  }

  /**
   * Keeps the resolved image if the file's image is unchanged, and keeps the force-update counter.
   */
  private static ServiceSpec keepingImage(ServiceSpec spec, Service known) {
    var kept = spec.toBuilder();
    Optional<String> before =
        Optional.ofNullable(
            known.getSpec().getAnnotations().getLabelsMap().get(Namespace.IMAGE_LABEL));
    if (before.equals(Optional.of(spec.getTask().getContainer().getImage()))) {
      kept.getTaskBuilder()
          .getContainerBuilder()
          .setImage(known.getSpec().getTask().getContainer().getImage());
    }
    kept.getTaskBuilder().setForceUpdate(known.getSpec().getTask().getForceUpdate());
    return kept.build();
  }

  private CompletableFuture<List<Service>> services() {
    return context
        .daemon()
        .services()
        .list()
        .thenApply(all ->
            all.stream()
                .filter(service ->
                    Namespace.of(service.getSpec().getAnnotations()).equals(namespace.name()))
                .sorted(Comparator.comparing(StackDeployment::name))
                .toList());
  }

  private static String name(Service service) {
    return service.getSpec().getAnnotations().getName();
  }

  private static <T> SortedMap<String, T> byName(List<T> all, Function<T, String> name) {
    var byName = new TreeMap<String, T>();
    all.forEach(object -> byName.put(name.apply(object), object));
    return byName;
  }

  /** Runs the steps in order, stopping at the first error. */
  private static <T> CompletableFuture<Void> inTurn(
      List<T> items, Function<T, CompletableFuture<Void>> action) {
    CompletableFuture<Void> chain = Futures.done();
    for (T item : items) {
      chain = chain.thenCompose(_ -> action.apply(item));
    }
    return chain;
  }

  private static CompletableFuture<Void> done(CompletableFuture<?> future) {
    return future.thenAccept(_ -> {});
  }

  private static CompletableFuture<Void> withErrorPrefix(
      String what, CompletableFuture<Void> future) {
    return future.exceptionally(failure -> {
      throw DockerException.refusal(what + ": " + Futures.refusal(failure))
          .because(List.of(failure));
    });
  }

  private interface Conversion<T> {
    T get() throws ComposeException;
  }

  private static <T> T converted(Conversion<T> conversion) {
    try {
      return conversion.get();
    } catch (ComposeException rejected) {
      throw DockerException.refusal(rejected.getMessage());
    }
  }
}
