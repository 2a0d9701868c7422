package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.transport.Wiring;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** The platform of a {@link RaftCluster}: real sockets and files, or a simulated world. */
interface ClusterPlatform extends AutoCloseable {
  /**
   * The resources of one member, from its start to its crash.
   *
   * @param address where it listens
   * @param wiring its event loop and its channels
   * @param disk its durable state
   * @param storage where it waits for its disk
   * @param failures receives unexpected errors
   */
  record Place(
      String address, Wiring wiring, Disk disk, Executor storage, Consumer<Throwable> failures) {}

  /** Where a member is reached, whether or not it runs. */
  String address(MemberId member);

  /** Creates a place for a member that is not running, with its previous disk. */
  Place start(MemberId member);

  /** Ends everything at a member's place but its disk. */
  void crash(MemberId member);

  /** Advances time until a condition holds; fails the test after a timeout. */
  <T> T await(Future<T> awaited);

  /** Ends everything, and fails the test if anything failed meanwhile. */
  @Override
  void close();
}
