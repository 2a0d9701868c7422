package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.simulator.kube.etcd.DatabaseCopy;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.etcd.SnapshotFiles;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/** {@code snapshot save}, {@code status} and {@code restore}. */
final class SnapshotCommands {
  private static final String DATABASE = "/member/snap/db";
  private static final String DEFAULT_URL = "http://localhost:2380";

  private SnapshotCommands() {}

  /** A member that has once had a quorum serves a snapshot without one. */
  static CompletableFuture<?> save(ToolRun run) {
    String path = run.line().operand("snapshot save expects one argument <filename>");
    EtcdConnection etcd = EtcdConnection.of(run);
    if (etcd.endpoints().size() != 1) {
      throw new ToolException(
          "snapshot must be requested to one selected node, not multiple [%s]"
              .formatted(String.join(" ", etcd.endpoints())),
          5);
    }
    return etcd.voter()
        .thenAccept(
            member -> {
              run.etcd().snapshots().save(path, member.copy());
              run.print("Snapshot saved at " + path);
              run.print("Server version " + ToolOutput.STORAGE_VERSION);
            });
  }

  static CompletableFuture<?> status(ToolRun run) {
    var output = new ToolOutput(run);
    DatabaseCopy copy =
        read(run, run.line().operand("snapshot status requires exactly one argument"));
    RevisionStore store = copy.store();
    var checksum = new CRC32C();
    checksum.update(copy.data().toByteArray());
    output.print(
        "hash, revision, total keys, total size, version",
        List.of(
            List.of(
                Long.toHexString(checksum.getValue()),
                Long.toString(store.revision()),
                Integer.toString(store.size()),
                ToolOutput.bytes(copy.fileBytes()),
                ToolOutput.STORAGE_VERSION)),
        new JsonObject()
            .put("hash", checksum.getValue())
            .put("revision", store.revision())
            .put("totalKey", store.size())
            .put("totalSize", copy.fileBytes())
            .put("version", ToolOutput.STORAGE_VERSION)
            .build());
    return ToolRun.done();
  }

  static CompletableFuture<?> restore(ToolRun run) {
    ToolLine line = run.line();
    String path = line.operand("snapshot restore requires exactly one argument");
    long bump = ToolLine.wholeNumber("bump-revision", line.text("bump-revision", "0"));
    if ((bump > 0) != line.isOn("mark-compacted")) {
      throw new ToolException(
          "--mark-compacted required if --revision-bump > 0", ToolException.BAD_ARGUMENTS);
    }
    DatabaseCopy copy = read(run, path);
    if (run.etcd().snapshots().find(path).isEmpty() && !line.isOn("skip-hash-check")) {
      throw new ToolException("snapshot missing hash but --skip-hash-check=false");
    }
    EtcdPod pod = run.node().etcdPod();
    String name = line.text(EtcdFlags.NAME, "default");
    String directory = line.text(EtcdFlags.DATA_DIR, name + ".etcd");
    pod.restore(
        path,
        copy,
        pod.defaultFlags()
            .with(EtcdFlags.NAME, name)
            .with(EtcdFlags.DATA_DIR, directory)
            .with(EtcdFlags.CLUSTER, line.text(EtcdFlags.CLUSTER, "default=" + DEFAULT_URL))
            .with(EtcdFlags.PEER_URL, line.text(EtcdFlags.PEER_URL, DEFAULT_URL))
            .with(EtcdFlags.TOKEN, line.text(EtcdFlags.TOKEN, EtcdFlags.DEFAULT_TOKEN)),
        bump);
    run.warn(
        "restored snapshot\t"
            + Json.compact(new JsonObject().put("path", path).put("data-dir", directory).build()));
    return ToolRun.done();
  }

  /** Returns a saved snapshot, or the database in a data directory of this machine. */
  private static DatabaseCopy read(ToolRun run, String path) {
    if (run.line().command().name().startsWith("etcdctl")) {
      run.note("since etcd 3.6, only etcdutl has this command");
    }
    String normal = SnapshotFiles.normal(path);
    Optional<DatabaseCopy> copy = run.etcd().snapshots().find(path);
    if (copy.isEmpty() && normal.endsWith(DATABASE)) {
      copy = run.node().etcdPod().copy(normal.substring(0, normal.length() - DATABASE.length()));
    }
    List<String> saved = run.etcd().snapshots().names();
    if (copy.isEmpty() && !saved.isEmpty()) {
      run.note("the saved snapshots are: " + String.join(", ", saved));
    }
    return copy.orElseThrow(
        () -> new ToolException("open %s: no such file or directory".formatted(path)));
  }
}
