package dev.swarmsim.simulator.advice.outage;

import dev.swarmsim.simulator.scenario.ImportedCluster;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads and interprets the events of one orchestrator. */
public interface EventImport {
  /** Returns whether a text that begins like this has its events. */
  boolean recognizes(String head);

  /** Reads a stream as {@link PastedText}. Each line that gives no event is in a note. */
  void read(String source, String head, Reader text, EventRecord into);

  /** Returns when a cluster was imported, in nanoseconds since 1970. */
  long capturedNanos(ImportedCluster cluster);

  /** Adds the causes and effects among events, which all happened after the cluster's state. */
  void interpret(ImportedCluster cluster, List<RealEvent> events, OutageTimeline into);

  /**
   * Reconstructs the state before an outage from an import that was made after it.
   *
   * @param sinceNanos earlier events belong to other outages
   * @param assumptions receives each part of the result that is not as it was imported
   * @return empty if the events show no outage
   */
  Optional<Start> rewind(
      ImportedCluster later, List<RealEvent> events, long sinceNanos, Consumer<String> assumptions);

  /** The state of a cluster at a time, in nanoseconds since 1970. */
  record Start(ImportedCluster cluster, long nanos) {}
}
