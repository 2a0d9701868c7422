/**
 * Common parts of stored files: {@link dev.swarmsim.simulator.base.stored.Build} identifies the
 * writer, {@link dev.swarmsim.simulator.base.stored.Checksum} detects damage, {@link
 * dev.swarmsim.simulator.base.stored.ReplacedFile} replaces a file only when the new one is
 * complete, and {@link dev.swarmsim.simulator.base.stored.StoredLines} reads JSON Lines files. The
 * packages that write the files define their content; docs/internals/stored-data.md lists all
 * formats.
 */
package dev.swarmsim.simulator.base.stored;
