/**
 * The result of an operator's question, independent of its output format.
 *
 * <p>{@code Advice} is a verdict with {@code Block}s of text, tables and pictures; {@code Prose}
 * formats counts, durations and lists for them. The command line module renders and escapes them.
 */
package dev.swarmsim.simulator.advice;
