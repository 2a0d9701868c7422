package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** JSON of the swarm, for {@code GET /swarm} and {@code GET /info}. */
public final class ClusterJson {
  private static final long SUBNET_SIZE = 24;
  private static final long DATA_PATH_PORT = 4789;

  /** Go's zero time. */
  private static final String NEVER = "0001-01-01T00:00:00Z";

  private ClusterJson() {}

  /** Returns the swarm for {@code GET /info}, without the join tokens. */
  public static Map<String, Object> info(Cluster cluster, Optional<TlsInfo> trusted) {
    List<String> pools = cluster.getDefaultAddressPoolList();
    var json = new JsonObject().put("ID", cluster.getId());
    CommonShapes.META.write(cluster.getMeta()).forEach(json::put);
    return json.put("Spec", spec(cluster.getSpec()))
        .put("TLSInfo", trusted.map(TlsInfo::json).orElse(Map.of()))
        .put("RootRotationInProgress", !cluster.getRootRotation().isEmpty())
        .put("DefaultAddrPool", pools.isEmpty() ? null : List.copyOf(pools))
        .put("SubnetSize", cluster.getSubnetSize() == 0 ? SUBNET_SIZE : cluster.getSubnetSize())
        .put(
            "DataPathPort",
            cluster.getDataPathPort() == 0 ? DATA_PATH_PORT : cluster.getDataPathPort())
        .build();
  }

  /** Returns the zero values that {@code GET /info} shows on a manager without a leader. */
  public static Map<String, Object> unknown() {
    var json = new JsonObject().put("ID", "").put("Version", Map.of());
    json.put("CreatedAt", NEVER).put("UpdatedAt", NEVER);
    return json.put("Spec", ClusterShapes.unknown())
        .put("TLSInfo", Map.of())
        .put("RootRotationInProgress", false)
        .put("DefaultAddrPool", null)
        .put("SubnetSize", 0)
        .put("DataPathPort", 0)
        .build();
  }

  /** Returns the body of {@code GET /swarm}. */
  public static Map<String, Object> of(Cluster cluster, Optional<TlsInfo> trusted) {
    Map<String, Object> json = info(cluster, trusted);
    json.put(
        "JoinTokens",
        new JsonObject()
            .put("Worker", cluster.getJoinTokens().getWorker())
            .put("Manager", cluster.getJoinTokens().getManager())
            .build());
    return json;
  }

  /** Returns the spec with its defaults filled in. */
  public static Map<String, Object> spec(ClusterSpec spec) {
    return ClusterShapes.SPEC.write(ClusterShapes.withDefaults(spec));
  }

  /**
   * Parses the body of {@code POST /swarm/update}, or the {@code Spec} in that of {@code
   * /swarm/init}.
   *
   * @throws JsonException if a field is invalid
   */
  public static ClusterSpec readSpec(Object body) {
    return (ClusterSpec) ClusterShapes.SPEC.readRoot(body);
  }

  /**
   * Parses the output of {@link #of}, except for {@code TLSInfo}.
   *
   * @throws JsonException if a field is invalid
   */
  public static Cluster read(Object json) {
    var fields = JsonFields.root("Swarm", json);
    var cluster = Cluster.newBuilder();
    fields.text("ID").ifPresent(cluster::setId);
    CommonShapes.META.readInto(fields, cluster.getMetaBuilder());
    fields
        .object("Spec", "Spec")
        .ifPresent(spec -> ClusterShapes.SPEC.readInto(spec, cluster.getSpecBuilder()));
    if (!cluster.getSpec().hasHeartbeatPeriod()) {
      // Responses include defaults, so an omitted period is 0.
      cluster.getSpecBuilder().setHeartbeatPeriod(0);
    }
    cluster.addAllDefaultAddressPool(fields.texts("DefaultAddrPool"));
    fields.number("SubnetSize", "uint32").ifPresent(size -> cluster.setSubnetSize(size.intValue()));
    fields
        .number("DataPathPort", "uint32")
        .ifPresent(port -> cluster.setDataPathPort(port.intValue()));
    fields
        .object("JoinTokens", "JoinTokens")
        .ifPresent(tokens -> {
          tokens.text("Worker").ifPresent(cluster.getJoinTokensBuilder()::setWorker);
          tokens.text("Manager").ifPresent(cluster.getJoinTokensBuilder()::setManager);
        });
    return cluster.build();
  }
}
