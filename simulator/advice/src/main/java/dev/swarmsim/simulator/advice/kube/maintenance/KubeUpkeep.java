package dev.swarmsim.simulator.advice.kube.maintenance;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.maintenance.Upkeep;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The upkeep of the nodes of Kubernetes.
 *
 * <p>Control planes are rebooted first, since no kubelet may be newer than an API server, and among
 * them the leader of etcd last. Of the workers the emptiest goes first, which then has room for the
 * next one's pods.
 */
public final class KubeUpkeep implements Upkeep<KubeRehearsal, Tree> {
  /** The nodes and pods above which {@code safe} has only two runs. */
  private static final int LARGE = 625;

  @Override
  public KubeState state(KubeRehearsal run) {
    return run.state();
  }

  @Override
  public List<NodeSafety.Operation> operations(Tree node) {
    return List.of(
        NodeSafety.Operation.DRAIN, NodeSafety.Operation.REBOOT, NodeSafety.Operation.REMOVE);
  }

  @Override
  public Attempt attempt(
      KubeRehearsal run, Tree node, NodeSafety.Operation operation, long downNanos) {
    return attempts(run, node, List.of(operation), downNanos).getFirst();
  }

  /**
   * The removal of a node that is up continues its drain. In a large cluster, whose start is most
   * of a run, both follow the reboot.
   */
  @Override
  public List<List<NodeSafety.Operation>> sequences(
      NodeInventory<Tree> state, Tree node, List<NodeSafety.Operation> operations) {
    List<NodeSafety.Operation> shared =
        Stream.of(
                NodeSafety.Operation.REBOOT,
                NodeSafety.Operation.DRAIN,
                NodeSafety.Operation.REMOVE)
            .filter(one -> state.isUp(node) && operations.contains(one))
            .filter(one -> one != NodeSafety.Operation.REBOOT || state.size() > LARGE)
            .toList();
    return Stream.concat(
            Stream.of(shared),
            operations.stream().filter(one -> !shared.contains(one)).map(List::of))
        .filter(sequence -> !sequence.isEmpty())
        .toList();
  }

  @Override
  public List<Attempt> attempts(
      KubeRehearsal run, Tree node, List<NodeSafety.Operation> sequence, long downNanos) {

    var attempts = new ArrayList<Attempt>();
    if (sequence.size() > 1 && sequence.getFirst() == NodeSafety.Operation.REBOOT) {
      ScenarioSpec start = run.scenario();
      KubeState before = run.state();
      attempts.add(attempt(run, node, NodeSafety.Operation.REBOOT, downNanos));
      boolean restored = !run.hasTimedOut() && run.state().hasPodsAsIn(before);
      attempts.addAll(
          attempts(
              restored ? run : run.reopen(start),
              node,
              sequence.subList(1, sequence.size()),
              downNanos));
      return attempts;
    }
    var procedure = new KubeProcedure(run, node.name());
    for (NodeSafety.Operation operation : sequence) {
      switch (operation) {
        case DEMOTE ->
            throw new RehearsalException(
                "Kubernetes cannot demote a node; use --to drain, reboot or remove");
        case DRAIN -> procedure.drain();
        case REBOOT -> procedure.reboot(downNanos);
        case REMOVE -> procedure.remove();
      }
      attempts.add(procedure.judge());
    }
    procedure.close();
    return attempts;
  }

  @Override
  public Tree next(KubeRehearsal run, List<Tree> waiting) {
    KubeState state = run.state();
    return Collections.min(
        waiting,
        Comparator.comparing((Tree node) -> !state.controlPlanes().contains(node.name()))
            .thenComparing(state::leads)
            .thenComparingInt(node -> NodeDrain.evictable(state, node.name()).size()));
  }

  @Override
  public Attempt upgrade(KubeRehearsal run, Tree node, long downNanos) {
    var procedure = new KubeProcedure(run, node.name());
    procedure.drain();
    procedure.reboot(downNanos);
    if (!node.flag("spec.unschedulable")) {
      procedure.kubectl("wait until all pods are ready", "uncordon", node.name());
    }
    procedure.close();
    return procedure.judge();
  }

  @Override
  public Supplier<List<Block>> pictures(KubeRehearsal run) {
    WorkloadWatch watch = run.watch();
    return () -> List.of(Pictures.chart(watch.impacts()), watch.before().picture(run.state()));
  }

  @Override
  public String chooser() {
    return "the scheduler";
  }
}
