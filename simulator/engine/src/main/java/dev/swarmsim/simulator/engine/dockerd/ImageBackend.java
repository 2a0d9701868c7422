package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.builder.BuildRequest;
import dev.swarmsim.simulator.engine.builder.ImageBuild;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lists, finds, builds, pulls, pushes and prunes the images of one node, and queries the registry.
 */
public final class ImageBackend {
  private static final int UNAUTHORIZED = 401;

  private final Engine engine;
  private final EngineImages images;
  private final VirtualClock clock;

  ImageBackend(Engine engine, VirtualClock clock) {
    this.engine = engine;
    this.images = engine.images();
    this.clock = clock;
  }

  /** An image that a search found. Simulated images have no stars and no description. */
  public record SearchResult(String name, boolean official) {}

  /** Returns the matching images, newest first; intermediate ones only with {@code all}. */
  public List<LocalImage> list(ImageFilter filter, boolean all) {
    return filter.select(
        engine.content().images().stream().filter(local -> all || !local.intermediate()).toList(),
        this::find);
  }

  /** Finds an image by tag, digest, id or id prefix. */
  public ImageInfo find(String reference) {
    return local(reference).info();
  }

  /** Like {@link #find}, with the image's content. */
  public LocalImage local(String reference) {
    return engine
        .content()
        .image(reference)
        .orElseThrow(() ->
            ContainerErrors.noSuchImage(
                reference.contains("sha256:") ? reference : ImageName.of(reference).tagged()));
  }

  /**
   * One line of {@code docker history}.
   *
   * @param id {@code <missing>} unless the intermediate image is on this node
   */
  public record HistoryRow(
      String id, List<String> tags, Image.HistoryEntry entry, long sizeBytes) {}

  /** Returns the history of an image, newest first. */
  public List<HistoryRow> history(String reference) {
    LocalImage top = local(reference);
    Iterator<Layer> layers = top.image().layers().reversed().iterator();
    Optional<LocalImage> stored = Optional.of(top);
    var rows = new ArrayList<HistoryRow>();
    for (Image.HistoryEntry entry : top.image().history().reversed()) {
      Optional<ImageInfo> info = stored.map(LocalImage::info);
      var dated =
          new Image.HistoryEntry(
              info.map(ImageInfo::createdAtNanos).orElse(entry.createdAtNanos()),
              entry.createdBy(),
              entry.comment(),
              entry.hasLayer());
      rows.add(
          new HistoryRow(
              info.map(ImageInfo::id).orElse("<missing>"),
              info.map(ImageInfo::tags).orElse(List.of()),
              dated,
              entry.hasLayer() ? layers.next().sizeBytes() : 0));
      stored = stored.flatMap(child -> engine.content().image(child.parentId()));
    }
    return rows;
  }

  /** Returns the local tags that a name selects: all of its repository unless it has a tag. */
  List<String> tags(String reference) {
    ImageName name = ImageName.of(reference);
    return images.list().stream()
        .flatMap(image -> image.tags().stream())
        .filter(tag ->
            ImageName.isTagged(reference)
                ? tag.equals(name.pinnedOrTagged())
                : ImageName.of(tag).repository().equals(name.repository()))
        .sorted()
        .toList();
  }

  public void tag(String source, String target) {
    requireTag(target);
    images.tag(source, target);
  }

  /** Stores a new image, tags it unless the name is empty, and returns its id. */
  String add(Image image, String parentId, String name) {
    Optional<String> tag = Optional.of(name).filter(given -> !given.isEmpty());
    tag.ifPresent(ImageBackend::requireTag);
    engine.content().add(image, parentId);
    tag.ifPresent(valid -> images.tag(image.id(), valid));
    return image.id();
  }

  /** Prepares a build. Fails here if a tag or the Dockerfile is malformed. */
  public ImageBuild build(BuildRequest request) {
    request.tags().forEach(ImageBackend::requireTag);
    return new ImageBuild(
        request, engine, clock, (base, login, progress) -> pull(base, login).report(progress));
  }

  /** Starts a pull. */
  public ImagePull pull(String reference, RegistryLogin login) {
    requireValid(reference);
    ImageName name = ImageName.of(reference);
    // When /grpc fails, buildx silently tries to run this image, and prints only the pull's error.
    if (name.tagged().startsWith("moby/buildkit:buildx-")) {
      throw ContainerErrors.noBuildKit();
    }
    return new ImagePull(name, engine.registries().pull(reference, login));
  }

  /** Pushes a tag, or all tags of a repository. */
  public CompletableFuture<Void> push(
      String reference, RegistryLogin login, Consumer<ImageProgress> progress) {
    requireValid(reference);
    ImageName name = ImageName.of(reference);
    progress.accept(
        new ImageProgress.Status(
            "", "The push refers to repository [" + RegistryAddress.qualified(name) + "]"));
    List<String> tags = tags(reference);
    if (tags.isEmpty()) {
      return CompletableFuture.failedFuture(
          new EngineException(
              404,
              tags(name.repository()).isEmpty()
                  ? "An image does not exist locally with the tag: " + name.repository()
                  : "tag does not exist: " + name.tagged()));
    }
    CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
    for (String tag : tags) {
      chain = chain.thenCompose(_ -> engine.registries().push(ImageName.of(tag), login, progress));
    }
    return chain;
  }

  /** Verifies credentials. Registries outside the simulation accept any. */
  public CompletableFuture<Void> login(RegistryLogin login) {
    return engine.registries().login(login);
  }

  /** Returns the digest of an image that needs no credentials. */
  public CompletableFuture<String> digest(String reference) {
    return digest(reference, RegistryLogin.NONE);
  }

  /** Returns the digest that the registry has for an image. */
  public CompletableFuture<String> digest(String reference, RegistryLogin login) {
    requireValid(reference);
    return engine.registries().digest(reference, login);
  }

  /** Returns the platforms that the registry lists for an image. */
  public List<CpuPlatform> platforms(String reference) {
    return engine.listedPlatformsOf(reference);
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
        .<List<SearchResult>>thenApply(_ -> matches ? List.of(result) : List.of())
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof EngineException error
                    && (error.status() == UNAUTHORIZED || error.status() == 404)
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.failedFuture(failure));
  }

  /** Removes the unused images that match; tagged ones only with {@code dangling=false}. */
  public List<EngineImages.Removal> prune(Filters filters) {
    var filter = new PruneFilter(filters, clock, "dangling", "label", "label!", "until");
    filters.allowBooleans("dangling");
    return images.prune(
        !filters.matchesBoolean("dangling", true),
        image ->
            filter.matches(
                local(image.id()).image().config().process().getLabelsMap(),
                image.createdAtNanos()));
  }

  static void requireTag(String reference) {
    requireValid(reference);
    if (reference.contains("@")) {
      throw DaemonErrors.invalid("refusing to create a tag with a digest reference");
    }
  }

  /** Rejects a malformed image name. */
  public static void requireValid(String reference) {
    String error = ImageNameValidator.errorMessage(reference);
    if (!error.isEmpty()) {
      throw DaemonErrors.invalid(error);
    }
  }
}
