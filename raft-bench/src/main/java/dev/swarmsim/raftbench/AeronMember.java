package dev.swarmsim.raftbench;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Aeron Cluster over UDP. Its defaults expect a core for each agent, so each media driver and each
 * archive shares one thread here, as its documentation advises for few cores. Aeron has no log in
 * memory, so that is an unsynced one on a file system in memory.
 *
 * <p>Commands enter through shared memory, and a result is not sent back but passed on by the
 * leader's service, so that Aeron does no more than the others.
 */
final class AeronMember implements MeasuredMember {
  /** Aeron's own benchmarks use this for socket buffers and the receiver's window. */
  private static final int WINDOW_BYTES = 2 << 20;

  /** The largest datagram, which the loopback interface does not split. */
  private static final int MTU_BYTES = 65_504;

  private static final int FRAGMENTS_PER_POLL = 256;
  private static final String LOCAL_CONTROL = "aeron:ipc?term-length=512k";
  private static final String ANY_PORT = "aeron:udp?endpoint=127.0.0.1:0|term-length=4m";

  private final Queue<CompletableFuture<Void>> results = new ConcurrentLinkedQueue<>();
  private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
  private final Service service;

  /** Null until this member leads. */
  private AeronCluster client;

  AeronMember(TrialSetup setup) throws IOException {
    // Ingress, consensus, log, catch-up and archive.
    String members =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> i + "," + String.join(",", setup.addresses(i)))
            .collect(Collectors.joining("|"));
    String driver = startDriver(setup, setup.scratch().resolve("driver" + setup.index()));
    startArchive(
        setup, driver, setup.directory("archive"), setup.addresses(setup.index()).getLast());
    service = new Service(driver, setup.state());
    startMember(setup, setup.index(), members, service);
  }

  @Override
  public boolean leads() {
    if (service.leads && client == null) {
      client =
          AeronCluster.connect(
              new AeronCluster.Context()
                  .aeronDirectoryName(service.driver)
                  .ingressChannel("aeron:ipc?term-length=16m")
                  .egressChannel(LOCAL_CONTROL)
                  .isIngressExclusive(true));
    }
    return service.leads;
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    var result = new CompletableFuture<Void>();
    results.add(result);
    buffer.wrap(command);
    while (client.offer(buffer, 0, command.length) < 0) {
      YieldingIdleStrategy.INSTANCE.idle();
    }
    return result;
  }

  /**
   * Returns whichever had the higher throughput on two cores. Spinning would starve the other
   * eleven threads of the three members.
   */
  private static IdleStrategy idle(TrialSetup setup) {
    return setup.synced() && setup.commandBytes() > 4096
        ? new BackoffIdleStrategy()
        : new YieldingIdleStrategy();
  }

  private static String startDriver(TrialSetup setup, Path directory) {
    var context =
        new MediaDriver.Context()
            .aeronDirectoryName(directory.toString())
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idle(setup))
            .mtuLength(MTU_BYTES)
            .ipcMtuLength(MTU_BYTES)
            .socketSndbufLength(WINDOW_BYTES)
            .socketRcvbufLength(WINDOW_BYTES)
            .initialWindowLength(WINDOW_BYTES)
            .errorHandler(Throwable::printStackTrace);
    return MediaDriver.launch(context).aeronDirectoryName();
  }

  private static void startArchive(
      TrialSetup setup, String driver, Path directory, String endpoint) {
    var _ =
        Archive.launch(
            new Archive.Context()
                .aeronDirectoryName(driver)
                .archiveDir(directory.toFile())
                .controlChannel("aeron:udp?endpoint=" + endpoint)
                .localControlChannel(LOCAL_CONTROL)
                .replicationChannel(ANY_PORT)
                .recordingEventsEnabled(false)
                .fileSyncLevel(syncLevel(setup))
                .catalogFileSyncLevel(syncLevel(setup))
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(() -> idle(setup))
                .errorHandler(Throwable::printStackTrace));
    MemberThreads.repeat("purge", () -> purge(directory));
  }

  private static void startMember(TrialSetup setup, int id, String members, Service service)
      throws IOException {
    Path directory = setup.directory("cluster");
    var archive =
        new AeronArchive.Context()
            .aeronDirectoryName(service.driver)
            .controlRequestChannel(LOCAL_CONTROL)
            .controlResponseChannel(LOCAL_CONTROL)
            .lock(NoOpLock.INSTANCE);
    var _ =
        ConsensusModule.launch(
            new ConsensusModule.Context()
                .aeronDirectoryName(service.driver)
                .clusterDir(directory.toFile())
                .clusterMemberId(id)
                .clusterMembers(members)
                .archiveContext(archive.clone())
                .ingressChannel("aeron:udp?term-length=4m")
                .isIpcIngressAllowed(true)
                .logChannel("aeron:udp?term-length=16m")
                .consensusChannel("aeron:udp?term-length=512k")
                .leaderArchiveControlChannel("aeron:udp?term-length=512k")
                .replicationChannel(ANY_PORT)
                .controlChannel(LOCAL_CONTROL)
                .ingressFragmentLimit(FRAGMENTS_PER_POLL)
                .fileSyncLevel(syncLevel(setup))
                .idleStrategySupplier(() -> idle(setup))
                .errorHandler(Throwable::printStackTrace));
    var _ =
        ClusteredServiceContainer.launch(
            new ClusteredServiceContainer.Context()
                .aeronDirectoryName(service.driver)
                .clusterDir(directory.toFile())
                .archiveContext(archive.clone())
                .controlChannel(LOCAL_CONTROL)
                .clusteredService(service)
                .logFragmentLimit(FRAGMENTS_PER_POLL)
                .idleStrategySupplier(() -> idle(setup))
                .errorHandler(Throwable::printStackTrace));
  }

  /** Level 1 syncs data but no metadata, as our library does. */
  private static int syncLevel(TrialSetup setup) {
    return setup.synced() ? 1 : 0;
  }

  /** Deletes all but the latest segments of the log, as an operator would after a snapshot. */
  private static void purge(Path archive) throws IOException, InterruptedException {
    TimeUnit.MILLISECONDS.sleep(200);
    try (Stream<Path> files = Files.list(archive)) {
      // A name ends with the segment's position, which is not padded.
      Comparator<String> byPosition =
          Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
      for (String old :
          files
              .map(Path::toString)
              .filter(name -> name.endsWith(".rec"))
              .sorted(byPosition.reversed())
              .skip(2)
              .toList()) {
        Files.delete(Path.of(old));
      }
    }
  }

  private final class Service implements ClusteredService {
    private final String driver;
    private final CommandDigest state;
    private volatile boolean leads;

    Service(String driver, CommandDigest state) {
      this.driver = driver;
      this.state = state;
    }

    @Override
    public void onSessionMessage(
        ClientSession session, long time, DirectBuffer in, int offset, int length, Header header) {
      state.apply(in.getLong(offset, ByteOrder.BIG_ENDIAN), length);
      if (leads && !results.isEmpty()) {
        results.remove().complete(null);
      }
    }

    @Override
    public void onRoleChange(Cluster.Role role) {
      leads = role == Cluster.Role.LEADER;
    }

    // The trial has no snapshots, timers or restarts.

    @Override
    public void onStart(Cluster cluster, Image snapshot) {}

    @Override
    public void onSessionOpen(ClientSession session, long time) {}

    @Override
    public void onSessionClose(ClientSession session, long time, CloseReason reason) {}

    @Override
    public void onTimerEvent(long correlationId, long time) {}

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {}

    @Override
    public void onTerminate(Cluster cluster) {}
  }
}
