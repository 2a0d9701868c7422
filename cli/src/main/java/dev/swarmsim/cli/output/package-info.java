/**
 * Writes output files and directories. {@code ReportSink} writes to a file or to standard output.
 */
package dev.swarmsim.cli.output;
