/**
 * The commands under "Learn" in the help: {@code demo}, {@code lesson}, {@code explain}, {@code
 * compare} and {@code quorum}. Internal: not a supported API.
 */
package dev.swarmsim.cli.learn;
