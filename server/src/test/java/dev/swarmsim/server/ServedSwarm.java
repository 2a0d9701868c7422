package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A served swarm on free ports, and a client for it. */
final class ServedSwarm implements AutoCloseable {
  static final Build BUILD = new Build("test", "1a2b3c4", "test");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LiveWorld world;
  private final EngineServer server;

  private final Optional<SessionJournal> journal;

  private ServedSwarm(LiveWorld world, EngineServer server, Optional<SessionJournal> journal) {
    this.world = world;
    this.server = server;
    this.journal = journal;
  }

  /**
   * Serves managers m1..., workers w1... and spare nodes n1....
   *
   * @param speed virtual seconds for each real one; 0 lets time pass by {@link #pass} only
   */
  static ServedSwarm swarm(int managers, int workers, int spares, double speed) {
    return swarm(managers, workers, spares, speed, ListenOptions.free());
  }

  /** Serves a swarm with other listeners. */
  static ServedSwarm swarm(
      int managers, int workers, int spares, double speed, ListenOptions listenOptions) {
    return swarm(managers, workers, spares, speed, listenOptions, Optional.empty());
  }

  /** The same, recorded in a journal. */
  static ServedSwarm recorded(
      int managers, int workers, double speed, ListenOptions listenOptions, Path journal) {
    return swarm(managers, workers, 0, speed, listenOptions, Optional.of(journal));
  }

  /** The same with spare nodes, at free ports. */
  static ServedSwarm recorded(int managers, int workers, int spares, double speed, Path journal) {
    return swarm(managers, workers, spares, speed, ListenOptions.free(), Optional.of(journal));
  }

