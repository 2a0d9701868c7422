package dev.swarmsim.advice;

import static dev.swarmsim.advice.BrokenCluster.SECOND;

import dev.swarmsim.simulator.run.explainer.QuorumTracker;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * What real commands find: a write on each machine, and then lists on those where it succeeded.
 *
 * @param clusters the number of different views among the machines that took the write
 * @param objects the acknowledged workloads that all of these machines list
 * @param forgotten the machines that run replicas without being ready nodes, or "too many"
 * @param disagreement how the fact {@code writable} or the log differ from the writes
 */
record Survey(
    int clusters, Set<String> objects, List<String> forgotten, Optional<String> disagreement) {
  private static final long PATIENCE_NANOS = 70 * SECOND;

  static Survey of(BrokenCluster cluster) {
    boolean fact = cluster.stage.facts().writable();
    boolean log = cluster.logPromisesWrites();
    String probe = "probe-" + cluster.stage.nowNanos() / SECOND + "-";
    Optional<String> otherGroup = otherGroupInFacts(cluster);
    var steady = new boolean[] {true};
    cluster.stage.afterEachEvent(
        () -> steady[0] = steady[0] && cluster.stage.facts().writable() == fact);
    List<String> writers = write(cluster, probe);
    boolean writes = !writers.isEmpty();
    // A write takes time. If the fact has changed meanwhile, either result is right.
    Optional<String> disagreement =
        steady[0] && (fact != writes || log != writes)
            ? Optional.of("writable: %s, log: %s, write: %s".formatted(fact, log, writes))
            : otherGroup;
    steady[0] = false;
    var views = new HashSet<List<String>>();
    var objects = new TreeSet<>(writes ? cluster.acknowledged : Set.<String>of());
    cluster.pass(2 * SECOND);
    for (String machine : writers) {
      List<String> probes =
          names(cluster, machine, "docker config ls --format {{.Name}}", "kubectl get cm -o name");
      views.add(probes.stream().filter(name -> name.startsWith(probe)).sorted().toList());
      // After a restore, a list may come from an outdated cache.
      objects.retainAll(cluster.storedOn(machine));
      objects.retainAll(
          names(
              cluster,
              machine,
              "docker service ls --format {{.Name}}",
              "kubectl get deploy -o name"));
    }
    for (String machine : writers) {
      String remove = cluster.isSwarm() ? "docker config rm " : "kubectl delete cm ";
      cluster.type(machine, remove + probe + machine, PATIENCE_NANOS);
    }
    return new Survey(
        views.size(),
        objects,
        writes ? forgotten(cluster, writers.getFirst(), objects) : List.of(),
        disagreement);
  }

  /** Says so if the facts of conditions are about another group than the log and the drawing. */
  private static Optional<String> otherGroupInFacts(BrokenCluster cluster) {
    Quorum shown = new QuorumTracker(cluster.stage.view()).quorum();
    Facts facts = cluster.stage.facts();
    boolean differs =
        !facts.leader().equals(Optional.of(shown.leaderName()))
            || facts.managers() != shown.votes().size();
    return shown.leader().isPresent() && differs
        ? Optional.of(
            "facts: %s leads %d, log: %s leads %s"
                .formatted(facts.leader(), facts.managers(), shown.leaderName(), shown.voters()))
        : Optional.empty();
  }

  private static List<String> write(BrokenCluster cluster, String probe) {
    String command =
        cluster.isSwarm() ? "echo x | docker config create %s -" : "kubectl create configmap %s";
    List<String> machines =
        cluster.stage.names().stream()
            .filter(name -> cluster.isOn(name) && cluster.stage.view().holdsMember(name))
            .toList();
    List<TerminalLine> lines =
        machines.stream().map(one -> cluster.start(one, command.formatted(probe + one))).toList();
    cluster.stage.await(
        CompletableFuture.allOf(
            lines.stream().map(TerminalLine::result).toArray(CompletableFuture<?>[]::new)),
        PATIENCE_NANOS);
    var writers = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).result().isDone()) {
        lines.get(i).interrupt();
      } else if (lines.get(i).result().join().exitCode() == 0) {
        writers.add(machines.get(i));
      } else {
        cluster.transcript.add(
            machines.get(i) + " fails: " + lines.get(i).result().join().output().strip());
      }
    }
    return writers;
  }

  private static List<String> names(
      BrokenCluster cluster, String machine, String docker, String kubectl) {
    return cluster
        .type(machine, cluster.isSwarm() ? docker : kubectl, PATIENCE_NANOS)
        .stdout()
        .lines()
        .map(line -> line.replaceFirst(".*/", ""))
        .toList();
  }

  private static List<String> forgotten(BrokenCluster cluster, String writer, Set<String> objects) {
    List<String> ready =
        names(
            cluster,
            writer,
            "docker node ls --format '{{.Hostname}} {{.Status}}'",
            "kubectl get nodes --no-headers | awk '{print $1, $2}'");
    List<String> hosts =
        cluster.stage.view().placement().getOrDefault(BrokenCluster.WEB, List.of());
    var found = new ArrayList<>(hosts);
    found.removeIf(host -> ready.contains(host + " Ready"));
    if (hosts.size() > (objects.contains(BrokenCluster.WEB) ? BrokenCluster.REPLICAS : 0)) {
      found.add("too many");
    }
    return found;
  }

  boolean isOneCluster() {
    return clusters == 1;
  }
}
