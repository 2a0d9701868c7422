package dev.swarmsim.simulator.container.shell;

import java.util.Optional;

/**
 * A write or deletion of a file by a process.
 *
 * @param atNanos virtual time of the change
 * @param path the file, or a directory that was deleted with its files
 * @param text the new content; empty for a deletion
 */
public record FileChange(long atNanos, String path, Optional<String> text) {}
