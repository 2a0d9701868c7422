package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import java.util.List;
import java.util.function.Supplier;

/**
 * How the nodes of one orchestrator are taken out of service, and how the harm is judged.
 *
 * @param <R> its rehearsal
 * @param <N> its object for a node
 */
public interface Upkeep<R extends SteppedRun<R>, N> {
  /** Returns the nodes as they are now. */
  NodeInventory<N> state(R run);

  /** Returns the operations to try on a node if the user names none. */
  List<NodeSafety.Operation> operations(N node);

  /**
   * Tries an operation.
   *
   * @param downNanos how long a reboot takes
   * @throws RehearsalException if the orchestrator does not have it
   */
  Attempt attempt(R run, N node, NodeSafety.Operation operation, long downNanos);

  /** Groups the operations that one run tries in turn. */
  default List<List<NodeSafety.Operation>> sequences(
      NodeInventory<N> state, N node, List<NodeSafety.Operation> operations) {
    return operations.stream().map(List::of).toList();
  }

  /** Tries one of the {@link #sequences}, and judges each operation as if it were the only one. */
  default List<Attempt> attempts(
      R run, N node, List<NodeSafety.Operation> sequence, long downNanos) {
    return List.of(attempt(run, node, sequence.getFirst(), downNanos));
  }

  /** Chooses the next node to reboot. */
  N next(R run, List<N> waiting);

  /** Drains a node, reboots it, and returns it to service. */
  Attempt upgrade(R run, N node, long downNanos);

  /** Starts to measure, and returns what draws the steps from now on. */
  Supplier<List<Block>> pictures(R run);

  /** Returns the sentences to add to a verdict, each after a space. */
  default String caveat(R run) {
    return "";
  }

  /** Returns who chooses among equal nodes, such as "Docker". */
  String chooser();
}
