/**
 * The commands under "Test" in the help: {@code run} and {@code validate}; {@code fuzz} has a
 * package of its own. {@code ScenarioBatch} runs and reports scenarios, and the subclasses of
 * {@code ForwardingSimulator} record them.
 */
package dev.swarmsim.cli.testing;
