package dev.swarmsim.simulator.cluster.reason;

import java.util.List;
import java.util.Optional;

/** The reasons that only an orchestrator knows. Asking for them changes nothing. */
public interface Diagnosis {
  /** For software without workloads. */
  Diagnosis NONE = new Diagnosis() {};

  /** Returns why a node takes no part although all its processes run. */
  default Optional<FactReason> ofNode(String node) {
    return Optional.empty();
  }

  /** Returns a reason for each unit of a workload that should run, and does not. */
  default List<FactReason> ofMissingUnits(String workload) {
    return List.of();
  }
}
