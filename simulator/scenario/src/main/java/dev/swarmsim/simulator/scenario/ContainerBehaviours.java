package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Container behaviours by image and by service. */
public final class ContainerBehaviours {
  private final SortedMap<String, Behaviour> images;
  private final SortedMap<String, Behaviour> services;
  private final SortedMap<String, List<CpuPlatform>> platforms;

  private ContainerBehaviours(Builder from) {
    images = Collections.unmodifiableSortedMap(new TreeMap<>(from.images));
    services = Collections.unmodifiableSortedMap(new TreeMap<>(from.services));
    var ofKnownImages = new TreeMap<String, List<CpuPlatform>>();
    from.platforms.forEach((image, built) -> {
      if (images.containsKey(image) && !built.isEmpty()) {
        ofKnownImages.put(image, built.stream().distinct().sorted().toList());
      }
    });
    platforms = Collections.unmodifiableSortedMap(ofKnownImages);
  }

  /** Returns behaviours in which every container is {@link Behaviour#standard()}. */
  public static ContainerBehaviours standard() {
    return new Builder().build();
  }

  /** Returns a builder initialized from these behaviours. */
  public Builder but() {
    return new Builder().images(images).services(services).platforms(platforms);
  }

  /** Returns the behaviours by image as the file names it, with or without a tag. */
  public SortedMap<String, Behaviour> images() {
    return images;
  }

  /** Returns the behaviours by service, which take precedence. */
  public SortedMap<String, Behaviour> services() {
    return services;
  }

  /** Returns the platforms of those keys of {@link #images} that are not built for all. */
  public SortedMap<String, List<CpuPlatform>> platforms() {
    return platforms;
  }

  /**
   * Looks up a behaviour by service, then by image with tag, then by image without tag. The default
   * is {@link Behaviour#standard()}.
   *
   * @param image as the service names it, {@code nginx:1.27@sha256:...}; the registry {@code
   *     docker.io/library/} may be left out on either side
   */
  public Behaviour of(String service, String image) {
    Behaviour byService = services.get(service);
    if (byService != null) {
      return byService;
    }
    String name = familiar(image);
    Behaviour best = byImage(name);
    if (best == null) {
      best = byImage(withoutTag(name));
    }
    return best == null ? Behaviour.standard() : best;
  }

  /** Returns the platforms that an image is built for; empty for all. */
  public List<CpuPlatform> platforms(String image) {
    String name = familiar(image);
    return Stream.of(name, withoutTag(name))
        .flatMap(
            spelling -> platforms.keySet().stream().filter(key -> familiar(key).equals(spelling)))
        .findFirst()
        .map(key -> platforms.get(key))
        .orElse(List.of());
  }

  private Behaviour byImage(String name) {
    for (var entry : images.entrySet()) {
      if (familiar(entry.getKey()).equals(name)) {
        return entry.getValue();
      }
    }
    return null;
  }

  private static String familiar(String image) {
    int digest = image.indexOf('@');
    String name = digest < 0 ? image : image.substring(0, digest);
    for (String prefix : new String[] {"docker.io/library/", "docker.io/"}) {
      if (name.startsWith(prefix)) {
        return name.substring(prefix.length());
      }
    }
    return name;
  }

  private static String withoutTag(String image) {
    int colon = image.lastIndexOf(':');
    return colon > image.lastIndexOf('/') ? image.substring(0, colon) : image;
  }

  private List<Object> fields() {
    return List.of(images, services, platforms);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ContainerBehaviours that && fields().equals(that.fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  @Override
  public String toString() {
    return "ContainerBehaviours" + fields();
  }

  /** Builder for {@link ContainerBehaviours}. */
  public static final class Builder {
    private SortedMap<String, Behaviour> images = new TreeMap<>();
    private SortedMap<String, Behaviour> services = new TreeMap<>();
    private SortedMap<String, List<CpuPlatform>> platforms = new TreeMap<>();

    private Builder() {}

    /** Builds the behaviours. An image that is not among their images has no platforms. */
    public ContainerBehaviours build() {
      return new ContainerBehaviours(this);
    }

    /** Sets {@link ContainerBehaviours#images()}. */
    public Builder images(SortedMap<String, Behaviour> value) {
      images = value;
      return this;
    }

    /** Sets {@link ContainerBehaviours#services()}. */
    public Builder services(SortedMap<String, Behaviour> value) {
      services = value;
      return this;
    }

    /** Sets {@link ContainerBehaviours#platforms()}. */
    public Builder platforms(SortedMap<String, List<CpuPlatform>> value) {
      platforms = value;
      return this;
    }
  }
}
