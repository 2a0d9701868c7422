/**
 * Serves a simulated swarm to real clients. Start at {@link dev.swarmsim.server.EngineServer},
 * which opens the listeners, and {@link dev.swarmsim.server.ServedWorld}, which sets up their
 * world.
 *
 * <p>A request passes through {@code http} (Netty), {@code session} (the journal) and {@code api}
 * (one Engine API per node) or {@code control} (the control port). {@code live} runs the world in
 * real time, on the threads of {@code threads}. {@code journal} has the files of a session, and
 * {@code page} provides the live page. {@code client} injects faults in front of the journal, and
 * {@code sweep} tries them all on a program.
 *
 * <p>The browser shares {@code control}, {@code lesson}, {@code live}, {@code observed}, {@code
 * page}, {@code saved} and {@code session}. These packages use no thread, socket or file.
 *
 * <p>This module makes no decisions about the swarm: all results come from the world's Engines. TLS
 * is its only authentication, so it listens on loopback by default, and the control port always
 * does.
 */
package dev.swarmsim.server;
