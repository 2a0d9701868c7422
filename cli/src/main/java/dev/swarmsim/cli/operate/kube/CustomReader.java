package dev.swarmsim.cli.operate.kube;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.kube.imported.CustomCollector;
import dev.swarmsim.simulator.kube.imported.CustomDefinition;
import dev.swarmsim.simulator.kube.imported.CustomObject;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads the custom resources and roles of a cluster through kubectl. No failure ends the import:
 * the copy does not need them, and one broken conversion webhook makes its kind unreadable.
 */
record CustomReader(
    Kubectl kubectl, CustomCollector collector, HiddenValues key, Runnable progress) {
  /** A cluster may have a thousand kinds, and each kubectl takes time to start. */
  private static final int KINDS_PER_COMMAND = 25;

  private record Request(List<String> names, Kubectl.Call<List<Tree>> call) {}

  void read() {
    read(
        List.of(CustomResources.DEFINITIONS),
        definition -> CustomDefinition.of(definition).stored(),
        stored -> collector.add(new CustomDefinition(stored)));
    read(
        Stream.concat(
                CustomResources.ROLES.stream().map(CustomResources::listOf),
                collector.served().stream())
            .toList(),
        object -> CustomObject.of(key, object).stored(),
        stored -> collector.add(new CustomObject(stored)));
  }

  private void read(List<String> names, UnaryOperator<Tree> reduce, Consumer<Tree> add) {
    var waiting = new ArrayDeque<List<String>>();
    for (int start = 0; start < names.size(); start += KINDS_PER_COMMAND) {
      waiting.add(names.subList(start, Math.min(names.size(), start + KINDS_PER_COMMAND)));
    }
    var running = new ArrayDeque<Request>();
    while (!waiting.isEmpty() || !running.isEmpty()) {
      while (running.size() < KubeImporter.PARALLEL_REQUESTS && !waiting.isEmpty()) {
        List<String> next = waiting.remove();
        running.add(new Request(next, kubectl.getReduced(next, reduce, progress)));
      }
      finish(running.remove(), add, waiting);
    }
  }

  /** Awaits a request. If it fails, each of its kinds is requested alone to find the bad ones. */
  private void finish(Request request, Consumer<Tree> add, Deque<List<String>> waiting) {
    List<String> names = request.names();
    Kubectl.Ended<List<Tree>> ended;
    try {
      ended = request.call().await();
    } catch (ImportException unusable) {
      names.forEach(name -> collector.skip(name, "too slow or too large to read"));
      return;
    }
    Optional<Tree> list =
        ended.output().stream().filter(document -> document.get("items") != null).findFirst();
    if (ended.exitCode() == 0 && list.isPresent()) {
      list.get().trees("items").forEach(add);
      names.forEach(collector::complete);
    } else if (names.size() > 1) {
      names.forEach(name -> waiting.add(List.of(name)));
    } else {
      collector.skip(
          names.getFirst(), KubeImporter.reasonToSkip(ended).orElse("kubectl get failed"));
    }
  }
}
