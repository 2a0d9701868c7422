/**
 * Bounds on work that users choose. Every regular expression or glob of a user that needs a regex
 * engine goes through {@link dev.swarmsim.simulator.bounded.GoRegexp}; {@code java.util.regex} is
 * for fixed patterns only, because it backtracks. Internal: not a supported API.
 */
package dev.swarmsim.simulator.bounded;
