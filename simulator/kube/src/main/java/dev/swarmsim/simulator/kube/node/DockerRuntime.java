package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The kubelet's containers as those of its machine's Engine. An operation fails while the Engine is
 * down.
 */
sealed class DockerRuntime implements PodRuntime permits KubeadmRuntime {
  static final String NO_ENGINE =
      "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon"
          + " running?";
  private static final int START_FAILED = 128;

  private final Infrastructure infrastructure;
  private final PodHost host;
  private final SimProcess process;
  private final Timers timers;
  private final Supplier<Optional<Engine>> engine;

  /** The containers whose exit is awaited; never iterated. */
  private final Set<String> watched = new HashSet<>();

  /** The containers that are created and not yet started; never iterated. */
  private final Set<String> starting = new HashSet<>();

  private Consumer<String> onExit = _ -> {};
  private Runnable onMemoryChange = () -> {};

  DockerRuntime(
      Infrastructure infrastructure,
      PodHost host,
      SimProcess process,
      Timers timers,
      Supplier<Optional<Engine>> engine) {
    this.infrastructure = infrastructure;
    this.host = host;
    this.process = process;
    this.timers = timers;
    this.engine = engine;
  }

  /** Calls the Engine, and passes its result or its error's message to the kubelet's process. */
  private <T> void call(
      Function<Engine, CompletableFuture<T>> operation, BiConsumer<T, String> done) {
    CompletableFuture<T> result =
        engine
            .get()
            .map(operation)
            .orElseGet(() -> CompletableFuture.failedFuture(new EngineLostException(host.name())));
    var _ =
        result.whenComplete((value, failure) -> {
          Throwable cause =
              failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
          if (cause == null
              || cause instanceof EngineException
              || cause instanceof EngineLostException) {
            timers.after(
                0,
                () ->
                    done.accept(
                        value,
                        cause == null
                            ? ""
                            : cause instanceof EngineLostException
                                ? NO_ENGINE
                                : cause.getMessage()));
          } else {
            infrastructure.fail(cause);
          }
        });
  }

  @Override
  public void onExit(Consumer<String> listener) {
    onExit = listener;
  }

  @Override
  public void onMemoryChange(Runnable listener) {
    onMemoryChange = listener;
    host.loads().listen(host.name(), listener);
  }

  @Override
  public List<MemoryUse> memory(String uid) {
    return host.sandbox(uid).stream()
        .flatMap(sandbox -> sandbox.running().stream().map(one -> memory(sandbox.pod(), one)))
        .toList();
  }

  private MemoryUse memory(Tree pod, StandaloneContainer own) {
    String name = PodHost.label(own.container(), ContainerLaunches.CONTAINER_NAME);
    boolean first = pod.trees("spec.containers").getFirst().text("name").equals(name);
    return new MemoryUse(
        name,
        own.lifecycle().memoryBytes() + (first ? host.loads().bytes(pod) : 0),
        own.lifecycle().memoryGrows());
  }

  @Override
  public List<String> pods() {
    return Stream.concat(
            host.containerIds().keySet().stream(),
            host.sandboxes().stream().map(sandbox -> sandbox.pod().uid()))
        .distinct()
        .toList();
  }

  @Override
  public List<Instance> instances(String uid) {
    List<Instance> runs =
        host.containersOf(uid)
            .filter(one -> !starting.contains(one.container().id()))
            .map(one -> instance(uid, one))
            .toList();
    return host.imported().map(node -> node.withPast(uid, runs)).orElse(runs);
  }

  @Override
  public boolean continues(String uid) {
    return host.imported().filter(node -> node.continues(uid)).isPresent();
  }

  @Override
  public boolean defer(Tree pod, Runnable start) {
    boolean deferred =
        Pods.isActive(pod)
            && host.imported()
                .filter(node ->
                    node.isDeferred(pod.uid())
                        && node.address(pod.uid())
                            .filter(old ->
                                !host.network().isTakenOn(host, old)
                                    || pod.flag("spec.hostNetwork"))
                            .isPresent())
                .isPresent();
    if (deferred) {
      var _ = host.connect(pod, "", infrastructure.nowNanos());
      host.network().defer(() -> timers.after(0, start));
    }
    return deferred;
  }

  @Override
  public boolean hadVolumes(String uid) {
    return host.imported().filter(node -> node.hadVolumes(uid)).isPresent();
  }

  @Override
  public boolean resumes(String uid, String container) {
    return host.imported().filter(node -> node.resumes(uid, container)).isPresent();
  }

  @Override
  public boolean isStillTrue(Tree stored, Tree present) {
    return host.imported().filter(node -> node.isStillTrue(stored, present)).isPresent();
  }

  @Override
  public Optional<Pulled> knownPull(Tree pod, Tree container) {
    return host.imported().flatMap(node -> node.pull(pod, container));
  }

