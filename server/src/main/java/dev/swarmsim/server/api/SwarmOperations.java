package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.TlsInfo;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code /swarm}. */
final class SwarmOperations {

  private SwarmOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/swarm", SwarmOperations::inspect)
        .add("POST", "/swarm/init", SwarmOperations::init)
        .add("POST", "/swarm/join", SwarmOperations::join)
        .add("POST", "/swarm/leave", SwarmOperations::leave)
        .add("POST", "/swarm/update", SwarmOperations::update)
        .add("POST", "/swarm/unlock", SwarmOperations::unlock)
        .add("GET", "/swarm/unlockkey", SwarmOperations::unlockKey);
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.await(daemon -> daemon.swarm().inspect())
        .thenApply(cluster -> Responses.ok(ClusterJson.of(cluster, TlsInfo.of(cluster))));
  }

  private static CompletableFuture<HttpResponse> init(EngineCall call) {
    Object body = call.body();
    SwarmInit request = SwarmBodies.init(body);
    return call.await(daemon ->
            daemon
                .swarm()
                .init(request, SwarmBodies.listenAddress(body), SwarmBodies.dataPathAddress(body)))
        // Clients expect to use the node as soon as they have the response.
        .thenCompose(id -> call.await(daemon -> daemon.swarm().awaitReady(id)).thenApply(_ -> id))
        .thenApply(Responses::ok);
  }

  private static CompletableFuture<HttpResponse> join(EngineCall call) {
    SwarmJoin request = SwarmBodies.join(call.body());
    String advertised = SwarmBodies.advertiseAddress(call.body());
    String dataPath = SwarmBodies.dataPathAddress(call.body());
    return call.node()
        .await(engine -> engine.swarmJoin(request, advertised, dataPath))
        .thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<HttpResponse> unlock(EngineCall call) {
    String key = SwarmBodies.unlockKey(call.body());
    return call.node().await(engine -> engine.swarmUnlock(key)).thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<HttpResponse> unlockKey(EngineCall call) {
    return call.await(daemon -> daemon.swarm().unlockKey())
        .thenApply(key -> Responses.ok(Map.of("UnlockKey", key)));
  }

  private static CompletableFuture<HttpResponse> leave(EngineCall call) {
    boolean force = call.request().flag("force");
    return call.node().await(engine -> engine.swarmLeave(force)).thenApply(_ -> Responses.done());
  }

  private static CompletableFuture<HttpResponse> update(EngineCall call) {
    ClusterSpec requested = ClusterJson.readSpec(call.body());
    long version = call.objectVersion("swarm");
    var update =
        ControlRequest.UpdateCluster.newBuilder()
            .setVersion(version)

            // Clients omit a heartbeat period of 0, and an update replaces the whole spec.
            .setSpec(requested.toBuilder().setHeartbeatPeriod(requested.getHeartbeatPeriod()))
            .setRotateWorkerToken(call.request().flag("rotateWorkerToken"))
            .setRotateManagerToken(call.request().flag("rotateManagerToken"))
            .setRotateUnlockKey(call.request().flag("rotateManagerUnlockKey"));
    return call.await(daemon -> daemon.swarm().inspect())
        .thenCompose(_ -> call.await(daemon -> daemon.swarm().update(update.build())))
        .thenApply(_ -> Responses.done());
  }
}
