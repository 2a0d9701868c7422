package dev.swarmsim.raft.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Executes the requests of a client port. Its futures complete on the event loop.
 *
 * @param <R> a request, decoded or not
 */
public interface CallExecutor<R> {
  /**
   * Returns the response to a request.
   *
   * @param hasRoom to be asked just before a query runs. After false, the port discards the
   *     response and repeats the request later, so a request with an effect must not ask
   */
  CompletableFuture<ClientResponse> execute(R request, BooleanSupplier hasRoom);
}
