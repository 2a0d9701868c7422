/**
 * Tries each fault at each request of a user's program. Start at {@link dev.swarmsim.sweep.Sweep}.
 *
 * <p>A {@code ProgramRun} plays the scenario once: it has a fresh {@code SweptCluster}, a {@code
 * Supervisor} that starts the {@code Program} again when it fails, and the {@code ProgramTraffic}
 * between them, which injects the fault of a {@code SweepTrial}. The scenario's steps divide a run
 * into phases, and each phase ends in a {@code Rest} when {@code Waiting} decides so. The rests of
 * the runs without faults become the {@code Baseline}, from which the {@code TrialPlan} follows.
 *
 * <p>The baseline finds a {@code Deviation} in the objects of a trial's rest, and its {@code
 * EffectComparison} in what happened on the way. {@code Resumption} has the evidence that a
 * restarted controller works again, and {@code SweepNotes} says what was left out.
 *
 * <p>The program runs in real time, so a run is not deterministic; its journal is.
 */
package dev.swarmsim.sweep;
