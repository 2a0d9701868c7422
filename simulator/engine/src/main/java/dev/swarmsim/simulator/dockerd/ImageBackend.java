package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Lists, finds, pulls and prunes the images of one node, and queries the registry. */
public final class ImageBackend {
  private static final int UNAUTHORIZED = 401;

  private final EngineImages images;
  private final VirtualClock clock;

  ImageBackend(EngineImages images, VirtualClock clock) {
    this.images = images;
    this.clock = clock;
  }

  /** An image that a search found. Simulated images have no stars and no description. */
  public record SearchResult(String name, boolean official) {}

  public List<ImageInfo> list(ImageFilter filter) {
    return filter.select(images.list(), this::find);
  }

  /** Finds an image by tag, digest, id or id prefix. */
  public ImageInfo find(String reference) {
    return images
        .find(reference)
        .orElseThrow(
            () ->
                ContainerRefusals.noSuchImage(
                    reference.contains("sha256:") ? reference : ImageName.of(reference).tagged()));
  }

  /** Starts a pull. */
  public ImagePull pull(String reference) {
    requireValid(reference);
    return new ImagePull(ImageName.of(reference), images.pull(reference));
  }

  /** Returns the digest that the registry has for an image. */
  public CompletableFuture<String> digest(String reference) {
    requireValid(reference);
    return images.digest(reference);
  }

  /** Searches the registry, which has either an image with exactly that name or no match. */
  public CompletableFuture<List<SearchResult>> search(String term, Filters filters) {
    filters.allowKeys("is-automated", "is-official", "stars");
    filters.allowBooleans("is-automated");
    filters.allowBooleans("is-official");
    filters.allowValues(
        "stars",
        value -> value.matches("-?\\d{1,9}"),
        value -> DaemonErrors.invalidFilter("stars=" + value));
    var result = new SearchResult(term, !term.contains("/"));
    boolean matches =
        filters.matchesBoolean("is-automated", false)
            && filters.matchesBoolean("is-official", result.official())
            && filters.matches("stars", min -> Integer.parseInt(min) <= 0);
    return digest(term)
        .<List<SearchResult>>thenApply(digest -> matches ? List.of(result) : List.of())
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof EngineException error
                        && error.status() == UNAUTHORIZED
                    ? CompletableFuture.completedFuture(List.of())
                    : CompletableFuture.failedFuture(failure));
  }

  /** Removes the unused images that match; tagged ones only with {@code dangling=false}. */
  public List<EngineImages.Removal> prune(Filters filters) {
    var filter = new PruneFilter(filters, clock, "dangling", "label", "label!", "until");
    filters.allowBooleans("dangling");
    return images.prune(
        !filters.matchesBoolean("dangling", true),
        image -> filter.matches(Map.of(), image.createdAtNanos()));
  }

  private static void requireValid(String reference) {
    String error = ImageNameValidator.errorMessage(reference);
    if (!error.isEmpty()) {
      throw DaemonErrors.invalid(error);
    }
  }
}
