package dev.swarmsim.simulator.base.archive;

/**
 * How much of an archive's content is kept in memory. Beyond it, the largest files keep only their
 * size and digest.
 *
 * @param fileBytes limit for one file; if above 1 MiB, it applies after compression
 * @param totalBytes limit for all files together
 */
public record ArchiveBudget(int fileBytes, int totalBytes) {
  /** For build contexts and copied files. */
  public static final ArchiveBudget FILES = new ArchiveBudget(1 << 20, 8 << 20);

  /** For saved images, layers and the blobs of a registry. */
  public static final ArchiveBudget IMAGES = new ArchiveBudget(16 << 20, 32 << 20);
}
