package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ImageManifest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * The push of one tag: layers from the top down, then the configuration, then the manifest. A push
 * that breaks leaves its finished layers in the registry, and no tag.
 *
 * @param mountSource returns another repository of the registry that is known to have a layer
 * @param sleep waits in virtual time
 */
public record ImagePush(
    RegistryClient client,
    ImageName name,
    Image image,
    Function<Layer, Optional<String>> mountSource,
    LongFunction<CompletableFuture<Void>> sleep,
    Consumer<ImageProgress> progress) {
  private static final long LAYER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** 100 MB/s. */
  private static final long NANOS_PER_BYTE = 10;

  /** As in moby, distribution/xfer/upload.go. */
  private static final int MAX_ATTEMPTS = 5;

  private static final int RETRY_SECONDS = 5;

  /** Runs the push and returns the digest of the manifest. */
  public CompletableFuture<String> run() {
    Optional<String> denial;
    try {
      denial = client.pushDenial(name);
    } catch (EngineException unreachable) {
      return sleep
          .apply(RegistryClient.delayNanos(unreachable))
          .thenCompose(_ -> CompletableFuture.failedFuture(unreachable));
    }
    List<Layer> layers = image.layers().reversed();
    layers.forEach(layer -> report(layer, "Preparing"));
    if (denial.isPresent()) {
      return CompletableFuture.failedFuture(new EngineException(401, denial.get()));
    }
    CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
    for (Layer layer : layers) {
      chain = chain.thenCompose(_ -> attempt(layer, 1)).thenAccept(status -> report(layer, status));
    }
    return chain.thenApply(_ -> finish());
  }

  private void report(Layer layer, String status) {
    progress.accept(new ImageProgress.Status(Image.shortId(layer.diffId()), status));
  }

  private CompletableFuture<String> attempt(Layer layer, int number) {
    return sleep
        .apply(LAYER_NANOS)
        .thenCompose(_ -> upload(layer))
        .exceptionallyCompose(failure -> {
          if (number == MAX_ATTEMPTS || !(failure.getCause() instanceof EngineException error)) {
            return CompletableFuture.failedFuture(failure);
          }
          int seconds = number * RETRY_SECONDS;
          report(layer, "Retrying in " + seconds + " seconds");
          return sleep
              .apply(RegistryClient.delayNanos(error) + TimeUnit.SECONDS.toNanos(seconds))
              .thenCompose(_ -> attempt(layer, number + 1));
        });
  }

  private CompletableFuture<String> upload(Layer layer) {
    if (client.hasBlob(name, layer.digest())) {
      return CompletableFuture.completedFuture("Layer already exists");
    }
    Optional<String> from = mountSource.apply(layer);
    Optional<String> location = client.beginUpload(name, layer.digest(), from);
    if (location.isEmpty()) {
      return CompletableFuture.completedFuture("Mounted from " + from.orElseThrow());
    }
    return sleep
        .apply(Math.min(layer.sizeBytes(), Tar.MAX_BYTES) * NANOS_PER_BYTE)
        .thenApply(_ -> {
          client.finishUpload(location.get(), layer.blob());
          return "Pushed";
        });
  }

  private String finish() {
    client
        .beginUpload(name, FileContent.digest(image.document()), Optional.empty())
        .ifPresent(location -> client.finishUpload(location, image.document()));
    String manifest = ImageManifest.write(image);
    client.putManifest(name, manifest);
    String digest = FileContent.digest(manifest);
    progress.accept(
        new ImageProgress.Status(
            "", name.tag() + ": digest: " + digest + " size: " + manifest.length()));
    progress.accept(
        new ImageProgress.Aux(
            new JsonObject()
                .put("Tag", name.tag())
                .put("Digest", digest)
                .put("Size", manifest.length())
                .build()));
    return digest;
  }
}
