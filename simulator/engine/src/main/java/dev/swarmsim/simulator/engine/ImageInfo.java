package dev.swarmsim.simulator.engine;

import java.util.List;

/**
 * An image on a node.
 *
 * @param id {@code sha256:} and 64 hexadecimal digits
 * @param tags such as {@code nginx:1.27}, sorted
 * @param digests registry references, such as {@code nginx@sha256:...}
 * @param createdAtNanos the virtual time of its creation; if that is unknown, of its pull
 * @param containers the number of containers on this node that use it
 */
public record ImageInfo(
    String id,
    List<String> tags,
    List<String> digests,
    long createdAtNanos,
    long sizeBytes,
    int containers) {
  public ImageInfo {
    tags = List.copyOf(tags);
    digests = List.copyOf(digests);
  }
}
