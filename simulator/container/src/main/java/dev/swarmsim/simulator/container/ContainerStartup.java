package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.settings.CreateChecks;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Startup sequence of a container: validate the spec, pull the image, create, start. Each step
 * takes time and may fail; failures are reported to the agent.
 *
 * @param timer schedules the next step
 * @param assigned the task before its templates are expanded
 * @param standalone the request for a standalone container; empty for a task's container
 * @param random creates the container's random streams, by purpose
 */
record ContainerStartup(
    ContainerHost host,
    OneShotTimer timer,
    Task assigned,
    Task task,
    Optional<ContainerPlan> standalone,
    Behaviour behaviour,
    Function<String, RandomGenerator> random) {

  /** Time to create a container once its image is available. */
  private static final long CREATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int ID_DIGITS = 64;
  private static final String START_FAILED = "starting container failed: ";

  private static final String NOT_RUNNABLE =
      "failed to create shim task: OCI runtime create failed: runc create failed: "
          + "unable to start container process: exec format error: unknown";

  /**
   * Pulls the image and creates the container.
   *
   * @param command the command as {@code docker ps} shows it
   * @param made receives the new container
   */
  void create(String command, BiConsumer<Container, Image> made) {
    // The Engine has checked a standalone container before it created its volumes.
    Optional<CreateChecks> checks =
        standalone.isPresent() ? Optional.empty() : Optional.of(CreateChecks.of(task, host.plan()));
    try {
      if (checks.isPresent()) {
        CreateChecks.beforeTemplates(assigned);
        checks.get().beforeImage(host.files());
        host.checkNetworksAndVolumes(task);
      }
    } catch (EngineException invalid) {
      timer.after(host.slowed(CREATE_NANOS), () -> reject(invalid.getMessage()));
      return;
    }
    long readyNanos;
    Supplier<Optional<Image>> image;
    ImageName name = ImageName.of(reference());
    if ((standalone.isPresent() || isPinned(name)) && localImage().isPresent()) {
      readyNanos = host.nowNanos();
      image = this::localImage;
    } else if (new RegistryAccess(host).missingManifest(reference()).isPresent()) {
      readyNanos = host.nowNanos();
      image = this::localImage;
    } else if (host.registries().needsPush(name)) {
      RegistryAccess.Download download = download(name);
      readyNanos = host.nowNanos() + download.durationNanos();
      image = () -> finish(download);
    } else {
      ImageStore.Pull pull =
          host.images()
              .fetch(
                  reference(),
                  host.nowNanos(),
                  () -> host.pull(behaviour.image(), random.apply("pull")));
      readyNanos = pull.readyNanos();
      image = () -> pull.succeeds() ? Optional.of(publicImage()) : Optional.empty();
    }
    timer.after(
        Math.max(0, readyNanos - host.nowNanos()) + host.slowed(CREATE_NANOS),
        () ->
            image
                .get()
                .ifPresentOrElse(
                    found -> make(command, checks, found, made),
                    () ->
                        reject(
                            behaviour
                                .image()
                                .pulling()
                                .error()
                                .orElse("No such image: " + reference()))));
  }

  /** A task pulls a tag again each time, but not an id or digest that is present. */
  private boolean isPinned(ImageName name) {
    return name.digest().isPresent() || name.repository().equals("sha256");
  }

  private String reference() {
    return task.getSpec().getContainer().getImage();
  }

  private Optional<Image> localImage() {
    return host.images().find(reference(), host.nowNanos()).map(ImageStore.StoredImage::image);
  }

  /** Returns the image after a successful pull of a public name. */
  Image publicImage() {
    return localImage().orElseGet(() -> new PublicImage(ImageName.of(reference())));
  }

  private RegistryAccess.Download download(ImageName name) {
    var login =
        RegistryLogin.ofBasic(
            RegistryAddress.of(name), task.getSpec().getContainer().getRegistryAuth());
    return new RegistryAccess(host).pull(name, login, behaviour.image(), random.apply("pull"));
  }

  private Optional<Image> finish(RegistryAccess.Download download) {
    try {
      download.finish().run();
    } catch (EngineException failed) {
      // As in Docker, a task uses the local image if there is one, and never shows the pull's
      // error.
    }
    return localImage();
  }

  private void make(
      String command,
      Optional<CreateChecks> checks,
      Image image,
      BiConsumer<Container, Image> made) {
    try {
      checks.ifPresent(remaining -> remaining.withImage(image));
    } catch (EngineException invalid) {
      reject(invalid.getMessage());
      return;
    }
    Behaviour.Failure failure = behaviour.creation();
    if (failure.happens(host.nowNanos(), random.apply("create"))) {
      reject(failure.error().orElse("Error response from daemon: no space left on device"));
    } else {
      made.accept(container(newId(), command, host.nowNanos()), image);
    }
  }

  private void reject(String reason) {
    host.notifyAgent(new ContainerEvent.PrepareFailed(task.getId(), reason));
  }

  /** Returns the container of an imported task, and marks its image as present. */
  Container existing(String command) {
    long now = host.nowNanos();
    var _ =
        host.images()
            .fetch(
                task.getSpec().getContainer().getImage(),
                now,
                () -> new ImageStore.Pull(now, true));
    String id = task.getStatus().getContainerId();
    return container(id.isEmpty() ? newId() : id, command, task.getMeta().getCreatedAt());
  }

  private String newId() {
    RandomGenerator digits = random.apply("id");
    var id = new StringBuilder(ID_DIGITS);
    while (id.length() < ID_DIGITS) {
      id.append(HexFormat.of().toHexDigits(digits.nextLong()));
    }
    return id.toString();
  }

  private Container container(String id, String command, long createdNanos) {
    return new Container(
        id,
        standalone.map(ContainerPlan::name).orElseGet(() -> Templates.name(task)),
        task,
        command,
        Container.State.CREATED,
        createdNanos,
        0,
        0,
        0,
        Container.Health.NONE,
        HealthLog.EMPTY,
        false,
        standalone,
        0);
  }

  /**
   * Starts the container.
   *
   * @param checks throws an {@link EngineException} if the container's settings prevent the start
   * @param started called once its process is running
   * @param failed called before a failure is reported
   */
  void start(Runnable checks, Runnable started, Consumer<EngineException> failed) {
    timer.after(
        host.slowed(behaviour.start().draw(random.apply("start"))),
        () -> {
          try {
            checks.run();
            Behaviour.Failure failure = behaviour.starting();
            if (failure.happens(host.nowNanos(), random.apply("start-fails"))) {
              String prefix = standalone.isPresent() ? START_FAILED : "";
              throw new EngineException(400, prefix + failure.error().orElse(NOT_RUNNABLE));
            }
          } catch (EngineException error) {
            failed.accept(error);
            host.notifyAgent(
                new ContainerEvent.Failed(task.getId(), START_FAILED + error.getMessage()));
            return;
          }
          started.run();
        });
  }
}
