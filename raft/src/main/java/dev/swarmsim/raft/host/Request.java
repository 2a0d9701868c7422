package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Client request to a member. */
sealed interface Request {
  /** Replicates a command. */
  record Propose(ByteString command, CompletableFuture<ByteString> answer) implements Request {}

  /** Replicates a command of new logic, or completes without it while a member lacks that logic. */
  record Upgraded(Propose proposal) implements Request {}

  /**
   * Appends an entry other than a client's command, such as a membership change.
   *
   * @param input creates the input from the request number
   */
  record Place(LongFunction<Input> input, CompletableFuture<ByteString> answer)
      implements Request {}

  /** Runs a query once the read index is applied. */
  record Read(Runnable query, Consumer<Throwable> failed) implements Request {}

  /** Transfers leadership. */
  record Transfer(MemberId to, CompletableFuture<Void> answer) implements Request {}

  /** Fails the request. */
  default void fail(RaftException why) {
    switch (this) {
      case Propose(var command, var result) -> result.completeExceptionally(why);
      case Upgraded(var proposal) -> proposal.fail(why);
      case Place(var input, var result) -> result.completeExceptionally(why);
      case Read(var query, var failed) -> failed.accept(why);
      case Transfer(var to, var result) -> result.completeExceptionally(why);
    }
  }
}
