package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.swarm.clients.Registers.Entry;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A simulated client that runs one operation at a time, using its own random streams. */
final class Client {
  private final int number;
  private final SimWorld world;
  private final ClientsPlan plan;
  private final Consumer<ClientOperation> log;
  private final RandomGenerator random;
  private final RequestSender sender;
  private final Map<String, Entry> seen = new TreeMap<>();
  private Optional<PendingOperation> current = Optional.empty();
  private long dueNanos;
  private int written;

  /**
   * @param number from 1; part of the names of its random streams
   * @param log receives each finished operation
   */
  Client(int number, SimWorld world, ClientsPlan plan, Consumer<ClientOperation> log) {
    this.number = number;
    this.world = world;
    this.plan = plan;
    this.log = log;
    this.random = world.streams().stream("client", Integer.toString(number));
    this.sender =
        new RequestSender(
            world, plan, world.streams().stream("client-asks", Integer.toString(number)));
  }

  void schedule() {
    dueNanos = plan.fromNanos();
    next();
  }

  /**
   * Schedules the next operation so that all clients together keep the rate. A client that is
   * behind starts immediately.
   */
  private void next() {
    double meanNanos = TimeUnit.SECONDS.toNanos(1) * (plan.clients() / plan.perSecond());
    long waitNanos = Math.round(-StrictMath.log(1 - random.nextDouble()) * meanNanos);
    dueNanos = Math.max(dueNanos + waitNanos, world.nowNanos());
    if (dueNanos < plan.toNanos()) {
      world.queue().at(dueNanos, this::begin);
    }
  }

  private void begin() {
    String key = "key-" + (1 + random.nextInt(plan.keys()));
    ClientsPlan.Operation operation =
        plan.operations().get(random.nextInt(plan.operations().size()));
    written++;
    var pending = new PendingOperation(this, key, operation, "c" + number + "-" + written);
    current = Optional.of(pending);
    pending.begin();
  }

  /**
   * Records a finished operation and schedules the next.
   *
   * @param detail hash of its request and response, for the trace
   */
  void ended(ClientOperation operation, long detail) {
    current = Optional.empty();
    world
        .infrastructure()
        .trace()
        .record(
            world.nowNanos(), "client " + number, ClientTraceWords.of(operation.outcome()), detail);
    log.accept(operation);
    next();
  }

  /** Returns the operation in progress, if any. */
  Optional<ClientOperation> unfinished() {
    return current.map(PendingOperation::unfinished);
  }

  int number() {
    return number;
  }

  ClientsPlan plan() {
    return plan;
  }

  RequestSender sender() {
    return sender;
  }

  long nowNanos() {
    return world.nowNanos();
  }

  void after(long delayNanos, Runnable action) {
    world.queue().after(delayNanos, action);
  }

  Optional<Entry> seen(String key) {
    return Optional.ofNullable(seen.get(key));
  }

  void saw(String key, Optional<Entry> entry) {
    entry.ifPresentOrElse(there -> seen.put(key, there), () -> seen.remove(key));
  }

  void forget(String key) {
    seen.remove(key);
  }
}
