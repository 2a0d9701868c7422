/**
 * Files as the simulation keeps them, and their conversion to and from tar archives.
 *
 * <p>A file tree is a sorted map from absolute paths to contents ({@link FileTrees}). A content is
 * a string, which {@link FileContent} also uses for binary data, links and files that are too large
 * to keep. {@link Tar} reads an archive of any size within an {@link ArchiveBudget}, and writes the
 * same bytes for the same tree. {@link ArchiveFiles} streams a tar or zip archive without keeping
 * it, and verifies its checksums.
 *
 * <p>Owners, modes and times are not kept. Only {@code ArchiveFiles} reads real files.
 */
package dev.swarmsim.simulator.base.archive;
