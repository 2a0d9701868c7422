/**
 * Bounds on work that users choose. Every regular expression or glob of a user that needs a regex
 * engine goes through {@link dev.swarmsim.simulator.base.bounded.GoRegexp}; {@code java.util.regex}
 * is for fixed patterns only, because it backtracks.
 */
package dev.swarmsim.simulator.base.bounded;
