package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Control request that runs as a transaction.
 *
 * @param name a human-readable description
 * @param body writes the changes, or throws {@link ControlException}
 * @param reply builds the reply from the store once the change is committed
 */
record Write(String name, Consumer<Transaction> body, Function<StoreView, ControlReply> reply) {
  /** Reply for requests that return no data. */
  static final ControlReply DONE =
      ControlReply.newBuilder().setDone(ControlReply.Done.getDefaultInstance()).build();
}
