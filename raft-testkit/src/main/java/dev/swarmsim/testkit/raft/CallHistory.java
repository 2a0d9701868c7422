package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.client.RaftClientException;
import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Model;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.testkit.raft.AppliedCommands.Applied;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** The calls of the clients and their results. Checks them against the log and against a model. */
final class CallHistory {
  /** A command, query or result that prints as text. */
  private record Shown(ByteString bytes) {
    @Override
    public String toString() {
      return GroupFinding.show(bytes);
    }
  }

  private record Acknowledged(ByteString command, ByteString result) {}

  private final Recorder<Shown, Shown> recorder;

  /** Commands that may have been applied, with their number. */
  private final Map<ByteString, Integer> submitted = new HashMap<>();

  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private long answered;
  private int unfinished;

  CallHistory(LongSupplier clock) {
    this.recorder = new Recorder<>(clock);
  }

  long answered() {
    return answered;
  }

  boolean isQuiet() {
    return unfinished == 0;
  }

  /**
   * Records a call that begins now, and returns a future that completes after its end is recorded.
   */
  CompletableFuture<ByteString> record(
      int client, boolean query, ByteString body, CompletableFuture<ByteString> result) {
    var call = recorder.calls(client + 1, "group", new Shown(body));
    unfinished++;
    submitted.merge(body, query ? 0 : 1, Integer::sum);
    return result.whenComplete((value, failure) -> {
      unfinished--;
      if (failure == null) {
        answered++;
        call.answered(new Shown(value));
        if (!query) {
          acknowledged.add(new Acknowledged(body, value));
        }
      } else if (!(failure instanceof RaftClientException.OutcomeUnknown)) {
        call.hadNoEffect();
        submitted.merge(body, query ? 0 : -1, Integer::sum);
      }
    });
  }

  /** Checks that the log has each acknowledged command, with the result that its client got. */
  void checkAcknowledged(List<Applied> log) {
    var left = new HashMap<Acknowledged, Integer>();
    log.forEach(applied ->
        left.merge(new Acknowledged(applied.command(), applied.result()), 1, Integer::sum));
    for (Acknowledged one : acknowledged) {
      if (left.merge(one, -1, Integer::sum) < 0) {
        throw new GroupFinding(
            GroupFinding.ACKNOWLEDGED_SURVIVES,
            "a client got the result %s for %s, but no member applied it with that result"
                .formatted(GroupFinding.show(one.result()), GroupFinding.show(one.command())));
      }
    }
  }

  /**
   * Checks that no command changed the state more often than it was submitted. A duplicate that
   * changes nothing is fine: the state machine may have recognized it.
   */
  void checkAppliedOnce(List<Applied> changes) {
    var indexes = new HashMap<ByteString, List<Long>>();
    for (Applied change : changes) {
      List<Long> same = indexes.computeIfAbsent(change.command(), _ -> new ArrayList<>());
      same.add(change.index());
      int times = submitted.getOrDefault(change.command(), 0);
      if (same.size() > times) {
        throw new GroupFinding(
            GroupFinding.APPLIED_ONCE,
            "%s was submitted %s, but changed the state at the indexes %s. A retry needs a session, or a state machine that recognizes duplicates"
                .formatted(
                    GroupFinding.show(change.command()), FaultEffect.count(times, "time"), same));
      }
    }
  }

  <S> void checkLinearizable(Model<S, ByteString, ByteString> model) {
    var shown =
        new Model<S, Shown, Shown>() {
          @Override
          public S initial() {
            return model.initial();
          }

          @Override
          public Step<S, Shown> apply(S state, Shown call) {
            Step<S, ByteString> step = model.apply(state, call.bytes());
            return new Step<>(step.state(), new Shown(step.answer()));
          }

          @Override
          public boolean onlyReads(Shown call, Shown response) {
            return model.onlyReads(call.bytes(), response.bytes());
          }
        };
    Verdict verdict = Linearizability.check(shown, recorder.history());
    if (verdict instanceof Verdict.GaveUp) {
      throw new IllegalStateException(
          "the search for a linearization gave up; use fewer clients or calls, or a model whose"
              + " equal states are equal objects");
    }
    if (!verdict.holds()) {
      throw new GroupFinding(
          GroupFinding.LINEARIZABLE,
          "no order of the calls gives these results in the model\n"
              + verdict.toString().stripTrailing());
    }
  }
}
