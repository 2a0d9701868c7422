package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.ImageName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Local images of one machine. The first use of an image starts a pull, concurrent uses wait for
 * the same pull, and later uses find the image. After a failed pull the next use retries.
 */
public final class ImageStore {
  private final TreeMap<String, Pull> pulls = new TreeMap<>();

  /** Names added by {@code docker tag}, and the images that they refer to. */
  private final TreeMap<String, Tag> tags = new TreeMap<>();

  private record Tag(ImageName content, long sinceNanos) {}

  /**
   * An image pull, running or finished.
   *
   * @param readyNanos time at which it ends
   * @param succeeds whether the image is available afterwards
   */
  public record Pull(long readyNanos, boolean succeeds) {}

  /**
   * A local image.
   *
   * @param content the name under which it was pulled, which determines its id
   * @param tags its local names; never empty
   * @param sinceNanos time at which it became available
   */
  public record Image(ImageName content, SortedSet<String> tags, long sinceNanos) {
    /** Returns the image id. */
    public String id() {
      return content.imageId();
    }
  }

  /**
   * Pulls an image unless it is present or already being pulled.
   *
   * @param begin starts a new pull
   */
  public Pull fetch(String image, long nowNanos, Supplier<Pull> begin) {
    String name = ImageName.of(image).tagged();
    if (tags.containsKey(name)) {
      return new Pull(nowNanos, true);
    }
    Pull known = pulls.get(name);
    if (known != null && (known.succeeds() || known.readyNanos() > nowNanos)) {
      return known;
    }
    Pull pull = begin.get();
    pulls.put(name, pull);
    return pull;
  }

  /** Returns the available images, sorted by their first tag. */
  public List<Image> images(long nowNanos) {
    var byId = new TreeMap<String, Image>();
    pulls.forEach(
        (name, pull) -> {
          if (pull.succeeds() && pull.readyNanos() <= nowNanos) {
            add(byId, name, ImageName.of(name), pull.readyNanos());
          }
        });
    tags.forEach((name, kept) -> add(byId, name, kept.content(), kept.sinceNanos()));
    return byId.values().stream()
        .sorted((one, other) -> one.tags().first().compareTo(other.tags().first()))
        .toList();
  }

  private static void add(
      Map<String, Image> byId, String name, ImageName content, long sinceNanos) {
    byId.computeIfAbsent(content.imageId(), id -> new Image(content, new TreeSet<>(), sinceNanos))
        .tags()
        .add(name);
  }

  /** Finds an image by name, digest, id or id prefix. */
  public Optional<Image> find(String reference, long nowNanos) {
    List<Image> all = images(nowNanos);
    ImageName name = ImageName.of(reference);
    Optional<Image> named =
        all.stream()
            .filter(
                image ->
                    image.tags().contains(name.tagged())
                        || (name.digest().isPresent()
                            && image.content().repository().equals(name.repository())
                            && name.digest().get().equals(image.content().manifestDigest())))
            .findFirst();
    if (named.isPresent() || reference.isEmpty()) {
      return named;
    }
    String idPrefix = reference.startsWith("sha256:") ? reference : "sha256:" + reference;
    return all.stream().filter(image -> image.id().startsWith(idPrefix)).findFirst();
  }

  /** Tags an image, removing the tag from any other image. */
  public void tag(Image image, String name, long nowNanos) {
    String tagged = ImageName.of(name).tagged();
    if (!image.tags().contains(tagged)) {
      pulls.remove(tagged);
      tags.put(tagged, new Tag(image.content(), nowNanos));
    }
  }

  /** Removes a tag. Removing the last tag deletes the image. */
  public void untag(String name) {
    String tagged = ImageName.of(name).tagged();
    pulls.remove(tagged);
    tags.remove(tagged);
  }

  /** Aborts unfinished pulls when the machine loses power. */
  public void interrupted(long nowNanos) {
    pulls.values().removeIf(pull -> pull.readyNanos() > nowNanos);
  }

  /** Deletes all images when the machine is replaced. */
  public void clear() {
    pulls.clear();
    tags.clear();
  }
}
