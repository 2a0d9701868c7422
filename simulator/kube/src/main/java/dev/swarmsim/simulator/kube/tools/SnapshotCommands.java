package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.etcd.DatabaseCopy;
import dev.swarmsim.simulator.kube.etcd.EtcdFiles;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.machine.CommandConsole;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/** {@code snapshot save}, {@code status} and {@code restore}. */
final class SnapshotCommands {
  private static final String DEFAULT_URL = "http://localhost:2380";

  /** The exit code of etcdctl for a snapshot that it could not save. */
  private static final int INTERRUPTED = 5;

  private SnapshotCommands() {}

  /** A member that has once had a quorum serves a snapshot without one. */
  static CompletableFuture<?> save(ToolRun run) {
    String path = run.line().operand("snapshot save expects one argument <filename>");
    EtcdConnection etcd = EtcdConnection.of(run);
    if (etcd.endpoints().size() != 1) {
      throw new ToolException(
          "snapshot must be requested to one selected node, not multiple [%s]"
              .formatted(String.join(" ", etcd.endpoints())),
          INTERRUPTED);
    }
    if (etcd.handshakeError().isPresent() && !run.line().flags().containsKey("command-timeout")) {
      // Unlike the other commands, this one has no timeout by default.
      run.site()
          .console()
          .ifPresent(console ->
              console.printError(
                  "swarmsim: "
                      + run.cluster()
                          .infrastructure()
                          .withAdvice(
                              "this waits forever, as the real one does", ClientCertificates.ADVICE)
                      + "\n"));
      return new CompletableFuture<>();
    }
    return etcd.voter()
        .thenAccept(member -> {
          DatabaseCopy copy = member.copy();
          write(run, path, copy);
          run.cluster().events().publish(listener -> listener.saved(path, copy::revision));
          run.print("Snapshot saved at " + path);
          run.print("Server version " + ToolOutput.STORAGE_VERSION);
        });
  }

  private static void write(ToolRun run, String path, DatabaseCopy copy) {
    if (!run.cluster().hasStaticPods()) {
      run.etcd().snapshots().save(path, copy);
      return;
    }
    String content = run.node().etcdPod().files().orElseThrow().snapshot(copy);
    KubeadmFiles files = run.node().kubeadm().orElseThrow().files();
    try {
      run.site()
          .console()
          .ifPresentOrElse(
              console -> console.write(path, content),
              () -> files.write(run.hostPath(path), content));
    } catch (UncheckedIOException failed) {
      Optional<Gap> gap = run.site().console().flatMap(CommandConsole::gap);
      if (gap.isPresent()) {
        throw ToolException.lacking(gap.get().sentence());
      }
      String cause = failed.getMessage().replaceFirst(".*?: ", "").toLowerCase(Locale.ROOT);
      throw new ToolException(
          "could not open %1$s.part (open %1$s.part: %2$s)".formatted(path, cause), INTERRUPTED);
    }
  }

  static CompletableFuture<?> status(ToolRun run) {
    var output = new ToolOutput(run);
    DatabaseCopy copy =
        read(run, run.line().operand("snapshot status requires exactly one argument")).copy();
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
    EtcdFiles.Database database = read(run, path);
    DatabaseCopy copy = database.copy();
    if (!database.hasHash() && !line.isOn("skip-hash-check")) {
      throw new ToolException("snapshot missing hash but --skip-hash-check=false");
    }
    EtcdPod pod = run.node().etcdPod();
    String name = line.text(EtcdFlags.NAME, "default");
    String directory = line.text(EtcdFlags.DATA_DIR, name + ".etcd");
    if (pod.hasData(run.hostPath(directory))) {
      throw new ToolException(
          "data-dir \"%s\" not empty or could not be read".formatted(directory));
    }
    pod.restore(
        path,
        copy,
        pod.defaultFlags()
            .with(EtcdFlags.NAME, name)
            .with(EtcdFlags.DATA_DIR, run.hostPath(directory))
            .with(EtcdFlags.CLUSTER, line.text(EtcdFlags.CLUSTER, "default=" + DEFAULT_URL))
            .with(EtcdFlags.PEER_URL, line.text(EtcdFlags.PEER_URL, DEFAULT_URL))
            .with(EtcdFlags.TOKEN, line.text(EtcdFlags.TOKEN, EtcdFlags.DEFAULT_TOKEN)),
        bump);
    SortedMap<String, String> members =
        run.etcd().urls().cluster(line.text(EtcdFlags.CLUSTER, "default=" + DEFAULT_URL));
    if (members.size() > 1) {
      members.values().forEach(url -> MemberCommands.noteIfUnreachable(run, url));
    }
    if (bump == 0 && run.checksCredentials()) {
      run.advise(
          "without --bump-revision and --mark-compacted, lists stay outdated after a restore. Once"
              + " etcd runs on this directory, restart the control plane with crictl stop $(crictl"
              + " ps -q --name kube-), and then each kubelet");
    }
    run.warn(
        "restored snapshot\t"
            + Json.compact(new JsonObject().put("path", path).put("data-dir", directory).build()));
    return ToolRun.done();
  }

  /** Returns a saved snapshot, or the database in a data directory of this machine. */
  private static EtcdFiles.Database read(ToolRun run, String path) {
    if (run.line().command().name().startsWith("etcdctl")) {
      run.note("since etcd 3.6, only etcdutl has this command");
    }
    Optional<EtcdFiles.Database> copy =
        run.node()
            .etcdPod()
            .database(run.hostPath(path))
            .or(() ->
                run.etcd()
                    .snapshots()
                    .find(path)
                    .map(saved -> new EtcdFiles.Database(saved, true)));
    List<String> saved = run.etcd().snapshots().names();
    if (copy.isEmpty() && !saved.isEmpty()) {
      run.advise("the saved snapshots are: " + String.join(", ", saved));
    }
    return copy.orElseThrow(
        () -> new ToolException("open %s: no such file or directory".formatted(path)));
  }
}
