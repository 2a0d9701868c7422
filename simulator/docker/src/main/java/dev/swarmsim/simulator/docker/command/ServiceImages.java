package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What the service and stack commands do about an image before they send a spec.
 *
 * <p>Unlike docker, they ask a registry for a digest only for an image that must be pushed first.
 * So no other image causes the warning.
 */
public final class ServiceImages {
  private ServiceImages() {}

  /**
   * Attaches the user's credentials if requested, and warns if a new image was not pushed.
   *
   * @param previous the current spec; the default instance for a new service
   */
  public static CompletableFuture<ServiceSpec> prepare(
      CommandContext context,
      ServiceSpec spec,
      ServiceSpec previous,
      boolean withAuth,
      boolean resolve) {
    String image = spec.getTask().getContainer().getImage();
    RegistryLogin login = withAuth ? context.login(image) : RegistryLogin.NONE;
    boolean asksRegistry = resolve && !image.equals(previous.getTask().getContainer().getImage());
    ServiceSpec attached = login.attachTo(spec, previous);
    ServiceSpec prepared = resolve ? withPlatforms(context, attached, previous) : attached;
    if (!asksRegistry || !context.engine().needsPush(image)) {
      return CompletableFuture.completedFuture(prepared);
    }
    return context
        .engine()
        .registries()
        .digest(image, login)
        .handle((_, failure) -> {
          if (failure != null) {
            context.printError(
"""
image %1$s could not be accessed on a registry to record
its digest. Each node will access %1$s independently,
possibly leading to different nodes running different
versions of the image.
"""
                    .formatted(ImageName.of(image).tagged()));
          }
          return prepared;
        });
  }

  /**
   * Restricts the placement to the image's platforms, if the scenario names them. As in Docker,
   * {@code arm} is sent without an architecture, because nodes report variants such as armv7l; it
   * then matches every node (moby, {@code client/service_create.go}).
   */
  private static ServiceSpec withPlatforms(
      CommandContext context, ServiceSpec spec, ServiceSpec previous) {
    List<CpuPlatform> platforms =
        context.engine().platformsOf(spec.getTask().getContainer().getImage());
    String before = previous.getTask().getContainer().getImage();
    boolean sameImage = before.equals(spec.getTask().getContainer().getImage());
    if (platforms.isEmpty()
        && (before.isEmpty() || context.engine().platformsOf(before).isEmpty())) {
      return spec;
    }
    var changed = spec.toBuilder();
    var placement = changed.getTaskBuilder().getPlacementBuilder().clearPlatforms();
    if (sameImage) {
      placement.addAllPlatforms(previous.getTask().getPlacement().getPlatformsList());
    } else {
      for (CpuPlatform platform : platforms) {
        placement
            .addPlatformsBuilder()
            .setOs("linux")
            .setArchitecture(platform == CpuPlatform.ARM_V7 ? "" : platform.architecture());
      }
    }
    return changed.build();
  }
}
