package dev.swarmsim.server.classroom;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.control.ControlRoutes;
import dev.swarmsim.server.control.LessonPickerRoutes;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.swarm.SeatQuota;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * The swarm of one seat with its branches, from its starting point until it is stopped.
 * Thread-safe.
 */
final class SeatSwarm {
  private record Running(SessionWorld world, HttpHandler routes, HttpHandler lessons) {}

  private record Pending(String path, CompletableFuture<HttpResponse> response) {}

  private final StartingPoint start;
  private final StoredSwarm stored;
  private final LessonGate gate;
  private final CompletableFuture<Void> built = new CompletableFuture<>();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  /** Requests without a response. A closed world would never respond to them. */
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

  /** Worlds that were running when the teacher paused them. */
  private final Set<LiveWorld> held = ConcurrentHashMap.newKeySet();

  private volatile Optional<Running> running = Optional.empty();
  private volatile Optional<String> stopReason = Optional.empty();
  private volatile String note = "";
  private boolean paused;

  SeatSwarm(StartingPoint start, StoredSwarm stored, LessonGate gate) {
    this.start = start;
    this.stored = stored;
    this.gate = gate;
  }

  /** Forms or restores the swarm on the calling thread and starts it. Requests wait for this. */
  void build(ScenarioReader reader, String command, LongSupplier clock) {
    try {
      if (stopReason.isEmpty()) {
        List<StoredSwarm.Past> past = stored.read();
        SessionWorld world =
            open(past.isEmpty() ? start : restored(past.getFirst(), reader), reader);
        begin(
            new Running(
                world, new ControlRoutes(world, command), new LessonPickerRoutes(world.branches())),
            clock);
        for (StoredSwarm.Past branch : past.stream().skip(1).toList()) {
          StartingPoint origin = restored(branch, reader);
          world
              .branches()
              .restore(
                  branch.id(),
                  origin.header(),
                  origin.scenario(),
                  handlers(origin, reader),
                  origin.setup(),
                  (id, own) ->
                      new Branches.Branch(
                          id, branch.label(), branch.parent(), branch.atNanos(), own));
          repeatPause();
        }
        stored.save(world.branches());
      }
    } catch (IOException | SessionException | ScenarioException unreadable) {
      halt(
          "its stored journal cannot be read (%s)"
              .formatted(
                  unreadable instanceof SessionException
                      ? unreadable.getMessage()
                      : unreadable.getClass().getSimpleName()));
    } catch (RuntimeException | Error failure) {
      halt("it could not start: " + failure.getMessage());
    } finally {
      built.complete(null);
    }
  }

  /** Returns the start that replays a stored branch. */
  private StartingPoint restored(StoredSwarm.Past branch, ScenarioReader reader)
      throws ScenarioException {
    SessionFile file = branch.file();
    SessionHeader header = file.header().madeBy(start.header().build());
    return new StartingPoint(
        start.id(),
        start.title(),
        header,
        reader.read("the stored swarm", header.scenario()),
        world -> {
          if (world
              .restore(file, file.endNanos(), () -> stopReason.isPresent())
              .diverged()
              .isPresent()) {
            note = "Restored by another version of swarmsim, so it may differ.";
          } else if (file.damage().isPresent()) {
            note = "Restored up to a damaged line of its journal.";
          }
        });
  }

  private SessionWorld open(StartingPoint origin, ScenarioReader reader) {
    Optional<SessionJournal> journal = stored.begin(origin.header());
    SessionWorld world =
        SessionWorld.open(
            origin.header(),
            origin.scenario(),
            journal.map(RunOptions.DEFAULT::watchedBy).orElse(RunOptions.DEFAULT),
            handlers(origin, reader),
            journal.isPresent() ? journal.get() : Journal.NONE,
            true,
            new ThreadedHost());
    confine(world);
    world.branches().limit(SeatLimits.MAX_WORLDS);
    world.branches().prepare(this::confine);
    origin.setup().accept(world);
    return world;
  }

  private BiFunction<LiveWorld, String, HttpHandler> handlers(
      StartingPoint origin, ScenarioReader reader) {
    return EngineServer.handlers(origin.scenario().cluster(), reader)
        .andThen(handler ->
            request -> {
              registerThread();
              return handler.handle(request);
            });
  }

  private synchronized void repeatPause() {
    pause(paused);
  }

  private synchronized void begin(Running created, LongSupplier clock) {
    if (stopReason.isEmpty()) {
      running = Optional.of(created);
      pause(paused);
      created.world().live().start(clock);
    }
  }

