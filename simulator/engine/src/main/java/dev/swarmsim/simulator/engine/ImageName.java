package dev.swarmsim.simulator.engine;

import java.util.Optional;

/**
 * An image reference: {@code nginx}, {@code docker.io/library/nginx:1.27}, {@code
 * registry:5000/team/app:v1@sha256:...}.
 *
 * @param repository the short form without the default registry, such as {@code nginx}
 * @param tag defaults to {@code latest}; beside a digest, it only selects the made-up content
 * @param digest {@code sha256:...}, if given
 */
public record ImageName(String repository, String tag, Optional<String> digest) {
  private static final String[] DEFAULT_PREFIXES = {"docker.io/library/", "docker.io/", "library/"};

  /** Parses a reference without validating it. */
  public static ImageName of(String text) {
    int at = text.indexOf('@');
    String name = withoutDigest(text);
    int colon = name.lastIndexOf(':');
    boolean tagged = isTagged(name);
    String repository = tagged ? name.substring(0, colon) : name;
    for (String prefix : DEFAULT_PREFIXES) {
      if (repository.startsWith(prefix)) {
        repository = repository.substring(prefix.length());
        break;
      }
    }
    return new ImageName(
        repository,
        tagged ? name.substring(colon + 1) : "latest",
        at < 0 ? Optional.empty() : Optional.of(text.substring(at + 1)));
  }

  /** Shortens a reference for docker's tables, dropping the digest if it has a tag. */
  public static String inTable(String text) {
    return isTagged(withoutDigest(text)) ? of(text).tagged() : text;
  }

  private static String withoutDigest(String text) {
    int at = text.indexOf('@');
    return at < 0 ? text : text.substring(0, at);
  }

  /** Returns whether a reference names a tag or digest. */
  public static boolean isTagged(String name) {
    return name.lastIndexOf(':') > name.lastIndexOf('/');
  }

  /** Returns repository and tag, such as {@code nginx:latest}. */
  public String tagged() {
    return repository + ":" + tag;
  }

  /** Returns the registry digest. It is derived from the name unless the reference has one. */
  public String manifestDigest() {
    return digest.orElseGet(() -> Digests.of("manifest " + tagged()));
  }

  /** Returns the image id, derived from the name and therefore equal on all nodes. */
  public String imageId() {
    return Digests.of(tagged());
  }

  /** Returns a size between 5 and 205 MB, derived from the name. */
  public long sizeBytes() {
    return 5_000_000 + Math.floorMod(Digests.mixed(tagged()), 200_000_000L);
  }

  /** Returns repository and digest if there is a digest, otherwise {@link #tagged}. */
  public String pinnedOrTagged() {
    return digest.map(known -> repository + "@" + known).orElseGet(this::tagged);
  }
}
