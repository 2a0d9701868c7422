package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.object.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What the real kubectl printed, and the keys that etcd had before its first line. {@code
 * RecordedKubectlTest}, in the module {@code kubectl}, repeats the lines on those keys.
 *
 * <p>The two files belong together, so they stay valid when the simulated cluster changes.
 */
final class KubectlRecording {
  static final boolean REQUESTED = Boolean.getBoolean("swarmsim.record-kubectl");

  /** Lines that read from a container, or wait until one has stopped. */
  private static final Pattern NEEDS_KUBELET =
      Pattern.compile(
          "logs (talker|-l app=talker)(?! -c nope).*|exec .*(talker|db).* -- .*|drain .* --force");

  private final List<String> keys = new ArrayList<>();
  private final StringBuilder transcript = new StringBuilder();

  KubectlRecording(long nowNanos, boolean quorum, RevisionStore store) {
    keys.add(Tree.of("nanos", nowNanos, "quorum", quorum).toString());
    store.entries().stream()
        .sorted(Comparator.comparingLong(StoreChange::revision))
        .map(one -> Tree.of("key", one.key(), "revision", one.revision(), "value", one.value()))
        .forEach(entry -> keys.add(entry.toString()));
  }

  void add(String line, String printed) {
    String stored = NEEDS_KUBELET.matcher(line).matches() ? "[needs a kubelet]" : printed;
    transcript.append("$ kubectl ").append(line).append('\n').append(stored).append('\n');
  }

  void writeIfRequested(Path directory, String name) throws IOException {
    if (REQUESTED) {
      Files.writeString(directory.resolve(name + ".txt"), transcript);
      Files.write(directory.resolve(name + ".jsonl"), keys);
    }
  }
}
