package dev.swarmsim.browser.worker;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes what a user sees of a run, without times, ids or messages, so that two versions of
 * swarmsim can compare their runs of one link.
 *
 * <p>Shared links store the {@link #digest}. Its parts must therefore keep their order and their
 * texts, and a new part goes at the end. {@code link.js} has the names of the parts.
 */
final class LinkOutcome implements Observer {
  private final WorldStage stage;
  private final Set<String> failedChecks = new TreeSet<>();

  /** In the order in which the commands began; -1 while a command runs. */
  private final List<Integer> exitCodes = new ArrayList<>();

  /** Observes a stage, which then continues after a violation. */
  LinkOutcome(WorldStage stage) {
    this.stage = stage;
    stage.violations().listen(violation -> failedChecks.add(violation.check()));
    stage.watchedBy(this);
  }

  @Override
  public Consumer<CommandClient.Result> commandBegan(String program, String node, String line) {
    int index = exitCodes.size();
    exitCodes.add(-1);
    return result -> exitCodes.set(index, result.exitCode());
  }

  /** Returns a hash of each part at the present time, separated by dots. */
  String digest() {
    Facts facts = stage.facts();
    var nodes = new TreeMap<String, String>();
    for (String node : stage.names()) {
      nodes.put(
          node, facts.up(node) + " " + facts.node(node).name() + " " + facts.role(node).name());
    }
    var replicas = new TreeMap<String, List<Integer>>();
    var places = new TreeMap<String, List<String>>();
    stage
        .view()
        .placement()
        .forEach((workload, machines) -> {
          replicas.put(workload, List.of(machines.size(), facts.ready(workload)));
          places.put(workload, machines.stream().sorted().toList());
        });
    String quorum = facts.managersReachable() + " " + facts.managers() + " " + facts.writable();
    return Stream.of(
            quorum, facts.leader().orElse(""), nodes, replicas, places, exitCodes, failedChecks)
        .map(part -> Integer.toHexString(part.toString().hashCode()))
        .collect(Collectors.joining("."));
  }
}
