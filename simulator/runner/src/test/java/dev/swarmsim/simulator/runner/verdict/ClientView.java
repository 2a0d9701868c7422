package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Fact;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What an operator learns about each fact from docker or kubectl, and from the list of nodes. */
record ClientView(WorldStage stage, boolean swarm) {
  private static final long TIMEOUT_NANOS = 5_000_000_000L;

  /** A command has failed, so the client knows nothing. */
  private static final class NoResponse extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Returns the value as a condition would print it; empty if no client can learn it now. */
  Optional<String> see(Fact fact) {
    try {
      return Optional.of(String.valueOf(ask(fact)));
    } catch (NoResponse unknown) {
      return Optional.empty();
    }
  }

  /** The switches have no default, so a new fact does not compile without its client. */
  private Object ask(Fact fact) {
    return switch (fact) {
      case Fact.Plain plain -> askPlain(plain);
      case Fact.Up(var node) -> stage.docker(node, "ps", TIMEOUT_NANOS).exitCode() == 0;
      case Fact.Running(var name, var node) -> count(containers(), name.orElseThrow() + ".* nginx");
      case Fact.Ready(var name) -> ready(name, "nginx");
      case Fact.Updated(var name) -> ready(name, "nginx:2");
      case Fact.Replicas(var name) ->
          read(
              "service inspect -f '{{.Spec.Mode.Replicated.Replicas}}' " + name,
              "get deployment -o jsonpath={.spec.replicas} " + name);
      case Fact.Pending(var name) ->
          count(units(name), "(Running|Ready) Pending|Pending +<none> +<none> +<none>$");
      case Fact.New(var name) ->
          count(units(name), "(Running|Ready) New|Pending +\\w+ +<none> +<none>$");
      case Fact.Answers(int port, var node) ->
          stage.names().stream().filter(name -> serves(name, port)).count();
      case Fact.State(var node) ->
          swarm
              ? read("node inspect -f '{{.Status.State}}' " + node, "")
              : count(nodes(), node + " +Ready") == 1 ? "ready" : "down";
      case Fact.Role(var node) ->
          count(nodes(), node + " .*(Leader|eachable|control-plane)") == 1 ? "manager" : "worker";
    };
  }

  private Object askPlain(Fact.Plain fact) {
    List<NodeView> up = stage.nodes().stream().filter(NodeView::up).toList();
    List<NodeView> leaders = up.stream().filter(node -> node.role().equals("leader")).toList();
    return switch (fact) {
      case TIME -> Durations.format(stage.nowNanos());
      case LEADER ->
          leaders.stream()
              .max(Comparator.comparingLong(NodeView::term))
              .map(NodeView::name)
              .orElse("none");
      case LEADERS -> leaders.size();
      case CANDIDATES -> up.stream().filter(node -> node.role().equals("candidate")).count();
      case TERM -> highestTerm();
      case MANAGERS -> count(nodes(), "Leader|eachable|control-plane");
      case WORKERS -> count(nodes(), swarm ? "Active *$" : "<none>");
      case MANAGERS_UP -> up.stream().filter(NodeView::manager).count();
      case WORKERS_UP -> up.stream().filter(node -> !node.manager()).count();
      case MANAGERS_REACHABLE -> responding();
      case WRITABLE -> stage.names().stream().anyMatch(this::writes);
    };
  }

  private long highestTerm() {
    if (stage.nodes().stream().anyMatch(node -> node.manager() && !node.up())) {
      throw new NoResponse();
    }
    return stage.nodes().stream().mapToLong(NodeView::term).max().orElseThrow();
  }

  /** While there is a quorum, the managers that reach it are those that accept a write. */
  private long responding() {
    long count = stage.names().stream().filter(this::writes).count();
    if (count == 0) {
      throw new NoResponse();
    }
    return count;
  }

  private boolean writes(String node) {
    return stage.view().holdsMember(node)
        && run(
                    node,
                    swarm
                        ? "node update --label-add a=" + stage.nowNanos() + " m1"
                        : "create configmap c" + stage.nowNanos())
                .exitCode()
            == 0;
  }

  /** A proxy that draws one of four pods misses one 80 times with a chance of 1e-10. */
  private boolean serves(String node, int port) {
    return IntStream.range(0, 80)
        .allMatch(_ -> stage.cluster().containers().request(node, "tcp", port).served());
  }

  private long ready(String name, String image) {
    String containers = containers();
    if (swarm) {
      return count(containers, name + ".* " + image + ".*\\(healthy");
    }
    // A lost node cannot report that its pods have stopped.
    return units(name)
        .lines()
        .filter(pod ->
            pod.matches("\\S+ +" + image + "\\S* +True .*<none>")
                && containers.contains(pod.substring(0, pod.indexOf(' '))))
        .count();
  }

  private String units(String name) {
    return read(
        "service ps --format '{{.DesiredState}} {{.CurrentState}}' " + name,
        "get pods --no-headers -l app="
            + name
            + " -o 'custom-columns=A:.metadata.name,B:.spec.containers[0].image,"
            + "C:.status.conditions[?(@.type==\"Ready\")].status,D:.status.phase,"
            + "E:.spec.nodeName,F:.status.podIP,G:.metadata.deletionTimestamp'");
  }

  private String nodes() {
    return read(
        "node ls --format '{{.Hostname}} {{.Availability}} {{.ManagerStatus}}'", "get nodes");
  }

  private String containers() {
    var all = new StringBuilder();
    for (String node : stage.names()) {
      if (stage.cluster().infrastructure().machine(node).powered()) {
        all.append(
                output(
                    stage.docker(
                        node, "ps --format '{{.Names}} {{.Image}} {{.Status}}'", TIMEOUT_NANOS)))
            .append('\n');
      }
    }
    return all.toString();
  }

  private String read(String docker, String kubectl) {
    return output(
        run(stage.facts().leader().orElseThrow(NoResponse::new), swarm ? docker : kubectl));
  }

  WorldStage.Printed run(String node, String line) {
    return stage.commands().run(stage.orchestrator().client(), node, line, TIMEOUT_NANOS);
  }

  private static String output(WorldStage.Printed printed) {
    if (printed.exitCode() != 0) {
      throw new NoResponse();
    }
    return printed.stdout().strip();
  }

  private static long count(String text, String pattern) {
    return text.lines().filter(Pattern.compile(pattern).asPredicate()).count();
  }
}
