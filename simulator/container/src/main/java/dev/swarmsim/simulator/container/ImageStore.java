package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Local images of one machine. The first use of a public image starts a pull, concurrent uses wait
 * for the same pull, and later uses find the image. After a failed pull the next use retries.
 */
public final class ImageStore {
  /** Pulls of public images that have not been turned into images yet, by tag and digest. */
  private final TreeMap<String, Pull> pulls = new TreeMap<>();

  private final TreeMap<String, StoredImage> byId = new TreeMap<>();

  /** Image ids by {@code repository:tag} and {@code repository@digest}. */
  private final TreeMap<String, String> names = new TreeMap<>();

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
   * @param parentId the image from which it was built here; empty for none
   * @param sinceNanos time at which it became available
   */
  public record StoredImage(Image image, String parentId, long sinceNanos) {
    public String id() {
      return image.id();
    }
  }

  /**
   * Pulls a public image unless it is present or already being pulled.
   *
   * @param begin starts a new pull
   */
  public Pull fetch(String image, long nowNanos, Supplier<Pull> begin) {
    settle(nowNanos);
    ImageName name = ImageName.of(image);
    if (names.containsKey(name.pinnedOrTagged())) {
      return new Pull(nowNanos, true);
    }
    boolean hasLayers = hasPulled(name, nowNanos);
    return pulls.computeIfAbsent(
        name.tagged() + name.digest().map(digest -> "@" + digest).orElse(""),
        _ -> hasLayers ? new Pull(nowNanos, true) : begin.get());
  }

  /** Returns whether the public image of a name is here, by its tag or by any digest. */
  public boolean hasPulled(ImageName name, long nowNanos) {
    settle(nowNanos);
    String id = name.imageId();
    return namesOf(id)
        .anyMatch(own -> own.equals(name.tagged()) || own.startsWith(name.repository() + "@"));
  }

  /** Ends the pulls that are due. */
  private void settle(long nowNanos) {
    if (pulls.isEmpty()) {
      return;
    }
    for (String reference : List.copyOf(pulls.keySet())) {
      Pull pull = pulls.get(reference);
      if (pull.readyNanos() <= nowNanos && pulls.remove(reference).succeeds()) {
        ImageName name = ImageName.of(reference);
        addPulled(new PublicImage(name), name, name.manifestDigest(), pull.readyNanos());
      }
    }
  }

  /** Adds an image from a registry. One that was pulled by digest gets no tag. */
  public void addPulled(Image image, ImageName name, String digest, long nowNanos) {
    add(image, "", nowNanos);
    name(image.id(), name.repository() + "@" + digest);
    name(image.id(), name.pinnedOrTagged());
  }

  /** Adds an image without a name, unless it is present. */
  public void add(Image image, String parentId, long nowNanos) {
    byId.putIfAbsent(image.id(), new StoredImage(image, parentId, nowNanos));
  }

  /** Returns the available images, sorted by id. */
  public List<StoredImage> images(long nowNanos) {
    settle(nowNanos);
    return List.copyOf(byId.values());
  }

  /** Returns the layers of all images, by the digest that they have in a registry. */
  public SortedMap<String, Layer> layers(long nowNanos) {
    var layers = new TreeMap<String, Layer>();
    images(nowNanos)
        .forEach(
            stored -> stored.image().layers().forEach(layer -> layers.put(layer.digest(), layer)));
    return layers;
  }

  /** Finds an image by name, digest, id or id prefix. */
  public Optional<StoredImage> find(String reference, long nowNanos) {
    settle(nowNanos);
    return named(ImageName.of(reference).pinnedOrTagged()).or(() -> withIdPrefix(reference));
  }

  private Optional<StoredImage> named(String name) {
    return Optional.ofNullable(names.get(name)).map(byId::get);
  }

  private Optional<StoredImage> withIdPrefix(String reference) {
    String prefix = reference.startsWith("sha256:") ? reference : "sha256:" + reference;
    return Optional.ofNullable(byId.ceilingEntry(prefix))
        .map(Map.Entry::getValue)
        .filter(stored -> !Image.hex(prefix).isEmpty() && stored.id().startsWith(prefix));
  }

  /** Returns the sorted tags of an image. */
  public List<String> tags(String id) {
    return namesOf(id).filter(name -> !name.contains("@")).toList();
  }

  /** Returns the sorted {@code repository@digest} names of an image. */
  public List<String> digests(String id) {
    return namesOf(id).filter(name -> name.contains("@")).toList();
  }

  private Stream<String> namesOf(String id) {
    return names.entrySet().stream()
        .filter(name -> name.getValue().equals(id))
        .map(Map.Entry::getKey);
  }

  /** Gives an image a tag or digest, which any other image loses. */
  public void name(String id, String name) {
    if (byId.containsKey(id)) {
      pulls.remove(name);
      names.put(name, id);
    }
  }

  /** Removes a tag or digest. */
  public void untag(String name) {
    names.remove(name);
  }

  /** Deletes an image that has no names. */
  public void delete(String id) {
    byId.remove(id);
  }

  /** Aborts unfinished pulls when the machine loses power. */
  public void interrupted(long nowNanos) {
    pulls.values().removeIf(pull -> pull.readyNanos() > nowNanos);
  }

  /** Deletes all images when the machine is replaced. */
  public void clear() {
    pulls.clear();
    byId.clear();
    names.clear();
  }
}
