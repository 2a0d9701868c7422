package dev.swarmsim.simulator.advice.advisor;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.maintenance.Upkeep;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.survive.LossStudy;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * Answers the operators' questions about the clusters of one orchestrator.
 *
 * @param <R> its rehearsal
 * @param <N> its object for a node
 */
public interface Advisor<R extends SteppedRun<R>, N> {
  /** Returns its orchestrator. */
  OrchestratorProfile profile();

  /**
   * Returns the sentences for a report's footer: when the cluster was imported, and what its copy
   * assumes.
   */
  List<String> notes(ScenarioSpec cluster);

  /**
   * Returns whether every report repeats the notes of the import, since no answer says where they
   * matter.
   */
  default boolean repeatsNotes() {
    return true;
  }

  /**
   * Throws a {@code RehearsalException} if an assumption cannot hold for a cluster, or for the
   * default one.
   */
  void validate(Assumption assumption, Optional<ScenarioSpec> cluster);

  /** Returns a cluster with stand-ins for what the user assumes of it. */
  default ScenarioSpec prepare(ScenarioSpec cluster, UserAssumptions assumptions, CopyNeeds needs) {
    return cluster;
  }

  /** Starts a copy, and waits until it has settled. */
  R open(ScenarioSpec cluster, UserAssumptions assumptions, BooleanSupplier cancelled);

  /** Plans a command in one run, to which it stays applied. */
  Plan plan(R run, PlanRequest request);

  /** Returns the rules of {@code check}. */
  List<AuditRule> rules();

  /**
   * Returns a copy as {@code check} uses it.
   *
   * @param labels the labels whose nodes fail together
   */
  AuditedCopy audit(R opened, List<String> labels);

  /** Returns the rules of {@code safe} and {@code reboots}. */
  Upkeep<R, N> upkeep();

  /** Returns the rules of {@code survive}. */
  LossStudy<N> losses(R opened);

  /** Returns whether the store has been started on empty data, so that it may show no node. */
  default boolean hasStartedEmpty(R opened) {
    return false;
  }

  /**
   * Tries the ways back to a quorum, for {@code recover}.
   *
   * @param lost machines that lose power first
   * @param survivor the manager whose data is kept; empty to choose one
   */
  Advice recover(R opened, List<String> lost, Optional<String> survivor, OptionalInt runs);

  /**
   * Compares two imported files.
   *
   * @param withValues whether to show private values
   */
  DriftReport diff(ImportedCluster earlier, ImportedCluster later, boolean withValues);

  /** Returns whether an imported file has hashes in place of private values. */
  boolean hidesValues(ImportedCluster file);
}
