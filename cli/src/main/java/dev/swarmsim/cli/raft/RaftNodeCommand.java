package dev.swarmsim.cli.raft;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.CannotListenException;
import dev.swarmsim.raft.host.LostLogException;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Rescue;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMembers;
import dev.swarmsim.raft.kv.KeyValueNode;
import dev.swarmsim.raft.kv.UnsyncedDisk;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.TlsFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one member of a real Raft group until it is interrupted. */
@picocli.CommandLine.Command(
    header = "Runs one node of a key-value store on real sockets and files.",
    description = {
      "Uses the same Raft library as the simulation. Start one process per member, then connect"
          + " with swarmsim raft-client or nc. With TLS, members and clients must present a"
          + " certificate; changed certificate files are reloaded. Runs until Ctrl-C or SIGTERM.",
      "",
      "Exit code: 1 if the node fails."
    },
    footer = {
      "  swarmsim raft-node --id 1 --data /tmp/n1 \\",
      "    --member 1=127.0.0.1:7101/127.0.0.1:7201 \\",
      "    --member 2=127.0.0.1:7102/127.0.0.1:7202 \\",
      "    --member 3=127.0.0.1:7103/127.0.0.1:7203"
    })
public final class RaftNodeCommand extends CliCommand {
  private static final String CLUSTER = "swarmsim-raft-node";
  private static final int POLL_MILLIS = 100;
  private static final int POLLS_PER_CERTIFICATE_CHECK = 20;

  @Option(
      names = "--id",
      required = true,
      paramLabel = "N",
      description = "Member ID of this node (required).")
  private long id;

  @Option(
      names = "--member",
      required = true,
      paramLabel = "ID=HOST:PORT/HOST:PORT",
      description =
          "ID, peer address and client address of a member (required). Repeat for each member, with"
              + " the same list on every node.")
  private List<String> members;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "Directory for the log, created if missing (required).")
  private Path data;

  @Option(
      names = "--no-fsync",
      description = "Skip fsync: faster, but a power cut can lose acknowledged writes.")
  private boolean noFsync;

  @Option(
      names = "--force-new-cluster",
      description =
          "Recover from permanent quorum loss: continue as the only member, with this node's data."
              + " Never restart the other members with their old data.")
  private boolean forceNewCluster;

  @Option(
      names = "--join",
      description =
          "Join an existing group: wait until raft-client adds this node. Only this node's --member"
              + " is needed.")
  private boolean join;

  @Mixin private RaftTlsOptions tls;

  private final CliContext context;

  public RaftNodeCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    Optional<TlsFiles> files = tls.files();
    TcpWiring wiring = wiring(files);
    var certificates =
        new CertificateWatch(
            wiring, files, note -> print("node %d: %s".formatted(id, note)), this::printError);
    try (var node = start(wiring)) {
      certificates.warnAt(Instant.now());
      for (int poll = 1; !context.interrupted().getAsBoolean(); poll++) {
        if (poll % POLLS_PER_CERTIFICATE_CHECK == 0) {
          certificates.poll(Instant.now());
        }
        Optional<Throwable> failure = node.status().failure();
        if (failure.isPresent()) {
          printError("error: the node failed: " + failure.get().getMessage());
          return ExitCode.CHECK_FAILED;
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
    print("node %d has stopped".formatted(id));
    return ExitCode.SUCCESS;
  }

  private static TcpWiring wiring(Optional<TlsFiles> files) {
    try {
      return files.map(TcpWiring::new).orElseGet(TcpWiring::new);
    } catch (IllegalArgumentException e) {
      throw new UserErrorException(ExitCode.USAGE, e.getMessage());
    }
  }

  /** Starts the node, which then owns the wiring; closes the wiring if the start fails. */
  private KeyValueNode start(TcpWiring wiring) {
    try {
      return started(wiring);
    } catch (UserErrorException e) {
      wiring.close();
      throw e;
    }
  }

  private KeyValueNode started(TcpWiring wiring) {
    try {
      Configuration initialMembers = KeyValueMembers.parse(members);
      Member self =
          initialMembers
              .member(new MemberId(id))
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "--id %d does not match any --member".formatted(id)));
      if (forceNewCluster) {
        print(
            "node %d continues as the only member, with all entries up to %s"
                .formatted(id, Rescue.forceNewCluster(new Storage.Files(data), self)));
      }
      var options =
          join
              ? RaftServerOptions.joiner(self, CLUSTER, storage())
              : RaftServerOptions.founder(self.id(), CLUSTER, initialMembers, storage());
      var node =
          KeyValueNode.start(options.metrics(new RolePrinter()).build(), self.name(), wiring);
      print("node %d listens for clients on %s".formatted(id, self.name()));
      return node;
    } catch (IllegalArgumentException | CannotListenException e) {
      throw new UserErrorException(ExitCode.USAGE, e.getMessage());
    } catch (DiskException | CorruptLogException | LostLogException e) {
      throw new UserErrorException(ExitCode.CHECK_FAILED, e.getMessage());
    }
  }

  private Storage storage() {
    return noFsync
        ? new Storage.OnDisk(new UnsyncedDisk(FileDisk.open(data)))
        : new Storage.Files(data);
  }

  /** Prints each change of the node's role. */
  private final class RolePrinter implements RaftMetrics {
    @Override
    public void roleChanged(Effect.Role role, long term, Optional<MemberId> leader) {
      print(
          "node %d: %s in term %d%s"
              .formatted(
                  id,
                  role.toString().toLowerCase(Locale.ROOT).replace('_', '-'),
                  term,
                  leader
                      .filter(other -> other.value() != id)
                      .map(other -> " of " + other)
                      .orElse("")));
    }
  }
}
