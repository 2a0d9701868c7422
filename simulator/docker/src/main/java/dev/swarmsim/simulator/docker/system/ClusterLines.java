package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.engine.json.HumanDuration;

/** The lines of {@code docker info} about a swarm's settings. */
final class ClusterLines {
  private ClusterLines() {}

  static void print(CommandContext context, Cluster cluster) {
    ClusterSpec spec = cluster.getSpec();
    if (cluster.getDefaultAddressPoolCount() > 0) {
      var pools = new StringBuilder("  Default Address Pool: ");
      cluster.getDefaultAddressPoolList().forEach(pool -> pools.append(pool).append("  "));
      context.print(pools.toString());
      context.print("  SubnetSize: " + or(cluster.getSubnetSize(), Defaults.SUBNET_SIZE));
    }
    context.print("  Data Path Port: " + or(cluster.getDataPathPort(), Defaults.DATA_PATH_PORT));
    context.print("  Orchestration:");
    context.print(
        "   Task History Retention Limit: " + Defaults.taskHistoryRetentionLimit(cluster));
    context.print("  Raft:");
    context.print("   Snapshot Interval: " + Defaults.snapshotIntervalEntries(cluster));
    context.print("   Number of Old Snapshots to Retain: " + spec.getKeepOldSnapshots());
    context.print("   Heartbeat Tick: 1");
    context.print("   Election Tick: 10");
    context.print("  Dispatcher:");
    context.print(
        "   Heartbeat Period: " + HumanDuration.of(Defaults.heartbeatPeriodNanos(cluster)));
    context.print("  CA Configuration:");
    context.print(
        "   Expiry Duration: "
            + HumanDuration.of(
                spec.hasNodeCertificateExpiry()
                    ? spec.getNodeCertificateExpiry()
                    : Defaults.NODE_CERTIFICATE_EXPIRY_NANOS));
    context.print("   Force Rotate: " + spec.getForceRotateCa());
    if (spec.getExternalCasCount() > 0) {
      context.print("   External CAs:");
      spec.getExternalCasList().forEach(ca -> context.print("     cfssl: " + ca.getUrl()));
    }
    context.print("  Autolock Managers: " + spec.getAutoLockManagers());
    context.print("  Root Rotation In Progress: " + !cluster.getRootRotation().isEmpty());
  }

  private static long or(long value, long unset) {
    return value == 0 ? unset : value;
  }
}
