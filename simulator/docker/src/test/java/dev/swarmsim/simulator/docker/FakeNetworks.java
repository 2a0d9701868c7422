package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The networks of an Engine that has only swarm networks. */
record FakeNetworks(Engine engine) implements EngineNetworks {
  @Override
  public CompletableFuture<List<NetworkInfo>> list() {
    return engine
        .control(
            ControlRequest.newBuilder()
                .setListNetworks(ControlRequest.ListNetworks.getDefaultInstance())
                .build())
        .thenApply(reply ->
            reply.getNetworks().getNetworksList().stream()
                .map(network -> new NetworkInfo(network, true, Optional.empty()))
                .toList());
  }

  @Override
  public CompletableFuture<Void> remove(String id) {
    return engine
        .control(
            ControlRequest.newBuilder()
                .setRemoveNetwork(ControlRequest.RemoveNetwork.newBuilder().setId(id))
                .build())
        .thenApply(_ -> null);
  }

  @Override
  public CompletableFuture<NetworkInfo> find(String reference, boolean verbose) {
    throw new AssertionError("no test of this Engine looks for a network");
  }

  @Override
  public CompletableFuture<String> create(NetworkSpec spec, boolean swarm) {
    throw new AssertionError("no test of this Engine makes a network");
  }

  @Override
  public CompletableFuture<List<String>> prune(Predicate<NetworkInfo> chosen) {
    throw new AssertionError("no test of this Engine prunes networks");
  }
}
