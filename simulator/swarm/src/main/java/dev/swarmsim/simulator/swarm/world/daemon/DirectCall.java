package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.swarm.world.membership.JoinTarget;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * One gRPC call to a manager on a separate connection, with one reply or one failure.
 *
 * <p>A daemon's transport keeps one connection to each address, and backs off after failures. A
 * join must not depend on that history, since the address may have belonged to a dead node. So this
 * call bypasses the transport and sends no bytes, but has the delays and faults of its link.
 */
final class DirectCall {
  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long RETRANSMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Daemon caller;
  private final Daemons daemons;
  private final JoinTarget target;
  private final SwarmMessage request;
  private final long timeoutNanos;
  private final RandomGenerator random;
  private final SimNetwork network;
  private final CompletableFuture<SwarmMessage> result = new CompletableFuture<>();

  /** The manager's side of the result. It is cancelled when the caller times out. */
  private final CompletableFuture<SwarmMessage> reply = new CompletableFuture<>();

  /**
   * Creates a call.
   *
   * @param timeoutNanos how long to wait for the reply, once the connection is open
   */
  DirectCall(
      Daemon caller, Daemons daemons, JoinTarget target, SwarmMessage request, long timeoutNanos) {
    this.caller = caller;
    this.daemons = daemons;
    this.target = target;
    this.request = request;
    this.timeoutNanos = timeoutNanos;
    this.network = caller.world().network();
    var streams = caller.world().streams();
    this.random = streams.stream("call", caller.hostname(), streams.nameOf(caller.nowNanos()));
  }

  CompletableFuture<SwarmMessage> start() {
    var timer = caller.process().after(CONNECT_NANOS, this::timeOut);
    Optional<Machine> found = target.machine(caller.world().machines());
    if (found.isPresent()) {
      Machine server = found.get();
      Runnable connected =
          () -> {
            timer.cancel();
            send(server);
          };
      travelTo(server, () -> travelBack(server, connected));
    }
    return result;
  }

  private void timeOut() {
    result.completeExceptionally(EngineErrors.deadlineExceeded());
    reply.cancel(false);
  }

  private void send(Machine server) {
    Optional<Daemon> listener = daemons.on(server).filter(this::listens);
    if (listener.isEmpty() || network.rejectsConnection(caller.hostname(), server.hostname())) {
      result.completeExceptionally(
          EngineErrors.cannotConnect(target.shown(caller.world().machines())));
      return;
    }
    if (!daemons.tls().trust(caller.hostname(), server.hostname())) {
      result.completeExceptionally(
          EngineErrors.handshakeFailed("remote error: tls: bad certificate"));
      return;
    }
    var timer = caller.process().after(timeoutNanos, this::timeOut);
    var _ = result.whenComplete((_, _) -> timer.cancel());
    var _ =
        reply.whenComplete((message, failure) -> travelBack(server, () -> end(message, failure)));
    Daemon manager = listener.get();
    travelTo(server, () -> manager.process().run(() -> manager.serve(caller, request, reply)));
  }

  private void end(SwarmMessage message, Throwable failure) {
    if (failure == null) {
      result.complete(message);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private boolean listens(Daemon daemon) {
    return daemon.machine().port() == target.port() && daemon.manager().isPresent();
  }

  private void travelTo(Machine server, Runnable arrival) {
    travel(caller.machine(), server, arrival);
  }

  private void travelBack(Machine server, Runnable arrival) {
    travel(server, caller.machine(), arrival);
  }

  /** Sends a packet again until it arrives, or the call has ended. */
  private void travel(Machine from, Machine to, Runnable arrival) {
    if (result.isDone()) {
      return;
    }
    long delayNanos =
        from == to ? 0 : network.sampleDelayNanos(from.hostname(), to.hostname(), random);
    caller.process().afterVirtual(delayNanos, () -> arrive(from, to, arrival));
  }

  private void arrive(Machine from, Machine to, Runnable arrival) {
    if (result.isDone()) {
      return;
    }
    if (to.powered() && !isFiltered(to) && caller.world().gossip().attempt(from, to)) {
      arrival.run();
    } else {
      caller.process().after(RETRANSMIT_NANOS, () -> travel(from, to, arrival));
    }
  }

  private boolean isFiltered(Machine to) {
    Optional<PacketRule> firewall =
        to == caller.machine()
            ? Optional.empty()
            : network.filters().firewall(caller.hostname(), to.hostname(), target.port());
    firewall.ifPresent(PacketRule::drop);
    return firewall.isPresent();
  }
}
