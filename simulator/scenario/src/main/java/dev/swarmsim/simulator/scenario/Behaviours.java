package dev.swarmsim.simulator.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Container behaviours by image and by service. Its successor is {@link ContainerBehaviours}.
 *
 * @param images by image as the file names it, with or without a tag
 * @param services by service; these take precedence
 */
public record Behaviours(
    SortedMap<String, Behaviour> images, SortedMap<String, Behaviour> services) {
  /**
   * Separates an image from a platform in an extra key of {@link #images}, as this record was
   * released. {@link #toContainerBehaviours} removes these keys, so no other code sees them.
   */
  private static final String BUILT_FOR = " for ";

  public Behaviours {
    images = Collections.unmodifiableSortedMap(new TreeMap<>(images));
    services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
  }

  /** Returns behaviours in which every container is {@link Behaviour#standard()}. */
  public static Behaviours standard() {
    return new Behaviours(new TreeMap<>(), new TreeMap<>());
  }

  /**
   * Looks up a behaviour by service, then by image with tag, then by image without tag. The default
   * is {@link Behaviour#standard()}.
   *
   * @param image as the service names it, {@code nginx:1.27@sha256:...}; the registry {@code
   *     docker.io/library/} may be left out on either side
   */
  public Behaviour of(String service, String image) {
    return toContainerBehaviours().of(service, image);
  }

  /** Returns the platforms that an image is built for; empty for all. */
  public List<CpuPlatform> platforms(String image) {
    return toContainerBehaviours().platforms(image);
  }

  /** Returns the same behaviours as their successor. */
  public ContainerBehaviours toContainerBehaviours() {
    var plain = new TreeMap<>(images);
    var platforms = new TreeMap<String, List<CpuPlatform>>();
    for (String image : images.keySet()) {
      for (CpuPlatform platform : CpuPlatform.values()) {
        if (plain.remove(image + BUILT_FOR + platform) != null) {
          platforms.computeIfAbsent(image, _ -> new ArrayList<>()).add(platform);
        }
      }
    }
    return ContainerBehaviours.standard()
        .but()
        .images(plain)
        .services(services)
        .platforms(platforms)
        .build();
  }

  static Behaviours of(ContainerBehaviours successor) {
    var images = new TreeMap<>(successor.images());
    successor
        .platforms()
        .forEach((image, built) ->
            built.forEach(
                platform -> images.put(image + BUILT_FOR + platform, Behaviour.standard())));
    return new Behaviours(images, successor.services());
  }
}
