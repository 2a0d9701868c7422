package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.EngineRegistries;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.RegistryAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A pull in progress, and its progress messages. */
public final class ImagePull {
  private final ImageName name;
  private final EngineRegistries.ImageTransfer pull;

  ImagePull(ImageName name, EngineRegistries.ImageTransfer pull) {
    this.name = name;
    this.pull = pull;
  }

  /** Completes when there is progress to report. A pull that the registry rejects fails here. */
  public CompletableFuture<Void> accepted() {
    return pull.refusal().isPresent()
        ? pull.done().thenAccept(_ -> {})
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Reports progress until the pull ends.
   *
   * @param progress receives the tag or layer, which may be empty, and its status
   */
  public CompletableFuture<?> follow(BiConsumer<String, String> progress) {
    progress.accept(name.digest().orElse(name.tag()), "Pulling from " + RegistryAddress.path(name));
    pull.layers()
        .forEach(layer ->
            progress.accept(
                layer.getKey(), layer.getValue() ? "Already exists" : "Pulling fs layer"));
    return pull.done()
        .thenRun(() -> {
          pull.layers().stream()
              .filter(layer -> !layer.getValue())
              .forEach(layer -> progress.accept(layer.getKey(), "Pull complete"));
          progress.accept("", "Digest: " + pull.digest());
          String status = pull.upToDate() ? "Image is up to date" : "Downloaded newer image";
          progress.accept("", "Status: " + status + " for " + name.pinnedOrTagged());
        });
  }

  /** Waits until the pull is accepted, then reports its progress. */
  public CompletableFuture<?> report(Consumer<ImageProgress> progress) {
    return accepted()
        .thenCompose(
            _ -> follow((id, status) -> progress.accept(new ImageProgress.Status(id, status))));
  }
}
