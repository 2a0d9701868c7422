package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.targets.TargetResolver;
import dev.swarmsim.simulator.scenario.targets.UnresolvedTargetException;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Sends each request of a client to a randomly chosen Engine, with the client's timeout. */
final class RequestSender {
  private final SimWorld world;
  private final ClientsPlan plan;
  private final RandomGenerator random;
  private String lastNode = "";

  RequestSender(SimWorld world, ClientsPlan plan, RandomGenerator random) {
    this.world = world;
    this.plan = plan;
    this.random = random;
  }

  /** Returns the last node contacted. */
  String lastNode() {
    return lastNode;
  }

  /**
   * Sends a request to one Engine.
   *
   * @param then receives the result once, possibly before this method returns
   */
  void send(ControlRequest request, Consumer<RequestResult> then) {
    Optional<Engine> engine;
    try {
      List<String> nodes = TargetResolver.resolve(plan.on(), world.targets(), random);
      lastNode = nodes.get(random.nextInt(nodes.size()));
      engine = world.engine(lastNode);
    } catch (UnresolvedTargetException unresolved) {
      then.accept(new RequestResult.Unavailable(unresolved.getMessage()));
      return;
    }
    if (engine.isEmpty()) {
      then.accept(
          new RequestResult.Unavailable("the Engine on %s does not answer".formatted(lastNode)));
      return;
    }
    new Call(then).start(engine.get().control(request));
  }

  /** A pending request, completed by its response or its timeout, whichever comes first. */
  private final class Call {
    private final Consumer<RequestResult> then;
    private boolean completed;

    Call(Consumer<RequestResult> then) {
      this.then = then;
    }

    void start(CompletableFuture<ControlReply> response) {
      EventQueue.Scheduled timeout =
          world
              .queue()
              .after(
                  plan.timeoutNanos(),
                  () ->
                      complete(
                          new RequestResult.Unknown(
                              "no response from %s within %s ms"
                                  .formatted(
                                      lastNode,
                                      TimeUnit.NANOSECONDS.toMillis(plan.timeoutNanos())))));
      var _ =
          response.whenComplete((reply, failure) -> {
            timeout.cancel();
            complete(
                failure == null ? new RequestResult.Success(reply) : RequestResult.failed(failure));
          });
    }

    private void complete(RequestResult what) {
      if (completed) {
        return;
      }
      completed = true;
      try {
        then.accept(what);
      } catch (RuntimeException bug) {
        world.fail(bug);
      }
    }
  }
}
