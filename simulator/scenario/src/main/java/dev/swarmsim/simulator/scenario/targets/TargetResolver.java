package dev.swarmsim.simulator.scenario.targets;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Resolves targets to node names, as a function of the cluster state and a random stream. */
public final class TargetResolver {
  private TargetResolver() {}

  /**
   * Returns the distinct nodes of a target; random groups are in the order of {@link
   * ClusterFacts#nodes()}.
   *
   * @param random the step's own stream, so that adding or removing a step does not shift other
   *     choices
   * @throws UnresolvedTargetException if no node matches, such as {@code leader} during an election
   */
  public static List<String> resolve(Target target, ClusterFacts facts, RandomGenerator random) {
    return resolve(target, facts, random, ClusterWords.DEFAULT);
  }

  /** Resolves a target, and words an error as an orchestrator does. */
  public static List<String> resolve(
      Target target, ClusterFacts facts, RandomGenerator random, ClusterWords words) {
    return List.copyOf(new Draw(facts, random, words).nodes(target));
  }

  /** One resolution; tracks the chosen nodes so that none is drawn twice. */
  private static final class Draw {
    private final ClusterFacts facts;
    private final RandomGenerator random;
    private final ClusterWords words;
    private final List<String> chosen = new ArrayList<>();

    private Draw(ClusterFacts facts, RandomGenerator random, ClusterWords words) {
      this.words = words;
      this.facts = facts;
      this.random = random;
    }

    private List<String> nodes(Target target) {
      List<String> found =
          switch (target) {
            case Target.Node node -> named(node);
            case Target.WorkerOf worker ->
                List.of(
                    facts
                        .nodeOf(worker.task())
                        .orElseThrow(() ->
                            none(
                                target, "%s is not running on any node".formatted(worker.task()))));
            case Target.Labelled labelled -> labelled(labelled);
            case Target.Several several -> several(several);
            case Target.Group group -> group(group);
          };
      for (String node : found) {
        if (!chosen.contains(node)) {
          chosen.add(node);
        }
      }
      return found;
    }

    private List<String> named(Target.Node node) {
      if (!facts.nodes().contains(node.name())) {
        throw none(node, "the cluster has " + String.join(", ", facts.nodes()));
      }
      return List.of(node.name());
    }

    private List<String> labelled(Target.Labelled target) {
      List<String> found =
          filter(
              facts.nodes(), node -> target.value().equals(facts.labels(node).get(target.key())));
      if (found.isEmpty()) {
        throw none(target, "no node has this label");
      }
      return found;
    }

    private List<String> several(Target.Several several) {
      var found = new ArrayList<String>();
      for (Target part : several.targets()) {
        for (String node : nodes(part)) {
          if (!found.contains(node)) {
            found.add(node);
          }
        }
      }
      return found;
    }

    private List<String> group(Target.Group group) {
      return switch (group) {
        case LEADER -> List.of(leader(group));
        case FOLLOWERS -> atLeastOne(group, followers(group), "no other manager is up");
        case ONE_FOLLOWER -> draw(group, 1, followers(group), "no other manager is up");
        case ONE -> draw(group, 1, up(facts.nodes()), "no node is up");
        case A_LIVE_MANAGER -> draw(group, 1, up(facts.managers()), "no manager is up");
        case A_LIVE_WORKER -> draw(group, 1, up(facts.workers()), "no worker is up");
        case MANAGERS -> atLeastOne(group, facts.managers(), "the swarm has no managers");
        case WORKERS -> atLeastOne(group, facts.workers(), "the swarm has no workers");
        case MINORITY -> share(group, QuorumRule.MAJORITY.tolerance(facts.managers().size()));
        case MINORITY_THIRD -> share(group, (facts.managers().size() - 1) / 3);
        case MAJORITY -> share(group, QuorumRule.MAJORITY.quorum(facts.managers().size()));
        case ALL -> atLeastOne(group, facts.nodes(), "the cluster has no nodes");
      };
    }

    private String leader(Target target) {
      return facts
          .leader()
          .orElseThrow(() -> none(target, words.sentence("the swarm has no leader")));
    }

    private List<String> followers(Target target) {
      String leader = leader(target);
      return filter(up(facts.managers()), node -> !node.equals(leader));
    }

    private List<String> share(Target target, int required) {
      int managers = facts.managers().size();
      if (required == 0) {
        throw none(
            target,
            words.sentence(
                "a swarm with %s managers tolerates no manager failure".formatted(managers)));
      }
      return draw(target, required, up(facts.managers()), "not enough managers are up");
    }

    private List<String> draw(Target target, int required, List<String> from, String reason) {
      List<String> left = new ArrayList<>(filter(from, node -> !chosen.contains(node)));
      if (left.size() < required) {
        String beside = chosen.isEmpty() ? "" : " beside " + String.join(", ", chosen);
        String missing = words.sentence(reason) + beside;
        throw none(target, "%s (%s of %s needed)".formatted(missing, left.size(), required));
      }
      var drawn = new ArrayList<String>();
      for (int i = 0; i < required; i++) {
        drawn.add(left.remove(random.nextInt(left.size())));
      }
      return filter(facts.nodes(), drawn::contains);
    }

    private List<String> up(List<String> nodes) {
      return filter(nodes, facts::up);
    }

    private List<String> atLeastOne(Target target, List<String> nodes, String reason) {
      if (nodes.isEmpty()) {
        throw none(target, words.sentence(reason));
      }
      return nodes;
    }

    private static List<String> filter(List<String> nodes, Predicate<String> required) {
      return nodes.stream().filter(required).toList();
    }

    private UnresolvedTargetException none(Target target, String reason) {
      return new UnresolvedTargetException(words.spelled(target), reason);
    }
  }
}