  private static ServedSwarm swarm(
      int managers,
      int workers,
      int spares,
      double speed,
      ListenOptions listenOptions,
      Optional<Path> recording) {
    try {
      ScenarioSpec scenario =
          reader()
              .read("served", "scenario: 1\nname: served\ncluster: {managers: 1}\n")
              .but()
              .cluster(
                  ClusterLayout.of(
                      NodeGroup.of(managers), NodeGroup.of(workers), NodeGroup.of(spares)))
              .build();
      // The dates of the world are those of the clients' clock.
      long begins = Duration.between(VirtualClock.EPOCH, Instant.now()).toNanos();
      var header =
          new SessionHeader(
              scenario.seed(), begins, speed, false, BUILD, ScenarioWriter.write(scenario));
      return served(
          new SessionFile(header, List.of(), false, Optional.empty()),
          Long.MAX_VALUE,
          listenOptions,
          recording);
    } catch (ScenarioException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /**
   * Serves a swarm that was served before, at free ports.
   *
   * @param untilNanos up to which virtual time its past counts
   * @param recording where all of it is written down
   */
  static ServedSwarm resumed(SessionFile past, long untilNanos, Path recording) {
    return served(past, untilNanos, ListenOptions.free(), Optional.of(recording));
  }

  private static ServedSwarm served(
      SessionFile past, long untilNanos, ListenOptions listenOptions, Optional<Path> recording) {
    try {
      ScenarioSpec scenario = reader().read("served", past.header().scenario());
      Optional<SessionJournal> journal = Optional.empty();
      RunOptions options = RunOptions.DEFAULT;
      if (recording.isPresent()) {
        journal = Optional.of(SessionJournal.begin(recording.get(), past.header(), Long.MAX_VALUE));
        options = options.watchedBy(journal.get());
      }
      SessionWorld world =
          SessionWorld.open(
              past.header(),
              scenario,
              options,
              EngineServer.handlers(scenario.cluster(), reader()),
              journal.<Journal>map(kept -> kept).orElse(Journal.NONE),
              true,
              new ThreadedHost());
      assertTrue(world.restore(past, untilNanos, () -> false).same());
      EngineServer server = EngineServer.open(world, scenario.cluster().names(), listenOptions);
      world.live().start(System::nanoTime);
      return new ServedSwarm(world.live(), server, journal);
    } catch (ScenarioException | IOException failure) {
      throw new IllegalStateException(failure);
    }
  }

  static ScenarioReader reader() {
    return ScenarioReader.of(
        new Dialect(Checks.names(), _ -> Optional.empty()),
        OrchestratorProfile.SWARM,
        OrchestratorProfile.KUBERNETES);
  }

  /**
   * Lets virtual time pass for each request to a swarm of speed 0. At any other speed, a stall of
   * the test lets virtual time pass between two requests.
   */
  ServedSwarm inLockstep() {
    world.runInLockstep();
    return this;
  }

  /** Returns the virtual time in seconds since 1970. */
  long epochSeconds() {
    return VirtualClock.EPOCH.plusNanos(world.nowNanos()).getEpochSecond();
  }

  /** Returns the served world. */
  LiveWorld world() {
    return world;
  }

  /** Ends the recording cleanly. */
  void endRecording() {
    world
        .enter(stage -> {
          journal.orElseThrow().end(stage);
          return null;
        })
        .join();
  }

  /** Returns all listeners. */
  EngineServer server() {
    return server;
  }

  /** Where a node's Engine listens. */
  InetSocketAddress address(String node) {
    return server.addresses().get(node);
  }

  HttpResponse<String> get(String node, String path) {
    return send(address(node), "GET", path, "");
  }

  /** The same, for clients that an Engine may reject. */
  HttpResponse<String> plainly(String node, String path) throws IOException {
    try {
      return client.send(
          request(address(node), "GET", path, ""), HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }

  HttpResponse<String> post(String node, String path, String body) {
    return send(address(node), "POST", path, body);
  }

  HttpResponse<String> delete(String node, String path) {
    return send(address(node), "DELETE", path, "");
  }

  /** Sends a request with any method. */
  HttpResponse<String> ask(String method, String node, String path, String body) {
    return send(address(node), method, path, body);
  }

  /** Takes a step of the scenario language. */
  HttpResponse<String> step(String step) {
    return send(server.control(), "POST", "/step", step);
  }

  HttpResponse<String> control(String method, String path) {
    return send(server.control(), method, path, "");
  }

  HttpResponse<String> control(String method, String path, String body) {
    return send(server.control(), method, path, body);
  }

  /** Lets virtual time pass. */
  void pass(long seconds) {
    world.skip(Duration.ofSeconds(seconds).toNanos()).join();
  }

  /** Returns the future response to a request. */
  CompletableFuture<HttpResponse<String>> later(String node, String path) {
    return client.sendAsync(
        request(address(node), "GET", path, ""), HttpResponse.BodyHandlers.ofString());
  }

  /** Types a docker command. */
  HttpResponse<String> type(String node, String line) {
    return send(server.control(), "POST", "/docker?on=" + node, line);
  }

  /** Starts reading a stream, and disconnects after its headers. */
  void leaveStream(String node, String path) throws IOException, InterruptedException {
    openStream(node, path).close();
  }

  /** Starts reading a stream, and returns after its headers. */
  InputStream openStream(String node, String path) throws IOException, InterruptedException {
    return client
        .send(request(address(node), "GET", path, ""), HttpResponse.BodyHandlers.ofInputStream())
        .body();
  }

  /** Returns the response of a published port. */
  String published(String node, int port) {
    var address = new InetSocketAddress(server.publishedAt(node).orElseThrow(), port);
    return send(address, "GET", "/", "").body();
  }

  private HttpResponse<String> send(
      InetSocketAddress address, String method, String path, String body) {
    try {
      return client.send(
          request(address, method, path, body), HttpResponse.BodyHandlers.ofString());
    } catch (IOException failure) {
      throw new java.io.UncheckedIOException(failure);
    } catch (InterruptedException stopped) {
      throw new IllegalStateException(stopped);
    }
  }

  private static HttpRequest request(
      InetSocketAddress address, String method, String path, String body) {
    return HttpRequest.newBuilder(
            URI.create(
                "http://%s:%d%s"
                    .formatted(address.getAddress().getHostAddress(), address.getPort(), path)))
        .timeout(HangGuard.TIMEOUT)
        .header("X-Registry-Auth", "c2VjcmV0")
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  @Override
  public void close() {
    server.close();
    world.close();
    client.close();
    if (journal.isPresent()) {
      try {
        journal.get().close();
      } catch (IOException unwritable) {
        throw new java.io.UncheckedIOException(unwritable);
      }
    }
  }
}
