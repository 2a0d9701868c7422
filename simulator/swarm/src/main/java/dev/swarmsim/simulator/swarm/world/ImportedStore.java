package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.UnlockKey;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Builds the store with which the managers of an imported swarm start. */
final class ImportedStore {
  private ImportedStore() {}

  /**
   * Returns the file's objects with new join tokens, and with all times moved so that the capture
   * is now.
   */
  static StoreSnapshot of(
      SwarmFile file, long nowNanos, Settings settings, RandomGenerator random) {
    StoreSnapshot.Builder all = file.objects().toBuilder();
    long shift = nowNanos - file.capture().capturedNanos();
    metas(all)
        .forEach(meta ->
            meta.setCreatedAt(meta.getCreatedAt() + shift)
                .setUpdatedAt(meta.getUpdatedAt() + shift));
    all.getTasksBuilderList()
        .forEach(
            task -> task.getStatusBuilder().setTimestamp(task.getStatus().getTimestamp() + shift));
    all.getServicesBuilderList().forEach(service -> shift(service, shift));
    all.getNodesBuilderList().forEach(Node.Builder::clearManagerStatus);
    complete(all.getClustersBuilder(0), settings, random);
    if (!file.keyId().isEmpty()) {
      label(all, HashKeys.ID_LABEL, file.keyId());
    } else if (file.hidden().canCompare()) {
      label(all, HiddenValues.KEY_LABEL, file.hidden().key());
    }
    return all.build();
  }

  private static void label(StoreSnapshot.Builder all, String name, String value) {
    all.getClustersBuilder(0).getSpecBuilder().getAnnotationsBuilder().putLabels(name, value);
  }

  /**
   * Returns a number to add to the seed. A swarm imported from a simulation with the same seed
   * would otherwise draw its existing ids again.
   */
  static long seedOffset(SwarmFile file) {
    return metas(file.objects().toBuilder()).mapToLong(Meta.Builder::getVersion).sum()
        << Integer.SIZE;
  }

  /** Returns a log index above the version of every object. */
  static long index(StoreSnapshot objects) {
    return 1 + metas(objects.toBuilder()).mapToLong(Meta.Builder::getVersion).max().orElseThrow();
  }

  private static Stream<Meta.Builder> metas(StoreSnapshot.Builder all) {
    return Stream.of(
            all.getClustersBuilderList().stream().map(Cluster.Builder::getMetaBuilder),
            all.getNodesBuilderList().stream().map(Node.Builder::getMetaBuilder),
            all.getNetworksBuilderList().stream().map(Network.Builder::getMetaBuilder),
            all.getSecretsBuilderList().stream().map(Secret.Builder::getMetaBuilder),
            all.getConfigsBuilderList().stream().map(Config.Builder::getMetaBuilder),
            all.getServicesBuilderList().stream().map(Service.Builder::getMetaBuilder),
            all.getTasksBuilderList().stream().map(Task.Builder::getMetaBuilder))
        .flatMap(Function.identity());
  }

  private static void shift(Service.Builder service, long nanos) {
    if (service.hasUpdateStatus()) {
      UpdateStatus.Builder status = service.getUpdateStatusBuilder();
      status.setStartedAt(status.getStartedAt() + nanos);
      status.setCompletedAt(status.getCompletedAt() == 0 ? 0 : status.getCompletedAt() + nanos);
    }
    if (service.getJobStatus().getLastExecution() != 0) {
      service
          .getJobStatusBuilder()
          .setLastExecution(service.getJobStatus().getLastExecution() + nanos);
    }
  }

  private static void complete(Cluster.Builder cluster, Settings settings, RandomGenerator random) {
    String digest = JoinToken.drawDigest(random);
    cluster
        .getJoinTokensBuilder()
        .setWorker(JoinToken.draw(digest, random).toString())
        .setManager(JoinToken.draw(digest, random).toString());
    ClusterSpec.Builder spec = cluster.getSpecBuilder();
    if (spec.getAutoLockManagers()) {
      cluster.setUnlockKey(UnlockKey.draw(random).text());
    }
    // The scenario's own settings take precedence.
    Settings docker = Settings.docker();
    if (settings.heartbeatNanos() != docker.heartbeatNanos()) {
      spec.setHeartbeatPeriod(settings.heartbeatNanos());
    }
    if (settings.taskHistory() != docker.taskHistory()) {
      spec.setTaskHistoryRetentionLimit(settings.taskHistory());
    }
    if (settings.snapshotEvery() != docker.snapshotEvery()) {
      spec.setSnapshotInterval(settings.snapshotEvery());
    }
  }
}