  private Instance instance(String uid, StandaloneContainer own) {
    Container container = own.container();
    boolean alive = container.state().alive();
    if (alive && watched.add(container.id())) {
      var _ =
          own.lifecycle()
              .nextEnd()
              .thenRun(() -> {
                watched.remove(container.id());
                if (PodHost.label(container, PodLabels.ROLE).equals(PodLabels.TASK)) {
                  own.lifecycle()
                      .describeAssumption()
                      .ifPresent(text -> host.noteAssumed(container, text));
                }
                timers.after(0, () -> onExit.accept(uid));
              });
    }
    boolean ran = container.startedAtNanos() > 0;
    String reason =
        !ran
            ? "StartError"
            : container.oomKilled()
                ? "OOMKilled"
                : switch (container.exitCode()) {
                  case 0 -> "Completed";
                  case ContainerRuntime.POWER_LOST -> "Unknown";
                  default -> "Error";
                };
    return new Instance(
        container.id(),
        PodHost.label(container, ContainerLaunches.CONTAINER_NAME),
        Integer.parseInt(PodHost.label(container, ContainerLaunches.RESTART_COUNT)),
        container.task().getSpec().getContainer().getImage(),
        own.lifecycle().program().image().id(),
        ran ? date(container.startedAtNanos()) : 0,
        alive ? 0 : date(ran ? container.endedAtNanos() : container.createdAtNanos()),
        ran ? container.exitCode() : START_FAILED,
        reason,
        container.startError(),
        host.sandbox(uid)
            .filter(one -> one.sinceNanos() <= container.createdAtNanos())
            .isPresent());
  }

  /**
   * Converts a virtual time to the date that the machine's clock showed, as far as that is known.
   */
  private long date(long virtualNanos) {
    return ProcessTimers.EPOCH_NANOS
        + virtualNanos
        + (process.wallNanos() - infrastructure.nowNanos()) / Times.SECOND * Times.SECOND;
  }

  @Override
  public String connect(Tree pod, String range) {
    String address = host.connect(pod, range, infrastructure.nowNanos());
    write(
        PodRuntime.directory(pod.uid()) + "/etc",
        ContainerLaunches.nameFiles(pod, address, host.name()));
    return address;
  }

  @Override
  public void disconnect(String uid) {
    host.disconnect(uid);
  }

  @Override
  public void removePod(String uid) {
    host.containersOf(uid).toList().forEach(one -> remove(one.container().id()));
    host.containerIds().remove(uid);
    host.disconnect(uid);
    host.files().removeAll(PodRuntime.directory(uid));
  }

  @Override
  public String nameError(String image) {
    return ImageNameValidator.errorMessage(image);
  }

  @Override
  public boolean hasImage(String image) {
    return host.containers().images().find(image, process.nowNanos()).isPresent();
  }

  /**
   * The user of a public image is known only if it is in the catalogue. An imported pod has shown
   * more than that.
   */
  @Override
  public Optional<String> imageUser(String name) {
    if (host.imported().filter(node -> node.ranAsNonRoot(name)).isPresent()) {
      return Optional.empty();
    }
    return host.containers()
        .images()
        .find(name, process.nowNanos())
        .map(ImageStore.StoredImage::image)
        .filter(image ->
            !image.config().process().getUser().isEmpty()
                || image.origin().map(DockerRuntime::hasKnownUser).orElse(true))
        .map(image -> image.config().process().getUser());
  }

  /**
   * The catalogue answers for any tag, but does not have the variants that differ in their user.
   */
  private static boolean hasKnownUser(String image) {
    ImageName name = ImageName.of(image);
    return CatalogEntry.of(name).isPresent()
        && !name.tag().matches(".*(root|unprivileged|distroless).*");
  }

  @Override
  public String mount(AttachableDisk disk) {
    String directory = "/var/lib/kubelet/plugins/" + disk.attachmentName("");
    if (!host.files().isMountPoint(directory)) {
      host.files().mount(directory, host.network().disks(), directory);
    }
    return directory;
  }

  @Override
  public void pull(String image, List<String> logins, Consumer<Pulled> done) {
    call(
        docker -> docker.registries().pull(image, login(ImageName.of(image), logins)).done(),
        (info, error) ->
            done.accept(
                new Pulled(
                    error.isEmpty() ? "" : "Error response from daemon: " + error,
                    info == null ? 0 : info.sizeBytes())));
  }

  private static RegistryLogin login(ImageName image, List<String> configs) {
    RegistryAddress registry = RegistryAddress.of(image);
    for (String config : configs) {
      try {
        JsonView servers = JsonView.of(Json.parse(config)).object("auths");
        for (Object server : servers.fields().keySet()) {
          if (RegistryAddress.parse(server.toString()).equals(registry)) {
            return RegistryLogin.ofBasic(
                registry, "Basic " + servers.object(server.toString()).text("auth"));
          }
        }
      } catch (JsonException malformed) {
        // As in Kubernetes, the pull is tried without this secret.
      }
    }
    return RegistryLogin.NONE;
  }

