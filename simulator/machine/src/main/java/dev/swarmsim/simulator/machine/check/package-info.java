/**
 * The invariants of a Raft group: Raft's safety properties and the quorum formula.
 *
 * <p>{@link RaftRule} lists them, and {@link RaftChecks} runs them for one group. A check sees each
 * step with a {@link StepTrait} that it reads, before the step's effects are performed. {@link
 * RaftHistory} keeps logs as chained {@link Fingerprints}, so a comparison costs a few numbers per
 * entry. No check reads the content of a command.
 */
package dev.swarmsim.simulator.machine.check;
