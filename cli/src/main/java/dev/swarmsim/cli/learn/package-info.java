/**
 * The commands under "Learn and teach" in the help: {@code demo}, {@code lesson}, {@code compare}
 * and {@code quorum}.
 */
package dev.swarmsim.cli.learn;
