package dev.swarmsim.simulator.advice.swarm.recovery;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.recovery.RecoveryResult;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import dev.swarmsim.simulator.swarm.repair.SwarmRepair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The two ways to restore a quorum. Commands name nodes by id, because a machine that joins again
 * has two nodes with one name.
 */
final class RecoveryRoutes {
  private RecoveryRoutes() {}

  /** Starts as few of the stopped managers as a quorum needs, and unlocks those that wait. */
  static RecoveryResult restart(RecoveryAttempt attempt, List<String> down) {
    int needed = -attempt.before().spareManagers();
    List<String> started = down.subList(0, needed);
    attempt.instruct(
        "start %s with /var/lib/docker/swarm intact and the same address%s"
            .formatted(
                String.join(", ", started),
                needed < down.size()
                    ? " (any %s of %s will do)".formatted(needed, Prose.list(down))
                    : ""));
    started.forEach(attempt::start);
    SwarmState before = attempt.before();
    before.managers().stream().filter(before::isLocked).map(before::name).forEach(attempt::unlock);
    attempt.settle();
    return attempt.finish();
  }

  /** Makes the survivor the only manager, then restores the number of managers. */
  static RecoveryResult force(RecoveryAttempt attempt, Node survivor) {
    SwarmState before = attempt.before();
    String name = before.name(survivor);
    List<Node> former =
        before.managers().stream().filter(node -> !node.getId().equals(survivor.getId())).toList();
    attempt.instruct(
        "make sure that the lost managers are off, not just unreachable, or you get two swarms");
    attempt.instruct("copy /var/lib/docker/swarm on " + name);
    attempt.ruleOutAutolock(name);
    attempt.docker(
        name,
        "add --advertise-addr if it has several addresses",
        SwarmRepair.FORCE.replaceFirst("docker ", "").split(" ", -1));
    former.stream()
        .filter(before::isUp)
        .forEach(node -> attempt.docker(before.name(node), "", "swarm", "leave", "--force"));
    attempt.instruct("wait until docker node ls shows no node as Unknown");
    attempt.settle();
    attempt.lose(
        Tone.WARNING,
        "Changes that had not reached "
            + name
            + " are lost; Docker does not show whether there are any.");
    attempt.lose(Tone.WARNING, "The tasks on " + name + " restart.");
    attempt.lose(
        Tone.WARNING,
        "A lost manager that returns must run docker swarm leave --force and join again. Copy its"
            + " /var/lib/docker/swarm first, which may have changes that no other node has.");
    for (Node node : former) {
      attempt.docker(name, "removes " + before.name(node), "node", "rm", "--force", node.getId());
    }
    former.stream().filter(before::isUp).forEach(node -> rejoin(attempt, node, name));
    promote(attempt, name);
    return attempt.finish();
  }

  private static void rejoin(RecoveryAttempt attempt, Node node, String survivor) {
    String name = attempt.before().name(node);
    String token = attempt.state().store().cluster().orElseThrow().getJoinTokens().getManager();
    String availability = Prose.word(node.getSpec().getAvailability());
    attempt.docker(survivor, "prints TOKEN and ADDRESS", "swarm", "join-token", "manager");
    attempt.dockerAs(
        "docker swarm join --availability " + availability + " --token TOKEN ADDRESS",
        name,
        "",
        List.of("swarm", "join", "--availability", availability, "--token", token, survivor));
    attempt.settle();
    // The new node has none of the old one's labels.
    var words = new ArrayList<>(List.of("node", "update"));
    new TreeMap<>(node.getSpec().getAnnotations().getLabelsMap())
        .forEach((key, value) -> words.addAll(List.of("--label-add", key + "=" + value)));
    if (words.size() > 2) {
      words.add(node.getDescription().getHostname());
      attempt.docker(survivor, "restores its labels", words.toArray(String[]::new));
    }
  }

  /**
   * Promotes workers up to an odd number of managers, preferring those that share few labels, such
   * as a zone, with a manager.
   */
  private static void promote(RecoveryAttempt attempt, String survivor) {
    SwarmState state = attempt.state();
    var managers = new ArrayList<>(state.managers());
    var workers =
        new ArrayList<>(
            state.nodes().stream()
                .filter(node -> state.isUp(node) && !SwarmState.isManager(node))
                .toList());
    int possible =
        Math.min(attempt.before().managers().size() | 1, managers.size() + workers.size());
    int target = possible % 2 == 0 ? possible - 1 : possible;
    if (managers.size() < target) {
      attempt.instruct(DockerFlaws.FIRST_ADDRESS);
    }
    while (managers.size() < target) {
      Node next =
          Collections.min(
              workers,
              Comparator.comparingLong((Node node) -> sharedLabels(node, managers))
                  .thenComparingLong(node -> boundTasks(state, node)));
      workers.remove(next);
      managers.add(next);
      long evicted = boundTasks(state, next);
      if (evicted > 0) {
        attempt.lose(
            "promotion " + managers.size(),
            evicted,
            Tone.WARNING,
            "Promoting %s evicts %s with a constraint on node.role."
                .formatted(state.name(next), Prose.count(evicted, "task")));
      }
      attempt.docker(
          survivor,
          "promotes " + state.name(next) + "; or join a new machine",
          "node",
          "promote",
          next.getId());
      attempt.settle();
    }
    attempt.settle();
  }

  private static long sharedLabels(Node node, List<Node> managers) {
    return managers.stream()
        .flatMap(manager -> manager.getSpec().getAnnotations().getLabelsMap().entrySet().stream())
        .filter(node.getSpec().getAnnotations().getLabelsMap().entrySet()::contains)
        .count();
  }

  /** Counts the tasks that a promotion would evict. */
  private static long boundTasks(SwarmState state, Node node) {
    Node promoted =
        node.toBuilder()
            .setRole(NodeSpec.Role.MANAGER)
            .setSpec(node.getSpec().toBuilder().setDesiredRole(NodeSpec.Role.MANAGER))
            .build();
    return state.store().tasksOfNode(node.getId()).stream()
        .filter(task ->
            SwarmState.isDesired(task)
                && !Constraint.allMatch(
                    Constraint.parseOrNone(task.getSpec().getPlacement()), promoted))
        .count();
  }
}
