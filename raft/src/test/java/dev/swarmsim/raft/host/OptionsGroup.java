package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.transport.TcpWiring;
import java.util.Queue;
import java.util.ResourceBundle;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Three members over TCP, each with its own options and state machine, and their warnings. */
final class OptionsGroup implements AutoCloseable {
  final Queue<String> log = new ConcurrentLinkedQueue<>();

  private final TcpWiring wiring = new TcpWiring();
  private final Configuration founders =
      Configuration.of(
          LongStream.rangeClosed(1, 3)
              .mapToObj(id -> new Member(new MemberId(id), LoopbackPorts.freeAddress(), ""))
              .toList());
  private final SortedMap<Long, RaftServer> running = new TreeMap<>();

  /** Returns options with which only member 1 leads. */
  RaftServerOptions.Builder options(long id, Storage storage) {
    return RaftServerOptions.founder(new MemberId(id), "test", founders, storage)
        .raft(RealTime.fixedLeader(new MemberId(id)))
        .links(RealTime.LINKS)
        .logger(new Lines());
  }

  RaftServer start(RaftServerOptions.Builder options, StateMachine machine) {
    RaftServer server = RaftServer.start(options.build(), machine, wiring.wiring());
    running.put(server.status().id().value(), server);
    return server;
  }

  void stop(long id) {
    running.remove(id).close();
  }

  /** Returns member 1 once it leads. */
  RaftServer leader() throws InterruptedException {
    await(() -> running.get(1L).status().leads());
    return running.get(1L);
  }

  boolean logged(String text) {
    return log.stream().anyMatch(line -> line.contains(text));
  }

  /** Waits without a limit; the test has one. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }

  @Override
  public void close() {
    running.values().forEach(RaftServer::close);
    wiring.close();
  }

  private final class Lines implements System.Logger {
    @Override
    public String getName() {
      return "test";
    }

    @Override
    public boolean isLoggable(System.Logger.Level level) {
      return true;
    }

    @Override
    public void log(
        System.Logger.Level level, ResourceBundle bundle, String text, Throwable thrown) {
      log.add(text);
    }

    @Override
    public void log(
        System.Logger.Level level, ResourceBundle bundle, String text, Object... arguments) {
      log.add(text);
    }
  }
}
