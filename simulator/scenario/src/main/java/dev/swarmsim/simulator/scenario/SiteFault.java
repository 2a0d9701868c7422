package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.HEALABLE;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.PERMANENT;

import java.util.List;
import java.util.Optional;

/**
 * Faults of what surrounds a cluster: firewalls, the size of packets, servers and backups. Servers
 * are not simulated for Kubernetes.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface SiteFault extends Fault {
  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var port =
        FaultKey.required(
            "port", ValueFormats.integer(1, 65_535), "the closed port, for TCP and UDP");
    var from = FaultKey.optional("from", ValueFormats.TARGET, "only the packets from these nodes");
    var size =
        FaultKey.required("size", ValueFormats.integer(576, 9000), "the largest packet, in bytes");
    var to = FaultKey.optional("to", ValueFormats.TARGET, "only the paths to these nodes");
    var down = FaultKey.subject(ValueFormats.oneOf(List.of("down")), "down");
    var on =
        FaultKey.optional(
            "on",
            ValueFormats.TARGET,
            Target.Group.ALL,
            "the machines that cannot reach the server");
    var machine = FaultKey.subject(ValueFormats.ONE_NODE);
    var name =
        FaultKey.optional(
            "name",
            ValueFormats.text("[\\w.-]{1,63}", "a word such as monday"),
            "backup",
            "the name of the backup");
    var source =
        FaultKey.optional(
            "name",
            ValueFormats.text("[\\w./-]{1,255}", "a word such as monday, or a path"),
            "backup",
            "the name of the backup; on Kubernetes also the path of a snapshot on that machine");
    return List.of(
        FaultKind.of(
                "firewall",
                Firewall.class,
                v -> new Firewall(v.get(TARGET), v.get(port), v.get(from)))
            .key(TARGET, Firewall::target)
            .key(port, Firewall::port)
            .key(from, Firewall::from)
            .traits(LASTS, HEALABLE)
            .random(
                "{any: [{firewall: $NODES, port: 2377}, {firewall: {any: [all, workers,"
                    + " a-live-worker, leader]}, port: {any: [7946, 4789]}}]}")
            .needs(Capability.FIREWALLS)
            .help(
                "drops the packets to one port of these nodes. Swarm needs 2377, 7946 and 4789;"
                    + " Kubernetes 2380, 6443, 8472 and 10250",
                "{firewall: workers, port: 4789, for: 1m}"),
        FaultKind.of("mtu", Mtu.class, v -> new Mtu(v.get(TARGET), v.get(size), v.get(to)))
            .key(TARGET, Mtu::target)
            .key(size, Mtu::bytes)
            .key(to, Mtu::to)
            .traits(LASTS, HEALABLE)
            .random("{mtu: {any: [all, workers, a-live-worker]}, size: {any: [1280, 1420, 1450]}}")
            .needs(Capability.FIREWALLS)
            .help(
                "the paths of these nodes drop larger packets of overlay networks, as a VPN does",
                "{mtu: all, size: 1420}"),
        FaultKind.of("nfs", NfsDown.class, v -> new NfsDown(v.get(on)))
            .key(down, _ -> "down")
            .key(on, NfsDown::target)
            .traits(LASTS, HEALABLE)
            .random("{nfs: down, on: {any: [all, all, a-live-worker]}}")
            .needs(Capability.REMOTE_SERVERS)
            .help(
                "NFS servers are down: their volumes cannot be mounted, and containers that have"
                    + " one hang",
                "{nfs: down, for: 1m}"),
        FaultKind.of("log-collector", CollectorDown.class, v -> new CollectorDown(v.get(on)))
            .key(down, _ -> "down")
            .key(on, CollectorDown::target)
            .traits(LASTS, HEALABLE)
            .random("{log-collector: down, on: {any: [all, all, a-live-worker]}}")
            .needs(Capability.REMOTE_SERVERS)
            .help(
                "the servers of log drivers are down, so containers that connect to one do not"
                    + " start",
                "{log-collector: down, for: 1m}"),
        FaultKind.of("backup", Backup.class, v -> new Backup(v.get(machine), v.get(name)))
            .key(machine, Backup::target)
            .key(name, Backup::name)
            .needs(Capability.BACKUPS)
            .help(
                "copies a manager's /var/lib/docker/swarm, or the database of its etcd, to a place"
                    + " outside the cluster",
                "{backup: m1, name: monday}"),
        FaultKind.of("restore", Restore.class, v -> new Restore(v.get(machine), v.get(source)))
            .key(machine, Restore::target)
            .key(source, Restore::name)
            .traits(PERMANENT)
            .needs(Capability.BACKUPS)
            .help(
                "replaces a machine's /var/lib/docker/swarm with a backup, and restarts its daemon"
                    + " if that runs. On Kubernetes the machine restarts as a control plane with"
                    + " one member of etcd",
                "{restore: m1, name: monday}"));
  }

  /**
   * Drops the packets that arrive at one port of some nodes.
   *
   * @param from only the packets from these nodes; empty for all, also from outside the swarm
   */
  record Firewall(Target target, int port, Optional<Target> from) implements SiteFault {
    @Override
    public String toString() {
      return "firewall %s port %s%s"
          .formatted(target, port, from.map(other -> " from " + other).orElse(""));
    }
  }

  /**
   * Drops the packets of overlay networks that exceed a size, in both directions.
   *
   * @param bytes the largest IP packet that passes
   * @param to only the paths to these nodes; empty for all
   */
  record Mtu(Target target, int bytes, Optional<Target> to) implements SiteFault {
    @Override
    public String toString() {
      return "mtu %s on %s%s".formatted(bytes, target, to.map(other -> " to " + other).orElse(""));
    }
  }

  /** All NFS servers reject the connections of some machines. */
  record NfsDown(Target target) implements SiteFault {
    @Override
    public String toString() {
      return "nfs down on " + target;
    }
  }

  /** The servers of all log drivers reject the connections of some machines. */
  record CollectorDown(Target target) implements SiteFault {
    @Override
    public String toString() {
      return "log-collector down on " + target;
    }
  }

  /** Copies the swarm state of one manager. It replaces an earlier backup of the same name. */
  record Backup(Target target, String name) implements SiteFault {
    @Override
    public String toString() {
      return "backup %s as %s".formatted(target, name);
    }
  }

  /** Replaces the swarm state of one machine with a {@link Backup}. */
  record Restore(Target target, String name) implements SiteFault {
    @Override
    public String toString() {
      return "restore %s on %s".formatted(name, target);
    }
  }
}
