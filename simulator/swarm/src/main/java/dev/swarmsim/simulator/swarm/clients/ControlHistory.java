package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Operation;
import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.ObjectWrite;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.run.cluster.SimulatedClients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * History of all writes to the swarm that succeeded or may have succeeded, from both docker
 * commands and simulated clients.
 *
 * <p>Objects are identified by group, kind and name; nodes by id. A removal carries only an id, so
 * its name is taken from the committed transactions.
 */
public final class ControlHistory implements SwarmObserver, SimulatedClients.ApiHistory {
  private final List<Operation<ControlModel.Call, Boolean>> operations = new ArrayList<>();
  // Looked up only, never iterated.
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Integer> clients = new HashMap<>();
  private int unknown;

  /** Creates an empty history. */
  public ControlHistory() {}

  @Override
  public void committed(StoreCommit commit) {
    for (var event : commit.events()) {
      if (event.before().isEmpty() && event.kind() != ObjectKind.TASK) {
        learn(event.kind(), event.object());
      }
    }
  }

  private <T> void learn(ObjectKind<T> kind, Object object) {
    // The event's kind determines the type of its object.
    @SuppressWarnings("unchecked")
    T known = (T) object;
    names.putIfAbsent(kind + " " + kind.id(known), kind.name(known));
  }

  @Override
  public void controlled(ControlCall call) {
    Optional<ControlReply> reply = call.reply();
    boolean silent =
        call.failure()
            .map(RequestResult::failed)
            .filter(RequestResult.Unknown.class::isInstance)
            .isPresent();
    if (reply.isPresent() || silent) {
      ObjectWrite.of(call.request(), reply).ifPresent(write -> add(call, write));
    }
  }

  private void add(ControlCall call, ObjectWrite write) {
    int client = clients.computeIfAbsent(call.node(), _ -> clients.size() + 1);
    String key = key(call, write);
    if (call.reply().isPresent()) {
      operations.add(
          Operation.answered(
              client, key, toCall(write), true, call.calledNanos(), call.answeredNanos()));
    } else {
      unknown++;
      operations.add(Operation.unanswered(client, key, toCall(write), call.calledNanos()));
    }
  }

  private String key(ControlCall call, ObjectWrite write) {
    if (write.kind() == ObjectKind.CLUSTER) {
      return "cluster of " + call.group();
    }
    String name = write.kind() == ObjectKind.NODE ? write.id() : write.name();
    if (name.isEmpty()) {
      name = names.getOrDefault(write.kind() + " " + write.id(), write.id());
    }
    return "%s %s of %s".formatted(write.kind(), name.toLowerCase(Locale.ROOT), call.group());
  }

  private static ControlModel.Call toCall(ObjectWrite write) {
    return switch (write.verb()) {
      case CREATE -> new ControlModel.Create(write.id(), write.newVersion());
      case UPDATE ->
          new ControlModel.Update(
              // There is one cluster, and requests do not name it.
              write.kind() == ObjectKind.CLUSTER ? "" : write.id(),
              write.seenVersion(),
              write.newVersion() == 0 ? write.seenVersion() + 1 : write.newVersion());
      case REMOVE -> new ControlModel.Remove(write.id());
    };
  }

  /**
   * Checks the history for linearizability.
   *
   * @param budget maximum search steps per object, 1 or more
   */
  @Override
  public Verdict check(long budget) {
    return Linearizability.check(new ControlModel(), operations, budget);
  }

  /** Returns a summary such as {@code 40 write requests: 38 done, 2 unknown}. */
  @Override
  public String summary() {
    return String.format(
        Locale.ROOT,
        "%d write requests: %d done, %d unknown",
        operations.size(),
        operations.size() - unknown,
        unknown);
  }
}
