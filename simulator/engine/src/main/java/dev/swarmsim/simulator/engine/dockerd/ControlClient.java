package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.engine.Engine;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Builds control requests and sends them to the swarm through one Engine. */
record ControlClient(Engine engine) {
  CompletableFuture<ControlReply> send(Consumer<ControlRequest.Builder> operation) {
    var request = ControlRequest.newBuilder();
    operation.accept(request);
    return engine.control(request.build());
  }

  /** Sends a request whose reply has no content that the caller needs. */
  CompletableFuture<Void> write(Consumer<ControlRequest.Builder> operation) {
    return send(operation).thenAccept(_ -> {});
  }
}
