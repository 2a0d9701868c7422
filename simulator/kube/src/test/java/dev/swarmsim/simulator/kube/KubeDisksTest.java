package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A disk in a whole cluster. Its deployment db starts on w1, and any later pod can go only to w2.
 */
final class KubeDisksTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String CSI =
      "accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: h}";

  private static void run(String volume, String steps) throws ScenarioException {
    String scenario =
        """
        scenario: 1
        name: test
        cluster: {orchestrator: kubernetes, managers: 1, workers: 2}
        files:
          db.yaml: |
            ---
            {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: files.example.com}, spec: {attachRequired: false}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi}, %s}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
             spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
             template: {metadata: {labels: {app: db}}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
              containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}],
               securityContext: {runAsUser: 999, readOnlyRootFilesystem: true}}]}}}}
        steps:
        - {at: 5s, kubectl: cordon w2}
        - {at: 6s, kubectl: apply -f db.yaml}
        - {at: 20s, kubectl: uncordon w2}
        - {at: 21s, kubectl: cordon w1}
        %s
        """
            .formatted(volume, steps);
    assertEquals(
        List.of(),
        KubeRun.of(KubeRun.READER.read("test", scenario), RunOptions.DEFAULT.withSeed(SEED))
            .failures());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: h} | 1/2
          accessModes: [ReadWriteOnce], awsElasticBlockStore: {volumeID: vol-1} | 1/2
          accessModes: [ReadWriteOnce, ReadWriteMany], csi: {driver: disk.example.com, volumeHandle: h} | 2/2
          accessModes: [ReadWriteOnce], csi: {driver: files.example.com, volumeHandle: h} | 2/2
          accessModes: [ReadWriteOnce], nfs: {server: files, path: /} | 2/2
          """)
  void secondNodeWaitsOnlyForAnExclusiveDisk(String volume, String ready) throws ScenarioException {
    run(
        volume,
        """
        - {at: 30s, kubectl: scale deployment db --replicas 2}
        - {at: 60s, kubectl: get deployment db, shows: %s}
        """
            .formatted(ready));
  }

  @Test
  void rolloutStaysStuckAcrossRestartsOfTheComponents() throws ScenarioException {
    run(
        CSI,
        """
        - {at: 30s, kubectl: rollout restart deployment/db}
        - {at: 35s, kubectl: get events, shows: Multi-Attach error}
        - {at: 40s, kill: w1, process: kubelet, for: 2s}
        - {at: 50s, kill: cp1, process: kube-controller-manager, for: 2s}
        - {at: 2m, explain: db, shows: ["disk, which w1 holds for db-", "strategy: Recreate"]}
        - {at: 2m, explain: w1, shows: w1 holds the disk disk}
        """);
  }

  @Test
  void diskMovesWithItsFilesInTheStatedTime() throws ScenarioException {
    run(
        CSI,
        """
        - {at: 25s, kubectl: annotate pv disk swarmsim.dev/attach-time=soon, shows: write a time}
        - {at: 26s, kubectl: annotate pv disk swarmsim.dev/attach-time=30s --overwrite}
        - {at: 27s, kubectl: "exec deployment/db -- sh -c 'id -u > /data/author'"}
        - {at: 28s, kubectl: exec deployment/db -- touch /elsewhere, exit: 1, shows: Read-only}
        - {at: 30s, kubectl: drain w1}
        - {at: 88s, explain: db, shows: [being attached to w2, assumed to take 30]}
        - {at: 98s, kubectl: exec deployment/db -- cat /data/author, shows: "999"}
        """);
  }

  @Test
  void deadNodeLosesItsDiskSixMinutesAfterItsPod() throws ScenarioException {
    run(
        CSI,
        """
        - {at: 30s, crash: w1}
        - {at: 2m, kubectl: delete pods --all --force --grace-period 0 --wait=false}
        - {at: 7m58s, explain: db, shows: [which w1 holds, six minutes]}
        - {at: 8m15s, kubectl: get deployment db, shows: 1/1}
        """);
  }

  @Test
  void nodeThatReturnsReleasesItsDisk() throws ScenarioException {
    run(
        CSI,
        """
        - {at: 30s, crash: w1, for: 1m}
        - {at: 40s, kubectl: delete pods --all --force --grace-period 0 --wait=false}
        - {at: 85s, kubectl: get deployment db, shows: 0/1}
        - {at: 2m, kubectl: get deployment db, shows: 1/1}
        """);
  }

  @Test
  void deletedVolumeGoesOnceItIsDetached() throws ScenarioException {
    run(
        CSI,
        """
        - {at: 30s, kubectl: delete -f db.yaml --wait=false}
        - {at: 34s, kubectl: get pv, shows: Terminating}
        - {at: 45s, kubectl: "get pv,volumeattachments", shows: No resources}
        """);
  }
}
