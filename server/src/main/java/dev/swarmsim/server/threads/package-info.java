/**
 * Runs live worlds on threads. {@link dev.swarmsim.server.threads.ThreadedHost} is the {@link
 * dev.swarmsim.server.live.WorldHost} of every program on a JVM. It is separate from {@code live},
 * because that package also runs in a browser, which has no threads.
 */
package dev.swarmsim.server.threads;
