/**
 * The commands under "Other" in the help: {@code help}, {@code list}, {@code completion} and {@code
 * version}; also the messages for a wrong command line.
 */
package dev.swarmsim.cli.help;