  @Override
  public void start(Launch given, Consumer<String> done) {
    Optional<String> stuck = host.imported().flatMap(node -> node.creationError(given));
    if (stuck.isPresent()) {
      timers.after(0, () -> done.accept(stuck.get()));
      return;
    }
    long waitNanos =
        host.imported().filter(node -> node.mayCallOthers(given)).isPresent()
            ? host.network().startDeferred()
            : 0;
    if (waitNanos > 0) {
      timers.after(waitNanos, () -> start(given, done));
      return;
    }
    Launch launch = host.imported().map(node -> node.adapt(given)).orElse(given);
    String uid = launch.pod().uid();
    ContainerPlan plan =
        ContainerLaunches.plan(
            launch,
            host.name(),
            host.machine().plan().memoryBytes(),
            host.imported().flatMap(node -> node.exit(launch.pod(), launch.container())));
    // An earlier kubelet may have ended between creating this container and recording it.
    host.containers()
        .named(plan.name())
        .flatMap(left -> host.containers().standalone().of(left.id()))
        .ifPresent(host.containers().standalone()::remove);
    call(
        docker -> docker.lifecycle().create(plan),
        (id, error) -> {
          if (!error.isEmpty()) {
            done.accept(error);
            return;
          }
          starting.add(id);
          host.containerIds().computeIfAbsent(uid, _ -> new ArrayList<>()).add(id);
          host.reportChange();
          call(
              docker -> docker.lifecycle().start(id),
              (_, _) -> {
                starting.remove(id);
                if (memory(uid).stream().anyMatch(use -> use.bytes() > 0 || use.grows())) {
                  onMemoryChange.run();
                }
                done.accept("");
              });
        });
  }

  @Override
  public void noteStop(String id, String cause) {
    host.containers().standalone().of(id).ifPresent(one -> one.lifecycle().noteStop(cause));
  }

  @Override
  public void stop(String id, long graceNanos) {
    call(
        docker -> docker.lifecycle().stop(id, OptionalLong.of(graceNanos)),
        (_, error) -> {
          if (error.equals(NO_ENGINE)) {
            timers.after(Times.SECOND, () -> stop(id, graceNanos));
          }
        });
  }

  @Override
  public void remove(String id) {
    host.containers()
        .standalone()
        .of(id)
        .ifPresent(one ->
            host.containerIds()
                .getOrDefault(PodHost.label(one.container(), PodHost.POD_UID), new ArrayList<>())
                .remove(id));
    host.reportChange();
    call(
        docker -> docker.lifecycle().remove(id, true, true),
        (_, error) -> {
          if (error.equals(NO_ENGINE)) {
            timers.after(Times.SECOND, () -> remove(id));
          }
        });
  }

  @Override
  public Optional<String> assumption(String id) {
    return host.containers()
        .standalone()
        .of(id)
        .map(StandaloneContainer::lifecycle)
        .flatMap(ContainerLifecycle::describeAssumption);
  }

  @Override
  public void noteAssumed(String id, String text) {
    host.containers().standalone().of(id).ifPresent(one -> host.noteAssumed(one.container(), text));
  }

  @Override
  public void probe(String id, Tree handler, long timeoutNanos, BiConsumer<Health, String> done) {
    new ContainerProbes(host, timers).run(id, handler, timeoutNanos, done);
  }

  @Override
  public LongSupplier passesFor(String id, Tree handler, long timeoutNanos) {
    return host.activity().isSkipping()
        ? new ContainerProbes(host, timers)
            .passesFor(id, handler, timeoutNanos, infrastructure.nowNanos())
        : () -> 0;
  }

  @Override
  public boolean letRest(String id, Tree handler, long timeoutNanos, Runnable wake) {
    return host.imported().isPresent()
        && new ContainerProbes(host, timers).isSettled(id, handler, timeoutNanos)
        && host.restingProbes().add(wake);
  }

  @Override
  public void wakeProbes() {
    host.wakeProbes();
  }

  @Override
  public void writeFiles(String directory, SortedMap<String, String> files) {
    var contents = new TreeMap<String, String>();
    files.forEach(
        (name, encoded) -> contents.put(name, FileContent.of(Base64.getDecoder().decode(encoded))));
    write(directory, contents);
  }

  private void write(String directory, SortedMap<String, String> files) {
    var old = new TreeMap<>(host.files().snapshot(directory));
    files.forEach((name, content) -> {
      if (!content.equals(old.remove(directory + "/" + name))) {
        change(FileChange.Kind.WRITE, directory + "/" + name, content);
      }
    });
    old.keySet().stream()
        .filter(path -> !path.endsWith("/"))
        .forEach(path -> change(FileChange.Kind.DELETE, path, ""));
  }

  private void change(FileChange.Kind kind, String path, String content) {
    // A resync is routine, but a probe may read what it writes.
    host.activity().act(infrastructure.nowNanos());
    host.files().apply(new FileChange(infrastructure.nowNanos(), kind, path, content), null);
  }

  @Override
  public void setReady(String uid, boolean ready) {
    host.setReady(uid, ready);
  }
}
