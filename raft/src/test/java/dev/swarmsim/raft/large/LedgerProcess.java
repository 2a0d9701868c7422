package dev.swarmsim.raft.large;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.client.RaftService;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.session.SessionMachine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A member with a {@link FileLedger} in its own process. It prints its log, takes orders from its
 * standard input, and exits when that is closed.
 */
final class LedgerProcess {
  static final String CLUSTER = "ledger";
  static final int FOUNDERS = 3;

  private LedgerProcess() {}

  /**
   * Takes the id, the directory, bytes between snapshots, their rate, and PEER/CLIENT for each
   * member.
   */
  public static void main(String[] arguments) throws IOException {
    var members = new ArrayList<Member>();
    for (String both : List.of(arguments).subList(4, arguments.length)) {
      String[] addresses = both.split("/", 2);
      members.add(new Member(new MemberId(members.size() + 1), addresses[0], addresses[1]));
    }
    Member self = members.get(Integer.parseInt(arguments[0]) - 1);
    Path directory = Path.of(arguments[1]);
    var storage = new Storage.Files(directory);
    var options =
        self.id().value() <= FOUNDERS
            ? RaftServerOptions.founder(
                self.id(), CLUSTER, Configuration.of(members.subList(0, FOUNDERS)), storage)
            : RaftServerOptions.joiner(self, CLUSTER, storage);
    options
        .raft(
            RaftConfig.local()
                .but()
                .entriesForSlowFollowers(10)
                .snapshotChunkBytes(256 << 10)
                .build())
        .snapshotEveryEntries(Integer.MAX_VALUE)
        .snapshotEveryBytes(Long.parseLong(arguments[2]))
        .snapshotBytesPerSecond(Long.parseLong(arguments[3]))
        .metrics(
            new RaftMetrics() {
              @Override
              public void snapshotWritten(long index, long bytes, long nanos) {
                System.out.println("snapshot ends");
              }
            });
    var ledger = new FileLedger(directory.resolve("state"));
    var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (var server = RaftServer.start(options.build(), new SessionMachine(ledger))) {
      RaftService service = RaftService.open(server, self.name());
      for (String order = orders.readLine(); order != null; order = orders.readLine()) {
        if (order.equals("sync")) {
          ledger.sync();
        }
        CompletableFuture<?> done =
            order.equals("add")
                ? server.change(new MembershipChange.AddLearner(members.getLast()))
                : server.read(() -> "up to date");
        System.out.println(
            done.handle((_, failure) -> "order " + (failure == null ? "done" : "failed")).join());
      }
      service.close();
    }
  }
}
