package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.page.PageFiles;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One student's place in a class. Besides the routes of the control port, it serves {@code GET
 * /seat} for its status and {@code POST /reset}. Thread-safe.
 */
final class Seat {
  /** Creates a swarm that forms in the background, or restores the seat's stored one. */
  interface SwarmFactory {
    SeatSwarm create(int seat, StartingPoint start);
  }

  static final int REQUEST_BURST = 200;
  private static final int REQUESTS_PER_SECOND = 40;
  private static final int NEW_WORLD_BURST = 6;
  private static final double NEW_WORLDS_PER_SECOND = 0.2;
  private static final long AWAY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final int number;
  private final String name;
  private final String token;
  private final SwarmFactory swarms;
  private final LongSupplier clock;
  private final TokenBucket requests;
  private final TokenBucket newWorlds;
  private SeatSwarm swarm;
  private int resets;
  private boolean paused;
  private boolean closed;
  private long seenNanos;

  /** The branch that was changed last, or whose lesson was read last. */
  private String branch = "";

  Seat(
      int number,
      String name,
      String token,
      StartingPoint start,
      SwarmFactory swarms,
      LongSupplier clock) {
    this.token = token;
    this.number = number;
    this.name = name;
    this.swarms = swarms;
    this.clock = clock;
    this.requests = new TokenBucket(REQUEST_BURST, REQUESTS_PER_SECOND, clock);
    this.newWorlds = new TokenBucket(NEW_WORLD_BURST, NEW_WORLDS_PER_SECOND, clock);
    this.swarm = swarms.create(number, start);
    this.seenNanos = clock.getAsLong();
  }

  int number() {
    return number;
  }

  String name() {
    return name;
  }

  String token() {
    return token;
  }

  synchronized SeatSwarm swarm() {
    return swarm;
  }

  /**
   * Serves the student, who is subject to rate limits and the teacher's pause. Loading the page
   * replaces a stopped swarm.
   */
  synchronized CompletableFuture<HttpResponse> handleStudent(HttpRequest request) {
    seenNanos = clock.getAsLong();
    if (!requests.take(1)) {
      throw new ClassroomException(429, "Too many requests. Wait a second.");
    }
    if (isWrite(request) && paused) {
      throw new ClassroomException(423, "The teacher has paused the class.");
    }
    if (SeatLimits.createsWorld(request) && !newWorlds.take(1)) {
      throw new ClassroomException(
          429, "Too many resets, retries and branches. Wait five seconds.");
    }
    if (request.path().equals("/") && swarm.stopReason().isPresent() && newWorlds.take(1)) {
      reset(swarm.start());
    }
    return handle(request);
  }

  /** Serves a request whose sender is authorized. */
  synchronized CompletableFuture<HttpResponse> handle(HttpRequest request) {
    if (isWrite(request) || request.path().equals("/lesson")) {
      branch = request.parameter("branch").filter(id -> id.matches("[0-9]{1,9}")).orElse("");
    }
    Optional<HttpResponse> own =
        switch (request.method() + " " + request.path()) {
          case "GET " -> Optional.of(ClassroomPages.redirect(number + "/"));
          case "GET /" ->
              swarm.isRestoring() ? PageFiles.at("/", "class/restoring.html") : PageFiles.at("/");
          case "GET /seat" -> Optional.of(status());
          case "POST /reset" -> {
            reset(swarm.start());
            yield Optional.of(status());
          }
          // The page must also load while the swarm is stopped.
          default -> isWrite(request) ? Optional.empty() : PageFiles.at(request.path());
        };
    return own.map(CompletableFuture::completedFuture).orElseGet(() -> swarm.handle(request));
  }

  /** Replaces the swarm. */
  synchronized void reset(StartingPoint start) {
    if (!closed) {
      swarm.stop("the seat was reset");
      swarm = swarms.create(number, start);
      swarm.pause(paused);
      resets++;
    }
  }

  synchronized void pause(boolean pause) {
    paused = pause;
    swarm.pause(pause);
  }

  /** Deletes the swarm. */
  synchronized void free() {
    closed = true;
    swarm.stop("the seat was freed");
  }

  /** Stops the swarm, and leaves it stored. */
  synchronized void close() {
    closed = true;
    swarm.halt("the class has ended");
  }

  /** Returns the branch that was changed last. */
  synchronized SessionWorld world() {
    return swarm
        .world(branch)
        .orElseThrow(() -> new ClassroomException(409, "This swarm is not running."));
  }

  /** Returns this seat's entry for the teacher's page. */
  synchronized CompletableFuture<Map<String, Object>> overview() {
    Map<String, Object> own =
        json()
            .put("branch", branch)
            .putIfAny("note", swarm.note())
            .put("away", clock.getAsLong() - seenNanos > AWAY_NANOS)
            .build();
    return SeatOverview.of(swarm, branch)
        .thenApply(summary -> {
          own.putAll(summary.build());
          return own;
        });
  }

  private HttpResponse status() {
    return HttpResponse.json(
        200,
        Json.compact(
            json()
                .put("paused", paused)
                .put("resets", resets)
                .put("restoring", swarm.isRestoring())
                .put("stopped", swarm.stopReason().orElse(""))
                .build()));
  }

  private JsonObject json() {
    return new JsonObject().put("seat", number).put("name", name);
  }

  private static boolean isWrite(HttpRequest request) {
    return !request.method().equals("GET") && !request.method().equals("HEAD");
  }
}
