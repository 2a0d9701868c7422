package dev.swarmsim.server.classroom;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.api.ControlRoutes;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The swarm of one seat with its branches, from its starting point until it is stopped.
 * Thread-safe.
 */
final class SeatSwarm {
  private record Running(SessionWorld world, HttpHandler routes) {}

  private record Pending(String path, CompletableFuture<HttpResponse> response) {}

  private final StartingPoint start;
  private final CompletableFuture<Void> built = new CompletableFuture<>();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  /** Requests without a response. A closed world would never respond to them. */
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

  /** Worlds that were running when the teacher paused them. */
  private final Set<LiveWorld> held = ConcurrentHashMap.newKeySet();

  private volatile Optional<Running> running = Optional.empty();
  private volatile Optional<String> stopReason = Optional.empty();
  private boolean paused;

  SeatSwarm(StartingPoint start) {
    this.start = start;
  }

  /** Forms the swarm on the calling thread and starts it. Requests wait for this. */
  void build(ScenarioReader reader, String command, LongSupplier clock) {
    try {
      if (stopReason.isEmpty()) {
        SessionWorld world = open(reader);
        begin(new Running(world, new ControlRoutes(world, command)), clock);
      }
    } catch (RuntimeException | Error failure) {
      stop("it could not start: " + failure.getMessage());
    } finally {
      built.complete(null);
    }
  }

  private SessionWorld open(ScenarioReader reader) {
    var handlers = EngineServer.handlers(start.scenario().cluster(), reader);
    SessionWorld world =
        SessionWorld.open(
            start.header(),
            start.scenario(),
            RunOptions.DEFAULT,
            handlers.andThen(
                handler ->
                    request -> {
                      registerThread();
                      return handler.handle(request);
                    }),
            Journal.NONE);
    confine(world);
    world.branches().limit(SeatLimits.MAX_WORLDS);
    world.branches().prepare(this::confine);
    start.setup().accept(world);
    return world;
  }

  private synchronized void begin(Running created, LongSupplier clock) {
    if (stopReason.isEmpty()) {
      running = Optional.of(created);
      pause(paused);
      created.world().live().start(clock);
    }
  }

  private void confine(SessionWorld world) {
    world.stage().limitRequests(SeatLimits::rejection);
    world
        .stage()
        .watchedBy(
            new Observer() {
              @Override
              public boolean onlyRecords() {
                return true;
              }

              @Override
              public void recorded(
                  long number, long timeNanos, String node, String what, long detail, long hash) {
                if (stopReason.isPresent()) {
                  // Closing a world does not end a skip that is in progress.
                  throw new CancellationException(stopReason.get());
                }
                registerThread();
              }
            });
  }

  /** Counts the current thread as this seat's, except for the builder, which all seats share. */
  private void registerThread() {
    if (running.isPresent()) {
      threads.add(Thread.currentThread());
    }
  }

  /** Returns the threads that run this seat's worlds. */
  Set<Thread> threads() {
    threads.removeIf(thread -> !thread.isAlive());
    return Set.copyOf(threads);
  }

  StartingPoint start() {
    return start;
  }

  /** Returns the branch with an id, or else the main one; empty unless the swarm is running. */
  Optional<SessionWorld> world(String branchId) {
    return running.map(
        now ->
            now.world().branches().all().stream()
                .filter(branch -> Integer.toString(branch.id()).equals(branchId))
                .findFirst()
                .map(Branches.Branch::world)
                .orElse(now.world()));
  }

  /** Serves a route of the control port. */
  CompletableFuture<HttpResponse> handle(HttpRequest request) {
    SeatLimits.checkTime(request);
    if (request.path().equals("/docker")
        && pending.stream().filter(open -> open.path().equals("/docker")).count()
            >= SeatLimits.MAX_RUNNING_COMMANDS) {
      throw new ClassroomException(
          429, "Too many docker commands are running. Let time pass until they end.");
    }
    var response = new CompletableFuture<HttpResponse>();
    var entry = new Pending(request.path(), response);
    pending.add(entry);
    CompletableFuture<?> unused =
        built
            .thenCompose(
                done ->
                    running
                        .map(now -> now.routes().handle(request))
                        .orElseGet(() -> CompletableFuture.completedFuture(stopped())))
            .thenAccept(response::complete);
    return response.whenComplete((result, failure) -> pending.remove(entry));
  }

  /** Pauses all branches, or resumes those that were running. */
  synchronized void pause(boolean pause) {
    paused = pause;
    held.retainAll(worlds());
    for (LiveWorld live : worlds()) {
      // On the world's thread, so that it follows the student's earlier requests.
      CompletableFuture<?> unused =
          live.submitAsync(
              stage -> {
                if (pause && live.speed() > 0) {
                  held.add(live);
                  return live.pause();
                }
                return !pause && held.remove(live)
                    ? live.resume()
                    : CompletableFuture.completedFuture(null);
              });
    }
  }

  /** Returns all branches that run faster than real time to real time. */
  void slowDown() {
    for (LiveWorld live : worlds()) {
      CompletableFuture<?> unused =
          live.submitAsync(stage -> live.speed(Math.min(1, live.speed())));
    }
  }

  void stopIfFailed() {
    running
        .map(now -> now.world().live().failure())
        .ifPresent(failure -> stop("the simulation failed: " + failure.getMessage()));
  }

  /** Ends all branches and releases their memory. */
  synchronized void stop(String reason) {
    if (stopReason.isEmpty()) {
      stopReason = Optional.of(reason);
      running.ifPresent(now -> now.world().live().close());
      running = Optional.empty();
      held.clear();
      threads.clear();
      pending.forEach(open -> open.response().complete(stopped()));
    }
  }

  Optional<String> stopReason() {
    return stopReason;
  }

  private HttpResponse stopped() {
    return HttpResponse.text(503, "This swarm was stopped: " + stopReason.orElseThrow() + ".\n");
  }

  private List<LiveWorld> worlds() {
    return running.stream()
        .flatMap(now -> now.world().branches().all().stream())
        .map(branch -> branch.world().live())
        .toList();
  }
}
