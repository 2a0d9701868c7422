package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Optional;

/**
 * A running copy of a cluster, with the rules of its orchestrator. Only {@link #fresh} may be
 * called from other threads.
 */
public interface AuditedCopy {
  /** The remark for a cluster with several nodes and no zones. */
  String NO_ZONES = "No zones were examined; --by names a label whose nodes fail together.";

  /**
   * The orchestrator's words in a report.
   *
   * @param client its command, such as "docker"
   * @param source where an operator keeps a workload's settings, such as "stack file"
   * @param sourceField the JSON field for a change of that
   */
  record Terms(String cluster, String client, String source, String sourceField) {
    /** Returns the shell line of a command of the client. */
    public String line(List<String> words) {
      return client + " " + DockerCommandLine.ofStep(words);
    }
  }

  Terms terms();

  /** Returns what the user has stated. */
  UserAssumptions assumptions();

  /** Opens another copy, without the steps added to this one. */
  AuditedCopy fresh();

  /** Returns the scenario that repeats the run so far. */
  ScenarioSpec scenario();

  /**
   * Returns the everyday events of the cluster as it is now.
   *
   * @param all whether they concern every workload, however long that takes
   */
  EverydayEvents events(boolean all);

  /** Returns what the rules suspect now, the worst first. */
  List<Weakness> suspects();

  /** Returns whether the cluster can be changed. */
  boolean hasQuorum();

  /** Computes the capacity; empty if it is unknown. */
  Optional<CapacityReport> capacity();

  /** Returns whether the nodes are the user's, so that the capacity is of interest. */
  default boolean hasOwnNodes() {
    return true;
  }

  /** Returns the workloads that a weakness concerns, or else its subject. */
  default List<String> workloads(Weakness weakness) {
    return List.of(weakness.subject());
  }

  /** Returns where the checked files have the subject of a weakness. */
  default Optional<SourcePlace> place(Weakness weakness) {
    return Optional.empty();
  }

  /**
   * Returns the lines of a diff that makes a fix in a manifest or stack file; none if it changes
   * something else.
   */
  List<String> diff(Remedy remedy);

  /** Returns sentences on what was not examined. */
  List<String> remarks();

  /** Returns the sentences that limit the verdict, each after a space. */
  String caveat();

  /** Returns whether the findings of different rules share the runs of their fixes. */
  default boolean mixesRules() {
    return false;
  }

  /**
   * Returns whether a cluster of this size gets the runs of another batch by default.
   *
   * @param ofRule its number among the batches of its rule, from 1
   * @param ofAll its number among all batches
   */
  boolean affords(int ofRule, int ofAll);

  /**
   * Runs a command of the client, without waiting for its effect.
   *
   * @throws RehearsalException if it is rejected
   */
  void type(List<String> words);

  /** Advances time until the cluster has finished reacting. */
  void settle();

  /** Runs the steps of some fixes, and returns what else they do. */
  List<SideEffect> effectsOf(Runnable steps);

  /**
   * Plays an event on this copy, without its setup.
   *
   * @param recovery runs after the cluster has settled
   * @throws RehearsalException if it cannot be played
   */
  Aftermath play(Event event, Runnable recovery);
}
