/**
 * Client sessions: a command that is retried after an unknown outcome is applied only once.
 *
 * <p>{@link dev.swarmsim.raft.session.SessionMachine} wraps the application's state machine on
 * every member. A client opens a session ({@link dev.swarmsim.raft.session.SessionCommand.Open}),
 * numbers its commands ({@link dev.swarmsim.raft.session.SessionCommand.InSession}) and retries
 * each with the same number until it gets a result. Results are cached until the client releases
 * them, so a retry returns the original result.
 *
 * <p>Expiry depends only on the log, not on clocks, so all members expire the same sessions: at the
 * limit, a new session evicts the least recently used one. A command in an expired session is
 * rejected, because it may have been applied already. Snapshots include sessions and cached
 * results. Source: Ongaro, "Consensus: Bridging Theory and Practice", §6.3.
 *
 * <p>A leader logs a {@link dev.swarmsim.raft.session.SessionUpkeep} to end the session of a client
 * that closes, and to limit the cached results in bytes. Entries before the first one apply as in
 * 0.2.0, which does not know that command.
 */
package dev.swarmsim.raft.session;
