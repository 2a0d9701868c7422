/**
 * Writes and reads the files of a session. A browser has none, and does not use this package.
 *
 * <p>Start at {@link dev.swarmsim.server.journal.SessionJournal}, which writes the journal in the
 * format of {@link dev.swarmsim.server.session.SessionLine}. {@link
 * dev.swarmsim.server.journal.JournalReader} reads it, and {@link
 * dev.swarmsim.server.journal.SessionTrace} writes the trace beside it. In an unrequested journal,
 * {@code JournalSecrets} hides the secrets, and {@code JournalRewrite} then corrects its hashes.
 * Replays are in {@code session}.
 */
package dev.swarmsim.server.journal;
