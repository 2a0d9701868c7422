/**
 * Writes output files and directories. {@code ReplacedFile} replaces a file only when the new one
 * is complete; {@code ReportSink} writes to a file or to standard output. Internal: not a supported
 * API.
 */
package dev.swarmsim.cli.output;
