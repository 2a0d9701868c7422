package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryLogin;
import java.util.concurrent.CompletableFuture;

/** What the service and stack commands do about an image before they send a spec. */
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
    ServiceSpec prepared = login.attachTo(spec, previous);
    if (!resolve
        || image.equals(previous.getTask().getContainer().getImage())
        || !context.engine().needsPush(image)) {
      return CompletableFuture.completedFuture(prepared);
    }
    return context
        .engine()
        .registries()
        .digest(image, login)
        .handle(
            (digest, failure) -> {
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
}
