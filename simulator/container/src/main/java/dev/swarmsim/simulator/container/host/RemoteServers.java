package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.settings.CollectorErrors;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** One machine's connections to NFS servers and log collectors, which faults can break. */
public final class RemoteServers {
  private static final String REJECTED = "connection refused";
  private static final Map<String, Integer> MOUNT_FLAGS =
      Map.of(
          "defaults",
          0,
          "rw",
          0,
          "async",
          0,
          "ro",
          0x1,
          "nosuid",
          0x2,
          "nodev",
          0x4,
          "noexec",
          0x8,
          "sync",
          0x10,
          "noatime",
          0x400,
          "nodiratime",
          0x800);

  /** The kinds of servers. */
  public enum Kind {
    NFS,
    LOG_COLLECTOR
  }

  private final Volumes volumes;
  private final Set<Kind> down = EnumSet.noneOf(Kind.class);
  private final Map<Kind, Long> failures = new EnumMap<>(Kind.class);

  /** The containers that wait for an NFS server, and whether all such mounts are soft. */
  private final Map<ContainerLifecycle, Boolean> waiting = new LinkedHashMap<>();

  private BiPredicate<String, Integer> lost = (_, _) -> false;

  RemoteServers(Volumes volumes) {
    this.volumes = volumes;
  }

  /**
   * Sets the test for a host and port that packets do not reach, because it is a machine with a
   * fault.
   */
  public void losePacketsIf(BiPredicate<String, Integer> test) {
    lost = test;
  }

  /** Makes all servers of a kind reject this machine, or accept it again. */
  public void setDown(Kind kind, boolean now) {
    if (now) {
      down.add(kind);
    } else {
      down.remove(kind);
    }
  }

  public boolean isDown(Kind kind) {
    return down.contains(kind);
  }

  /** Returns how many containers have failed to start, or had to wait, for servers of a kind. */
  public long failures(Kind kind) {
    return failures.getOrDefault(kind, 0L);
  }

  private void count(Kind kind) {
    failures.merge(kind, 1L, Long::sum);
  }

  /** See {@link dev.swarmsim.simulator.container.ContainerHost#connectServers}. */
  void connect(Container container) {
    List<VolumeInfo> gone = unreachableVolumes(container);
    if (!gone.isEmpty()) {
      count(Kind.NFS);
      throw new EngineException(
          500, mountError(gone.getFirst(), isDown(Kind.NFS) ? REJECTED : "connection timed out"));
    }
    if (isDown(Kind.LOG_COLLECTOR)) {
      CollectorErrors.whenRejected(ContainerSettings.of(container))
          .ifPresent(error -> {
            count(Kind.LOG_COLLECTOR);
            throw new EngineException(500, "failed to initialize logging driver: " + error);
          });
    }
  }

  /** Returns the NFS volumes of a container whose server is out of reach now. */
  public List<VolumeInfo> unreachableVolumes(Container container) {
    if (!volumes.hasExports()) {
      return List.of();
    }
    return container.task().getSpec().getContainer().getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.VOLUME)
        .flatMap(mount -> volumes.of(mount.getSource()).stream())
        .filter(volume ->
            NfsExport.of(volume)
                .filter(export -> isDown(Kind.NFS) || lost.test(export.server(), NfsExport.PORT))
                .isPresent())
        .toList();
  }

  /**
   * Hangs the running containers whose NFS server has become unreachable, and resumes those whose
   * server is back. With soft mounts, only their health checks fail.
   */
  void update(List<ContainerLifecycle> running) {
    var affected = new LinkedHashMap<ContainerLifecycle, Boolean>();
    for (ContainerLifecycle lifecycle : running) {
      List<VolumeInfo> gone = unreachableVolumes(lifecycle.container().orElseThrow());
      if (!gone.isEmpty()) {
        affected.put(
            lifecycle, gone.stream().allMatch(volume -> NfsExport.of(volume).orElseThrow().soft()));
      }
    }
    for (ContainerLifecycle lifecycle : List.copyOf(waiting.keySet())) {
      if (!affected.containsKey(lifecycle)) {
        block(lifecycle, waiting.remove(lifecycle), false);
      }
    }
    affected.forEach((lifecycle, soft) -> {
      if (waiting.putIfAbsent(lifecycle, soft) == null) {
        count(Kind.NFS);
        block(lifecycle, soft, true);
      }
    });
  }

  private static void block(ContainerLifecycle lifecycle, boolean soft, boolean now) {
    if (soft) {
      lifecycle.failHealthChecks(now);
    } else {
      lifecycle.hang(now);
    }
  }

  /**
   * Returns dockerd's error for a failed mount. It turns some options into flags, and passes the
   * rest as data.
   */
  private static String mountError(VolumeInfo volume, String reason) {
    List<String> options = List.of(volume.options().getOrDefault("o", "").split(",", -1));
    int flags = 0;
    var data = new ArrayList<String>();
    for (String option : options) {
      flags |= MOUNT_FLAGS.getOrDefault(option, 0);
      if (!option.isEmpty() && !MOUNT_FLAGS.containsKey(option)) {
        data.add(option);
      }
    }
    return "error while mounting volume '%1$s': failed to mount local volume: mount %2$s:%1$s%3$s%4$s: %5$s"
        .formatted(
            volume.mountpoint(),
            volume.options().get("device"),
            flags == 0 ? "" : ", flags: 0x" + Integer.toHexString(flags),
            data.isEmpty() ? "" : ", data: " + String.join(",", data),
            reason);
  }
}
