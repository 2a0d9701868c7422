package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What dockerd and runc check when a container starts, in their order. Every check throws an {@link
 * EngineException}, which fails a task.
 */
public final class StartChecks {
  private static final Set<String> IPC_MODES = Set.of("", "none", "private", "shareable", "host");

  private StartChecks() {}

  /**
   * Checks a container.
   *
   * @param files supplies its files
   * @param scripted whether a scenario gives its exits, so that a public image may stand for any
   *     program
   */
  public static void run(
      Container container,
      boolean scripted,
      Image image,
      Supplier<SortedMap<String, String>> files,
      NodePlan machine,
      Function<String, Optional<VolumeInfo>> volumes) {
    ContainerSettings settings = ContainerSettings.of(container);
    JsonView host = settings.host();
    var inImage = new ImageChecks(container.task().getSpec().getContainer(), image, files);
    owners(container.task().getSpec().getContainer());
    ResourceChecks.limits(host, machine.host());
    ResourceChecks.devices(host, machine.host());
    inImage.user(host.texts("GroupAdd"));
    if (!IPC_MODES.contains(host.text("IpcMode")) && settings.sharedWith("IpcMode").isEmpty()) {
      throw Errors.unclassified("Invalid IPC mode: %s", host.text("IpcMode"));
    }
    seccompProfile(host);
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME) {
        volumes.apply(mount.getSource()).ifPresent(volume -> boundDirectory(volume, machine));
      }
    }
    MountChecks.tmpfsOptions(host);
    if (host.has("LogConfig")) {
      LogDrivers.onStart(settings, container, image);
    }
    KernelChecks.names(settings);
    Optional<String> limits = ResourceChecks.cgroupError(host, container.id());
    if (limits.isPresent()) {
      throw Errors.ofInit("error setting cgroup config for procHooks process: %s", limits.get());
    }
    KernelChecks.environment(container.task().getSpec().getContainer().getEnvList());
    MountChecks.mounting(host, container);
    KernelChecks.values(settings);
    if (!host.flag("Init") && !(scripted && image.isPublic())) {
      // With an init process, runc starts another program.
      inImage
          .programError()
          .ifPresent(error -> {
            throw Errors.ofRunc("%s", error);
          });
    }
  }

  /** Returns whether the program of a container is known to be missing from its image. */
  public static boolean lacksProgram(Container container, Image image) {
    return new ImageChecks(container.task().getSpec().getContainer(), image, image::files)
        .programError()
        .isPresent();
  }

  /**
   * Returns the command that does what docker-init does if it cannot execute a container's program;
   * empty if it can, or if the files of the image are not known.
   */
  public static Optional<List<String>> initFailure(
      Container container, Image image, Supplier<SortedMap<String, String>> files) {
    return new ImageChecks(container.task().getSpec().getContainer(), image, files).initFailure();
  }

  /** Returns whether an image has only the programs of BusyBox. */
  public static boolean isBusyBox(Image image) {
    return image.isPublic()
        && image
            .origin()
            .filter(name -> name.startsWith("busybox:") || name.startsWith("alpine:"))
            .isPresent();
  }

  /** Returns whether a container of such an image lacks a program. */
  public static boolean isMissingInBusyBox(Container container, Image image, String program) {
    return isBusyBox(image)
        && new ImageChecks(container.task().getSpec().getContainer(), image, image::files)
            .isMissingInBusyBox(program);
  }

  /** Returns the exit code of a container whose start failed with this error. */
  public static int exitCode(EngineException error) {
    return Errors.exitCode(error.getMessage());
  }

  private static void seccompProfile(JsonView host) {
    String profile = "";
    for (String option : host.texts("SecurityOpt")) {
      if (option.startsWith("seccomp")) {
        profile = option.substring("seccomp=".length());
      }
    }
    if (!profile.isEmpty() && !profile.equals("unconfined") && !host.flag("Privileged")) {
      try {
        var _ = Json.parse(profile);
      } catch (JsonException malformed) {
        throw Errors.unclassified("Decoding seccomp profile failed: %s", malformed.getMessage());
      }
    }
  }

  /** The local driver can bind a directory of the machine, which must then exist. */
  private static void boundDirectory(VolumeInfo volume, NodePlan machine) {
    String device = volume.options().getOrDefault("device", "");
    List<String> options = List.of(volume.options().getOrDefault("o", "").split(",", -1));
    if (volume.driver().equals("local")
        && options.contains("bind")
        && device.startsWith("/")
        && !HostPaths.exists(machine.host(), device)) {
      throw Errors.unclassified(
          "error while mounting volume '%s': failed to mount local volume: mount %s:%s, flags:"
              + " 0x1000: no such file or directory",
          volume.mountpoint(), device, volume.mountpoint());
    }
  }

  /**
   * The owner and group of a secret's or config's file must be numbers; names are not looked up.
   */
  private static void owners(ContainerSpec spec) {
    Stream.concat(
            spec.getSecretsList().stream().map(SecretReference::getFile),
            spec.getConfigsList().stream()
                .filter(ConfigReference::hasFile)
                .map(ConfigReference::getFile))
        .flatMap(file -> Stream.of(file.getUid(), file.getGid()))
        .filter(id -> !id.matches("[-+]?[0-9]+"))
        .findFirst()
        .ifPresent(id -> {
          throw Errors.unclassified("strconv.Atoi: parsing \"%s\": invalid syntax", id);
        });
  }
}
