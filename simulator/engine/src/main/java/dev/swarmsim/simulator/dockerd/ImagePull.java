package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.ImageName;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** A pull in progress, and its progress messages. Every simulated image has one layer. */
public final class ImagePull {
  private static final int LAYER_DIGITS = 12;

  private final ImageName name;
  private final EngineImages.Pull pull;

  ImagePull(ImageName name, EngineImages.Pull pull) {
    this.name = name;
    this.pull = pull;
  }

  /** Completes when there is progress to report. A pull that the registry rejects fails here. */
  public CompletableFuture<Void> accepted() {
    return pull.refusal().isPresent()
        ? pull.done().thenAccept(image -> {})
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Reports progress until the pull ends.
   *
   * @param progress receives the tag or layer, which may be empty, and its status
   */
  public CompletableFuture<?> follow(BiConsumer<String, String> progress) {
    String repository = name.repository();
    String layer = name.imageId().replace("sha256:", "").substring(0, LAYER_DIGITS);
    progress.accept(
        name.tag(), "Pulling from " + (repository.contains("/") ? "" : "library/") + repository);
    if (!pull.here()) {
      progress.accept(layer, "Pulling fs layer");
    }
    return pull.done()
        .thenRun(
            () -> {
              if (!pull.here()) {
                progress.accept(layer, "Pull complete");
              }
              progress.accept("", "Digest: " + name.manifestDigest());
              String status = pull.here() ? "Image is up to date" : "Downloaded newer image";
              progress.accept("", "Status: " + status + " for " + name.tagged());
            });
  }
}
