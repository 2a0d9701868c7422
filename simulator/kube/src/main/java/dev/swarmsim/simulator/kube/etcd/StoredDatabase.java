package dev.swarmsim.simulator.kube.etcd;

/**
 * A snapshot, or the database of a copied data directory, in a file.
 *
 * @param entry its path inside the archive at {@code path}; empty for a plain file
 * @param hasHash whether it is a snapshot, which ends with a checksum
 */
public record StoredDatabase(String path, String entry, DatabaseCopy copy, boolean hasHash) {}
