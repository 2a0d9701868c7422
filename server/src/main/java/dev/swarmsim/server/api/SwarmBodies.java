package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.engine.dockerd.ListenAddress;
import dev.swarmsim.simulator.engine.dockerd.NodeBackend;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Parses the bodies of {@code /swarm/init}, {@code /swarm/join} and {@code /swarm/unlock}. */
final class SwarmBodies {
  private static final int BAD_REQUEST = 400;

  private SwarmBodies() {}

  static SwarmInit init(Object body) {
    Map<?, ?> fields = fields(body);
    Object spec = fields.get("Spec");
    ClusterSpec.Builder settings =
        (spec == null ? ClusterSpec.getDefaultInstance() : ClusterJson.readSpec(spec)).toBuilder();

    if (Boolean.TRUE.equals(fields.get("AutoLockManagers"))) {
      settings.setAutoLockManagers(true);
    }
    // SwarmKit stores its default pool only if the list is null; the docker command sends an empty
    // one.
    boolean pools = fields.get("DefaultAddrPool") != null;
    return new SwarmInit(
        Boolean.TRUE.equals(fields.get("ForceNewCluster")),
        availability(fields),
        settings.build(),
        pools ? texts(fields.get("DefaultAddrPool")) : List.of("10.0.0.0/8"),
        pools ? number(fields, "SubnetSize") : 24,
        number(fields, "DataPathPort"),
        advertiseAddress(body),
        listenAddress(body).port());
  }

  static String advertiseAddress(Object body) {
    return text(fields(body), "AdvertiseAddr");
  }

  static String dataPathAddress(Object body) {
    return text(fields(body), "DataPathAddr");
  }

  static ListenAddress listenAddress(Object body) {
    return ListenAddress.parse(text(fields(body), "ListenAddr"));
  }

  /** Parses a join request. Only the first remote address is used. */
  static SwarmJoin join(Object body) {
    Map<?, ?> fields = fields(body);
    List<String> remotes = texts(fields.get("RemoteAddrs"));
    if (remotes.isEmpty()) {
      throw new ApiException(BAD_REQUEST, "at least 1 RemoteAddr is required to join");
    }
    return new SwarmJoin(
        remotes.getFirst(),
        text(fields, "JoinToken"),
        availability(fields),
        listenAddress(body).port());
  }

  static String unlockKey(Object body) {
    return text(fields(body), "UnlockKey");
  }

  private static Map<?, ?> fields(Object body) {
    if (body instanceof Map<?, ?> fields) {
      return fields;
    }
    throw new ApiException(BAD_REQUEST, "invalid JSON: expected an object");
  }

  private static String text(Map<?, ?> fields, String name) {
    Object value = fields.get(name);
    return value == null ? "" : String.valueOf(value);
  }

  private static int number(Map<?, ?> fields, String name) {
    Object value = fields.get(name);
    if (value == null) {
      return 0;
    }
    if (value instanceof Number number) {
      return number.intValue();
    }
    throw new ApiException(BAD_REQUEST, "invalid JSON: " + name + " must be a number");
  }

  private static List<String> texts(Object list) {
    return list instanceof List<?> values
        ? values.stream().map(item -> Objects.toString(item, "")).toList()
        : List.of();
  }

  private static NodeSpec.Availability availability(Map<?, ?> fields) {
    String word = text(fields, "Availability");
    return word.isEmpty() ? NodeSpec.Availability.ACTIVE : NodeBackend.availability(word);
  }
}
