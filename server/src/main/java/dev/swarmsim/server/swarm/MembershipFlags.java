package dev.swarmsim.server.swarm;

import dev.swarmsim.server.observed.ClientCommand;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The flags of {@code docker swarm} and {@code docker node}, by field of their requests. */
final class MembershipFlags {
  private static final List<Map.Entry<String, String>> ROTATIONS =
      List.of(
          Map.entry("rotateWorkerToken", "swarm join-token --rotate worker"),
          Map.entry("rotateManagerToken", "swarm join-token --rotate manager"),
          Map.entry("rotateManagerUnlockKey", "swarm unlock-key --rotate"));

  private MembershipFlags() {}

  static ClientCommand init(EngineWrite write) {
    FlagWriter flags = write.flags();
    addresses(flags);
    flags.toggle("ForceNewCluster", "force-new-cluster");
    flags.toggle("AutoLockManagers", "autolock");
    flags.list("DefaultAddrPool", "default-addr-pool");
    flags.skipDefault("SubnetSize", 24L);
    flags.number("SubnetSize", "default-addr-pool-mask-length");
    flags.number("DataPathPort", "data-path-port");
    FlagWriter spec = flags.part("Spec");
    if (Objects.equals(spec.requested().at("Orchestration.TaskHistoryRetentionLimit"), 0L)) {
      spec.add("task-history-limit", "0");
    }
    settings(spec);
    return write.command("swarm init", flags);
  }

  static ClientCommand join(EngineWrite write) {
    FlagWriter flags = write.flags();
    addresses(flags);
    flags.text("JoinToken", "token");
    // The Engine uses only the first address.
    return write.command(
        "swarm join", flags, flags.takeAll("RemoteAddrs").stream().limit(1).toList());
  }

  static ClientCommand unlock(EngineWrite write) {
    FlagWriter flags = write.flags();
    return write.command("swarm unlock", flags, List.of(), flags.take("UnlockKey"));
  }

  static ClientCommand updateSwarm(EngineWrite write) {
    FlagWriter flags = FlagWriter.updating(write.storedSpec(), write.body());
    for (Map.Entry<String, String> rotation : ROTATIONS) {
      if (write.isSet(rotation.getKey())) {
        return write.command(rotation.getValue(), flags);
      }
    }
    settings(flags);
    if (flags.words().isEmpty()) {
      return new ClientCommand("", Map.of(), write.omissions(flags));
    }
    return write.command("swarm update", flags);
  }

  static ClientCommand updateNode(EngineWrite write) {
    FlagWriter flags = FlagWriter.updating(write.storedSpec(), write.body());
    flags.text("Availability", "availability");
    flags.pairs("Labels", "label");
    if (flags.words().isEmpty() && flags.changes("Role")) {
      return write.command(
          flags.take("Role").equalsIgnoreCase("manager") ? "node promote" : "node demote", flags);
    }
    flags.text("Role", "role");
    return write.command("node update", flags);
  }

  private static void addresses(FlagWriter flags) {
    flags.skipDefault("ListenAddr", "0.0.0.0:2377");
    flags.text("ListenAddr", "listen-addr");
    flags.text("AdvertiseAddr", "advertise-addr");
    flags.text("DataPathAddr", "data-path-addr");
    flags.text("Availability", "availability");
  }

  private static void settings(FlagWriter spec) {
    spec.number("Orchestration.TaskHistoryRetentionLimit", "task-history-limit");
    spec.duration("Dispatcher.HeartbeatPeriod", "dispatcher-heartbeat");
    spec.number("Raft.SnapshotInterval", "snapshot-interval");
    spec.number("Raft.KeepOldSnapshots", "max-snapshots");
    spec.duration("CAConfig.NodeCertExpiry", "cert-expiry");
    spec.toggle("EncryptionConfig.AutoLockManagers", "autolock");
  }
}