  private void confine(SessionWorld world) {
    if (world.cluster().orchestrator().has(Capability.SWARM_API)) {
      SeatQuota.applyTo(world.cluster());
    }
    world
        .cluster()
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
    if (built.isDone() && running.isPresent()) {
      threads.add(Thread.currentThread());
    }
  }

  /** Returns the threads that run this seat's worlds. */
  Set<Thread> threads() {
    threads.removeIf(thread -> !thread.isAlive());
    return Set.copyOf(threads);
  }

  /** Returns whether a stored swarm is still to be replayed. */
  boolean isRestoring() {
    return stored.hasPast() && !built.isDone();
  }

  StartingPoint start() {
    return start;
  }

  /** Returns the branch with an id, or else the main one; empty unless the swarm is running. */
  Optional<SessionWorld> world(String branchId) {
    return running.map(now ->
        now.world().branches().all().stream()
            .filter(branch -> Integer.toString(branch.id()).equals(branchId))
            .findFirst()
            .map(Branches.Branch::world)
            .orElse(now.world()));
  }

  /** Serves a route of the control port. */
  CompletableFuture<HttpResponse> handle(HttpRequest request) {
    SeatLimits.checkParameters(request);
    if (SeatLimits.isCommand(request.path())
        && pending.stream().filter(open -> SeatLimits.isCommand(open.path())).count()
            >= SeatLimits.MAX_RUNNING_COMMANDS) {
      throw new ClassroomException(
          429, "Too many commands are running. Let time pass until they end.");
    }
    var response = new CompletableFuture<HttpResponse>();
    var entry = new Pending(request.path(), response);
    pending.add(entry);
    var _ =
        built
            .thenCompose(_ ->
                running
                    .map(now -> route(now, request))
                    .orElseGet(() -> CompletableFuture.completedFuture(stopped())))
            .whenComplete((result, failure) -> {
              if (failure == null) {
                response.complete(result);
              } else {
                response.completeExceptionally(failure);
              }
            });
    return response.whenComplete((_, _) -> pending.remove(entry));
  }

  private CompletableFuture<HttpResponse> route(Running now, HttpRequest request) {
    Branches branches = now.world().branches();
    Optional<Branches.Branch> branch = branches.find(request);
    CompletableFuture<HttpResponse> response;
    if (request.path().equals(LessonPickerRoutes.PATH)) {
      response = now.lessons().handle(request);
    } else if (LessonSessions.handles(request) && branch.isPresent()) {
      response = gate.handle(branch.get().world(), request, now.routes());
    } else {
      response = now.routes().handle(request);
    }
    return SeatLimits.changesBranches(request)
        ? response.whenComplete((_, _) -> stored.save(branches))
        : response;
  }

  /** Pauses all branches, or resumes those that were running. */
  synchronized void pause(boolean pause) {
    paused = pause;
    held.retainAll(worlds());
    for (LiveWorld live : worlds()) {
      // On the world's thread, so that it follows the student's earlier requests.
      var _ =
          live.enterAsync(_ -> {
            if (pause && live.speed() > 0) {
              held.add(live);
              return live.pause();
            }
            return !pause && held.remove(live)
                ? live.resume()
                : CompletableFuture.completedFuture(null);
          });
    }
    if (pause) {
      var _ = markTime();
    }
  }

  /** Stores the present time of all branches, if the class is stored. */
  CompletableFuture<?> markTime() {
    return CompletableFuture.allOf(
        branches().stream().map(StoredSwarm::markTime).toArray(CompletableFuture<?>[]::new));
  }

  /** Returns what the teacher should know about how this swarm is stored; empty for nothing. */
  String note() {
    for (SessionWorld world : branches()) {
      if (world.journal() instanceof SessionJournal journal && !journal.stopped().isEmpty()) {
        return "This swarm is no longer stored: " + journal.stopped() + ".";
      }
    }
    return note;
  }

  /** Returns all branches that run faster than real time to real time. */
  void slowDown() {
    for (LiveWorld live : worlds()) {
      var _ = live.enterAsync(_ -> live.speed(Math.min(1, live.speed())));
    }
  }

  void stopIfFailed() {
    running
        .map(now -> now.world().live().failure())
        .ifPresent(failure -> stop("the simulation failed: " + failure.getMessage()));
  }

  /** Ends all branches, and deletes what is stored of them. */
  synchronized void stop(String reason) {
    halt(reason);
    stored.discard();
  }

  /** Ends all branches and releases their memory. What is stored of them stays. */
  synchronized void halt(String reason) {
    stored.release();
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

  private List<SessionWorld> branches() {
    return running.stream()
        .flatMap(now -> now.world().branches().all().stream())
        .map(Branches.Branch::world)
        .toList();
  }

  private List<LiveWorld> worlds() {
    return branches().stream().map(SessionWorld::live).toList();
  }
}
