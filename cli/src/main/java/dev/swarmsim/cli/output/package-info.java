/**
 * Writes output files and directories. {@code ReportSink} writes to a file or to standard output.
 * Internal: not a supported API.
 */
package dev.swarmsim.cli.output;
