/**
 * The terminal lessons of {@code swarmsim demo}. No output is canned: every table and error comes
 * from a docker command that runs on a simulated swarm during the lesson.
 *
 * <p>Start at {@link dev.swarmsim.cli.lesson.Lesson}. {@link dev.swarmsim.cli.lesson.QuorumLoss} is
 * a typical script, and {@link dev.swarmsim.cli.lesson.Scene} has the operations that scripts use.
 */
package dev.swarmsim.cli.lesson;
