package dev.swarmsim.raft.kv;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A node in its own process, which exits when its standard input is closed. */
final class KeyValueProcess {
  /** The system property with which the log writes the format that earlier releases read. */
  static final String NO_REUSE = "noReuse";

  private static final int SNAPSHOT_EVERY = 500;

  private KeyValueProcess() {}

  /** Takes the member's id, its directory, and all members. */
  public static void main(String[] arguments) throws IOException {
    var members = KeyValueMembers.parse(List.of(arguments).subList(2, arguments.length));
    var self = members.member(new MemberId(Long.parseLong(arguments[0]))).orElseThrow();
    var settings =
        RaftServerOptions.founder(
                self.id(), "crash", members, new Storage.Files(Path.of(arguments[1])))
            .snapshotEveryEntries(SNAPSHOT_EVERY)
            .raft(RaftConfig.local().but().entriesForSlowFollowers(SNAPSHOT_EVERY / 5).build())
            .build();
    RaftServerOptions options = settings;
    // Only on request, because an earlier release runs this class too.
    if (Boolean.getBoolean(NO_REUSE)) {
      options = options.but().reuseSegments(false).build();
    }
    try (var node = KeyValueNode.start(options, self.name())) {
      while (System.in.read() >= 0) {
        if (node.status().failure().isPresent()) {
          throw new IllegalStateException(node.status().failure().get());
        }
      }
    }
  }
}
