package dev.swarmsim.server.classroom;

import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.control.ControlRoutes;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpListener;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/** Serves a class: one port for all students, and a loopback port for the teacher. */
public final class ClassroomServer implements AutoCloseable {
  /** Maximum number of seats. Browsers open up to six of the port's 4,096 connections each. */
  public static final int MAX_SEATS = 500;

  private static final Limits LIMITS =
      new Limits(
          SeatLimits.MAX_BODY_BYTES,
          Limits.DEFAULT.headerBytes(),
          Limits.DEFAULT.lineBytes(),
          Limits.DEFAULT.bufferBytes(),
          Limits.DEFAULT.timeout(),
          Limits.DEFAULT.connections());
  private static final Map<String, String> HEADERS =
      Map.of("X-Content-Type-Options", "nosniff", "Cache-Control", "no-store");

  private final HttpServer server;

  /** Forms one swarm at a time, which leaves processor time for the running ones. */
  private final ExecutorService builder =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("swarmsim-seats").factory());

  /** Replays stored swarms on all processors, since the class is waiting for them. */
  private final ExecutorService restorer =
      Executors.newFixedThreadPool(
          Runtime.getRuntime().availableProcessors(),
          Thread.ofPlatform().daemon().name("swarmsim-restore").factory());

  private final Classroom classroom;
  private final SeatWatchdog watchdog;
  private final List<String> joinUrls;
  private final String teacherUrl;

  /**
   * Starts serving.
   *
   * @param seats number of students, 1 to {@link #MAX_SEATS}
   * @param starts the teacher's choices; the class begins with the first
   * @param options students connect to its host and first port, the teacher to its control port
   * @param store the class to continue, and where to store it; the caller closes it last
   * @throws IOException if a port is in use
   */
  public static ClassroomServer open(
      int seats,
      List<StartingPoint> starts,
      ScenarioReader reader,
      ListenOptions options,
      ClassStore store)
      throws IOException, ClassStoreException {
    return new ClassroomServer(
        seats, starts, reader, options, store, ResourceProbe.jvm(), System::nanoTime);
  }

  ClassroomServer(
      int seats,
      List<StartingPoint> starts,
      ScenarioReader reader,
      ListenOptions options,
      ClassStore store,
      ResourceProbe probe,
      LongSupplier clock)
      throws IOException, ClassStoreException {
    var all = new ArrayList<>(starts);
    TeachersCopy.stored(store, reader).ifPresent(all::add);
    var guesses = new Guesses(store);
    this.watchdog = new SeatWatchdog(probe, clock);
    this.classroom =
        new Classroom(
            seats,
            all,
            store,
            guesses,
            (seat, start) -> {
              var swarm =
                  new SeatSwarm(
                      start, StoredSwarm.of(store, seat, start), new LessonGate(seat, guesses));
              // Not the launcher's path, which would show students the host's directories.
              (swarm.isRestoring() ? restorer : builder)
                  .execute(() -> swarm.build(reader, "swarmsim", clock));
              return swarm;
            },
            clock);
    this.server = new HttpServer(LIMITS);
    try {
      boolean tls = options.certificates().isPresent();
      var address = new InetSocketAddress(options.host(), options.firstPort());
      var routes = new StudentRoutes(classroom, store, tls, clock);
      HttpHandler students =
          HttpHandler.perClient(client -> responding(request -> routes.handle(request, client)));
      HttpListener listener =
          tls
              ? server.open(address, options.certificates().get(), students)
              : server.open(address, students);
      this.joinUrls =
          JoinUrls.of(new InetSocketAddress(options.host(), listener.address().getPort()), tls);
      var teacher =
          new TeacherRoutes(store.secret("teacher"), classroom, guesses, joinUrls, builder);
      HttpListener local =
          server.open(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), options.controlPort()),
              responding(teacher));
      this.teacherUrl =
          JoinUrls.of(local.address(), false).getFirst() + teacher.root().substring(1);
    } catch (IOException | IllegalArgumentException unusable) {
      close();
      throw unusable;
    }
  }

  /** Turns rejections into responses, and adds the common headers. */
  private static HttpHandler responding(HttpHandler routes) {
    return request ->
        CompletableFuture.completedFuture(request)
            .thenCompose(routes::handle)
            .exceptionally(failure ->
                switch (failure.getCause()) {
                  case ClassroomException rejected -> rejected.response();
                  case IllegalArgumentException invalid ->
                      HttpResponse.text(400, invalid.getMessage() + "\n");
                  default ->
                      HttpResponse.text(
                          500, "internal error in swarmsim: " + failure.getCause() + "\n");
                })
            .thenApply(response -> ControlRoutes.forPage(request, response).with(HEADERS));
  }

  /**
   * Enforces the limits on processor time and memory. Call it several times a second, on one
   * thread.
   */
  public void supervise() {
    try {
      watchdog.check(classroom.seats());
    } catch (OutOfMemoryError full) {
      // One seat must not end the class. Its own thread fails too, and the next call stops it.
    }
  }

  /** Returns the URLs of the join page. */
  public List<String> joinUrls() {
    return joinUrls;
  }

  /** Returns the number of students. */
  public int takenSeats() {
    return classroom.names().size();
  }

  /** Returns the title of the starting point at which students begin. */
  public String startTitle() {
    return classroom.start().title();
  }

  /** Returns whether a stored class began a new round at this start, as its lesson had changed. */
  public boolean lessonChanged() {
    return classroom.lessonChanged();
  }

  public String joinCode() {
    return classroom.joinCode();
  }

  /** Returns the URL of the teacher's page, which contains its key. */
  public String teacherUrl() {
    return teacherUrl;
  }

  @Override
  public void close() {
    classroom.close();
    server.close();
    builder.shutdownNow();
    restorer.shutdownNow();
  }
}
