package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.harm.Harm;
import java.util.List;

/** The everyday events of one cluster, and what its orchestrator knows about their harms. */
public interface EverydayEvents {
  /** Returns the events; within a kind, the most telling first. */
  List<EverydayEvent> all();

  /** Returns the number of nodes and replicas, with which the cost of a run grows. */
  long size();

  /** Returns the subject of a harm, as findings name it. */
  String subject(Harm harm);

  /** Returns whether a lasting harm is no finding, since a sound cluster has it too. */
  boolean accepts(EverydayEvent event, Harm harm);

  /** Returns the command that shows the subject of a harm on the real cluster. */
  Weakness.Visible show(Harm harm);
}
