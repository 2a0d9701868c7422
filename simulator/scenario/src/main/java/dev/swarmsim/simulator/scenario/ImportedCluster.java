package dev.swarmsim.simulator.scenario;

import java.util.List;

/** A swarm file, as far as the scenario language needs it. Equal texts give equal instances. */
public interface ImportedCluster {
  /** Returns the content of the file. */
  String text();

  /** Returns the machines with this role, sorted by name. */
  List<NodePlan> machines(NodePlan.Part part);

  /** Returns the names of the services. */
  List<String> serviceNames();

  /** Parser of swarm files. */
  @FunctionalInterface
  interface Parser {
    /**
     * Parses a swarm file.
     *
     * @throws IllegalArgumentException with a message for users, if it is invalid
     */
    ImportedCluster parse(String text);
  }
}
