package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.operate.source.Importer;
import dev.swarmsim.cli.operate.source.SavedInput;
import dev.swarmsim.simulator.advice.kube.outage.KubeEventImport;
import dev.swarmsim.simulator.advice.outage.EventRecord;
import dev.swarmsim.simulator.advice.outage.OutageScenario;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** {@code import --events}: reads events, and writes them with their cluster as a scenario. */
final class OutageImport {
  /** Ends every refusal. */
  static final String BY_HAND =
      "\n"
          + "  without events, write the outage's timeline as steps: see \"From a timeline\" in"
          + " docs/guides/replay.md";

  private static final String SAVE =
      "it reads the JSON of \"kubectl get events -A -o json\", which has the last hour, and"
          + " \"docker events\", also from a log store";

  private final EventRecord record = new EventRecord();
  private final List<Importer> importers;
  private final OutageWindow window;
  private Optional<Importer> importer = Optional.empty();
  private boolean hasTable;

  /**
   * Reads the events.
   *
   * @throws ImportException if there are none
   */
  OutageImport(SavedInput files, List<Importer> importers, OutageWindow window) {
    this.window = window;
    this.importers = importers;
    var _ =
        files.anyMatch(text -> {
          read(text);
          return false;
        });
    var leftOut = new TreeMap<String, List<String>>();
    files.forEachLeftOut(
        (kind, name) -> leftOut.computeIfAbsent(kind, _ -> new ArrayList<>()).add(name));
    leftOut.forEach((kind, names) -> record.note("left out: " + kind + ": " + Prose.list(names)));
    if (record.size() == 0) {
      var lines = new ArrayList<>(record.notes());
      lines.addFirst(
          (hasTable
                  ? "a table of events has only rounded ages, and lacks their times; "
                  : "found no events; ")
              + SAVE);
      throw new ImportException(String.join("\n  ", lines.stream().map(Prose::oneLine).toList()));
    }
  }

  private void read(SavedInput.SavedText text) {
    Optional<Importer> found =
        importers.stream().filter(one -> one.events().recognizes(text.head())).findFirst();
    if (found.isEmpty()) {
      hasTable |= KubeEventImport.isTable(text.head());
      if (!text.named()) {
        return;
      }
    }
    // In a log of many programs, the first event may come late. Such logs are those of Kubernetes.
    Importer reader = found.orElse(importers.getLast());
    int before = record.size();
    reader.events().read(text.name(), text.head(), text.content(), record);
    if (record.size() == before && found.isEmpty()) {
      record.note("left out: " + text.name() + ", which has no events in a form that can be read");
    }
    if (record.size() > before) {
      if (importer.isPresent() && !importer.get().equals(reader)) {
        throw new ImportException(
            text.name() + " has the events of another orchestrator than the files before it");
      }
      importer = Optional.of(reader);
    }
  }

  /** Returns the importer of the events' orchestrator. */
  Importer importer() {
    return importer.orElseThrow();
  }

  /** Returns the error for events that come without a cluster. */
  ImportException lacksCluster() {
    return new ImportException(
        "events do not describe nodes and workloads; also name an import of the cluster, such as my%s, at best from before the outage"
            .formatted(importer().extension()));
  }

  /**
   * @param path how the scenario refers to the cluster's file; empty to embed that
   */
  OutageScenario.Written write(
      ImportedCluster cluster, Optional<String> path, BooleanSupplier cancelled) {
    OrchestratorProfile orchestrator = ClusterLayout.of(cluster).orchestrator();
    if (!orchestrator.name().equals(importer().orchestrator())) {
      throw new ImportException(
          "the events are from %s, but the import is from %s"
              .formatted(importer().orchestrator(), orchestrator.name()));
    }
    return new OutageScenario(importer().events(), record, cluster, window.since, window.until)
        .write(path, cancelled);
  }
}
