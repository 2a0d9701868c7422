package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Member;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Commands that were appended to the log and wait to be applied.
 *
 * <p>Each is identified by index <em>and</em> term: another leader's entry at the same index means
 * that the command was lost. A command covered by a snapshot has an unknown outcome.
 */
final class PendingCommands {
  private record Pending(long index, long term, CompletableFuture<ByteString> result) {}

  private final ArrayDeque<Pending> waiting = new ArrayDeque<>();
  private final Supplier<Optional<Member>> leader;

  /** Creates an empty queue; callers of lost commands are redirected to the supplied leader. */
  PendingCommands(Supplier<Optional<Member>> leader) {
    this.leader = leader;
  }

  int size() {
    return waiting.size();
  }

  void accepted(long index, long term, CompletableFuture<ByteString> result) {
    waiting.addLast(new Pending(index, term, result));
  }

  /** Completes the command at an applied entry's index, or fails it if the term differs. */
  void applied(Entry entry, ByteString result) {
    coveredThrough(entry.index() - 1);
    if (waiting.isEmpty() || waiting.getFirst().index() > entry.index()) {
      return;
    }
    Pending pending = waiting.removeFirst();
    if (pending.term() == entry.term()) {
      pending.result().complete(result);
    } else {
      pending.result().completeExceptionally(new RaftException.NotLeader(leader.get()));
    }
  }

  /** Fails the commands covered by a snapshot with an unknown outcome. */
  void coveredThrough(long index) {
    while (!waiting.isEmpty() && waiting.getFirst().index() <= index) {
      waiting
          .removeFirst()
          .result()
          .completeExceptionally(
              new RaftException.OutcomeUnknown("a snapshot replaced the log", null));
    }
  }

  /** Fails the commands after the index; earlier ones will still be applied. */
  void failAfter(long index, RaftException why) {
    while (!waiting.isEmpty() && waiting.getLast().index() > index) {
      waiting.removeLast().result().completeExceptionally(why);
    }
  }
}
