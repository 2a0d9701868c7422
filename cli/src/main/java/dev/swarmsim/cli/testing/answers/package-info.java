/**
 * {@code run --answers}, which marks the answers to an exercise. {@code AnswerFiles} and {@code
 * AnswerText} find the links, {@code Marker} plays the lines of each in the teacher's own scenario,
 * and {@code Marking} prints the rows.
 */
package dev.swarmsim.cli.testing.answers;
