package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.targets.TargetResolver;
import dev.swarmsim.simulator.scenario.targets.UnresolvedTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Finds the machines of the twin that a target of the swarm means.
 *
 * <p>Names, labels and roles mean the machines that they mean in the swarm. So does a random
 * choice, if those machines are eligible on the twin too. The leader, its followers and the node of
 * a task are what each orchestrator has decided for itself.
 */
final class TwinTargets {
  private final ClusterFacts twin;
  private final RandomGenerator random;

  /** By the twin's names, in the order of the scenario. */
  private final Map<String, NodePlan> machines = new LinkedHashMap<>();

  /** The present part of each machine in the swarm, by the twin's names; looked up only. */
  private final Map<String, NodePlan.Part> parts = new HashMap<>();

  TwinTargets(List<NodePlan> swarm, ClusterFacts twin, RandomGenerator random) {
    this.twin = twin;
    this.random = random;
    for (NodePlan node : swarm) {
      machines.put(ServiceManifest.nodeName(node.name()), node);
      setPart(node.name(), node.part());
    }
  }

  /** Records that a machine has joined or left the swarm, or changed its role. */
  void setPart(String host, NodePlan.Part part) {
    parts.put(ServiceManifest.nodeName(host), part);
  }

  /** Returns the twin's name for a service or a task, such as {@code shop_web.1}. */
  static String pod(String task) {
    String[] words = task.split("\\.", 2);
    return ServiceManifest.name(words[0])
        + (words.length == 2 ? "." + ServiceManifest.nodeName(words[1]) : "");
  }

  /**
   * Returns the machines of the twin.
   *
   * @param hit the machines that the target has meant in the swarm
   * @throws UnresolvedTargetException if the twin has none, such as a leader during an election
   */
  Target resolve(Target written, List<String> hit) {
    List<String> same = hit.stream().map(ServiceManifest::nodeName).toList();
    List<Target> pieces = pieces(written).toList();
    if (pieces.stream().noneMatch(TwinTargets::isDecided)
        && (pieces.stream().noneMatch(TwinTargets::isRandom) || same.stream().allMatch(twin::up))) {
      return Target.named(same);
    }
    List<String> chosen = List.of();
    for (Target piece : pieces) {
      try {
        chosen = with(chosen, piece, name -> !isRandom(piece) || same.contains(name));
      } catch (UnresolvedTargetException notEligible) {
        chosen = with(chosen, piece, _ -> true);
      }
    }
    return Target.named(chosen);
  }

  private List<String> with(List<String> chosen, Target piece, Predicate<String> eligible) {
    var targets = new ArrayList<Target>();
    chosen.forEach(name -> targets.add(new Target.Node(name)));
    targets.add(piece);
    return TargetResolver.resolve(
        new Target.Several(targets),
        new Facts(eligible),
        random,
        OrchestratorProfile.KUBERNETES.words());
  }

  private static Stream<Target> pieces(Target target) {
    return switch (target) {
      case Target.Several(var targets) -> targets.stream().flatMap(TwinTargets::pieces);
      case Target.Node(var name) -> Stream.of(new Target.Node(ServiceManifest.nodeName(name)));
      case Target.WorkerOf(var task) -> Stream.of(new Target.WorkerOf(pod(task)));
      default -> Stream.of(target);
    };
  }

  private static boolean isDecided(Target piece) {
    return piece instanceof Target.WorkerOf
        || piece == Target.Group.LEADER
        || piece == Target.Group.FOLLOWERS
        || piece == Target.Group.ONE_FOLLOWER;
  }

  private static boolean isRandom(Target piece) {
    return piece instanceof Target.Group group
        && switch (group) {
          case ONE, ONE_FOLLOWER, A_LIVE_MANAGER, A_LIVE_WORKER -> true;
          case MINORITY, MINORITY_THIRD, MAJORITY -> true;
          case LEADER, FOLLOWERS, MANAGERS, WORKERS, ALL -> false;
        };
  }

  /** The swarm's roles and labels, with the twin's power, leader and pods. */
  private final class Facts implements ClusterFacts {
    private final Predicate<String> eligible;

    Facts(Predicate<String> eligible) {
      this.eligible = eligible;
    }

    @Override
    public List<String> nodes() {
      return List.copyOf(machines.keySet());
    }

    @Override
    public List<String> managers() {
      return nodes().stream().filter(name -> parts.get(name) == NodePlan.Part.MANAGER).toList();
    }

    @Override
    public List<String> workers() {
      return nodes().stream().filter(name -> parts.get(name) == NodePlan.Part.WORKER).toList();
    }

    @Override
    public boolean up(String node) {
      return eligible.test(node) && twin.up(node);
    }

    @Override
    public Optional<String> leader() {
      return twin.leader();
    }

    @Override
    public Optional<String> nodeOf(String task) {
      return twin.nodeOf(task);
    }

    @Override
    public Map<String, String> labels(String node) {
      return machines.get(node).labels();
    }
  }
}
