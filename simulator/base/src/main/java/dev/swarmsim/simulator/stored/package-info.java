/**
 * Common parts of stored files: {@link dev.swarmsim.simulator.stored.Build} identifies the writer,
 * {@link dev.swarmsim.simulator.stored.Checksum} detects damage, and {@link
 * dev.swarmsim.simulator.stored.StoredLines} reads JSON Lines files. The packages that write the
 * files define their content; docs/internals/stored-data.md lists all formats. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.stored;
