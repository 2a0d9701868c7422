/**
 * Transcripts: the messages and effects of a group, command by command, as golden files.
 *
 * <p>A transcript is a file of commands. Each is followed by its indented output: every message
 * sent and delivered, every write, change of role, applied entry and rejection. A test runs the
 * commands on the pure core and compares. {@code -Dswarmsim.transcripts=rewrite} rewrites the
 * files, to be reviewed as a diff. {@link dev.swarmsim.raft.transcript.Commands} lists the
 * commands, and {@link dev.swarmsim.raft.transcript.TranscriptFormat} defines the output.
 *
 * <p>Nothing is random. Each member's clock moves only on a command, member n starts an election
 * after E + n - 1 ticks, and a message arrives only on a command.
 */
package dev.swarmsim.raft.transcript;
