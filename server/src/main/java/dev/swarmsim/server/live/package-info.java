/**
 * Runs a simulated world in real time. Start at {@link dev.swarmsim.server.live.LiveWorld}: one
 * thread owns the world, and other threads post tasks to it.
 *
 * <p>A live world is the same world as in a scenario run; the real clock only decides when the next
 * event runs. It starts at the virtual time that gives it today's date. No other product code links
 * virtual time to real time, so the modules below {@code server} stay deterministic. This package
 * neither handles HTTP nor records requests. A browser runs it too, so it creates no thread: the
 * caller supplies a {@link dev.swarmsim.server.live.WorldHost}.
 */
package dev.swarmsim.server.live;
