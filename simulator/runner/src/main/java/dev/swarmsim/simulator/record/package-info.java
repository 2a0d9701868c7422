/**
 * Records runs so that they can be replayed, inspected and compared.
 *
 * <p>Start at {@link dev.swarmsim.simulator.record.RunRecorder}. A trace is a list of records, each
 * with a rolling hash over itself and all earlier ones, so equal hashes mean equal histories.
 * {@link dev.swarmsim.simulator.record.TraceBuffer} holds a trace in memory, {@link
 * dev.swarmsim.simulator.record.TraceText} writes it as text with the hash at checkpoints, and
 * {@link dev.swarmsim.simulator.record.TraceFile} reads it back. {@link
 * dev.swarmsim.simulator.record.Difference} bisects two traces to their first difference. {@link
 * dev.swarmsim.simulator.record.Lock} builds the scenario that repeats a run, and {@link
 * dev.swarmsim.simulator.record.RunStepper} steps through one.
 *
 * <p>Recording never changes a run. The hash itself is computed by the world's {@code Trace}.
 */
package dev.swarmsim.simulator.record;
