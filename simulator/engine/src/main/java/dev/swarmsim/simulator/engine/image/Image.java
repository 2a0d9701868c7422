package dev.swarmsim.simulator.engine.image;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The content of an image, independent of its names and of the nodes that have it. */
public interface Image {
  /**
   * One line of {@code docker history}.
   *
   * @param createdAtNanos virtual time; negative before the simulation began
   * @param hasLayer false if the instruction changed no file
   */
  record HistoryEntry(long createdAtNanos, String createdBy, String comment, boolean hasLayer) {}

  /** Returns {@code sha256:} and 64 hexadecimal digits. */
  String id();

  ImageConfig config();

  /** Returns the layers, lowest first. */
  List<Layer> layers();

  /** Returns the history, oldest first. */
  List<HistoryEntry> history();

  /** Returns the configuration file that registries and saved archives hold. */
  String document();

  /** Returns the files whose paths are known. Those of public images are not. */
  SortedMap<String, String> files();

  /**
   * Returns the name of the public image that this one is or extends, such as {@code nginx:latest}.
   */
  Optional<String> origin();

  /** Returns whether this is an unchanged public image, which was derived from its name. */
  boolean isPublic();

  default long createdAtNanos() {
    return history().isEmpty() ? 0 : history().getLast().createdAtNanos();
  }

  default long sizeBytes() {
    return layers().stream().mapToLong(Layer::sizeBytes).sum();
  }

  /** Returns the digits of an id or digest. */
  static String hex(String digest) {
    return digest.substring(digest.indexOf(':') + 1);
  }

  /** Returns the first 12 digits of an id or digest. */
  static String shortId(String digest) {
    return hex(digest).substring(0, Math.min(12, hex(digest).length()));
  }
}
