/**
 * Swarm files: the state of a real swarm, from which a world can start. Start at {@link
 * dev.swarmsim.simulator.engine.imported.SwarmFile}.
 *
 * <p>{@code SwarmFileFormat} reads and writes the text. {@code DerivedFields} adds what the Engine
 * API does not show, {@code ImportedMachines} turns nodes into machines, and {@code
 * ObservedBehaviours} and {@code ObservedTimings} infer how containers behave. {@code HiddenValues}
 * replaces the {@code PrivateFields} with placeholders, and {@code UnchangedValues} recognizes them
 * in later requests. Only {@code HashKeys}, which stores the keys of the placeholders, does I/O.
 */
package dev.swarmsim.simulator.engine.imported;
