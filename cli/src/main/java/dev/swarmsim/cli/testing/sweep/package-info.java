/**
 * The command {@code sweep}, and the processes of the program that it tests. The search itself is
 * in the server's package {@code sweep}. Internal: not a supported API.
 */
package dev.swarmsim.cli.testing.sweep;
