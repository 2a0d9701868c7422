package dev.swarmsim.testkit;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.ServedWorld;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.kube.Kubeconfig;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.base.time.Instants;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A swarm or a Kubernetes cluster that real clients reach on free loopback ports. Its time follows
 * the real clock, and the test can speed it up, stop it or skip it. Thread-safe.
 *
 * <p>Every request is written to a journal, from which {@code swarmsim replay} repeats the session
 * exactly. {@link Served} opens one for a JUnit test.
 */
public final class ServedCluster implements AutoCloseable {
  private static final long MAX_JOURNAL_BYTES = 256L << 20;
  private static final long POLL_MILLIS = 10;

  private final ScenarioSpec scenario;
  private final StageDriver driver;
  private final ClientFaults clientFaults;
  private final SequencedMap<String, String> apiServers = new LinkedHashMap<>();
  private final Path directory;
  private final SessionJournal journal;
  private final SessionWorld world;
  private final LiveWorld live;
  private final EngineServer server;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean keepsJournal;

  ServedCluster(ScenarioSpec scenario, RunOptions options, boolean lockstep) {
    long sinceNanos = System.nanoTime();
    SessionHeader header = header(scenario, options, lockstep);
    this.scenario = scenario;
    this.driver = new StageDriver(scenario, options, header.beginsNanos());
    var opened = new ArrayDeque<AutoCloseable>();
    try {
      this.directory = Files.createTempDirectory(journals(), "swarmsim-test-");
      opened.push(this::deleteJournal);
      this.journal =
          SessionJournal.withoutSecrets(
              directory.resolve("session.jsonl"), header, MAX_JOURNAL_BYTES);
      opened.push(journal);
      this.world =
          ServedWorld.open(
              header,
              scenario,
              driver.watching(options),
              ScenarioRunner.reader(),
              journal,
              /* drawn= */ true);
      this.live = world.live();
      this.server = EngineServer.open(world, names(), ListenOptions.free());
      this.clientFaults = new ClientFaults(server.network());
      opened.push(server);
      if (scenario.orchestrator().has(Capability.KUBERNETES_API)) {
        server
            .serveKubernetes(
                world,
                names().subList(0, scenario.cluster().managers().count()),
                ListenOptions.free(),
                0)
            .forEach((node, address) -> apiServers.put(node, url("http", address)));
        Kubeconfig.write(kubeconfig(), apiServers);
      }
      ServedWorld.start(world, lockstep, sinceNanos);
    } catch (IOException unwritable) {
      throw closing(opened, new UncheckedIOException("cannot serve the cluster", unwritable));
    } catch (RuntimeException invalid) {
      throw closing(opened, invalid);
    }
  }

  private static RuntimeException closing(
      Iterable<AutoCloseable> resources, RuntimeException failure) {
    for (AutoCloseable resource : resources) {
      try {
        resource.close();
      } catch (Exception alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
    }
    return failure;
  }

  private static SessionHeader header(ScenarioSpec scenario, RunOptions options, boolean lockstep) {
    return SessionHeader.of(
        // A session has no end, but a scenario file must have one.
        scenario.but().endsNanos(TimeUnit.MINUTES.toNanos(1)).build(),
        options.seed().orElse(scenario.seed()),
        lockstep
            ? LiveWorld.LOCKSTEP_BEGINS_NANOS
            : Duration.between(VirtualClock.EPOCH, Instant.now()).toNanos(),
        lockstep ? 0 : 1,
        /* steps= */ false,
        /* cloud= */ true,
        build());
  }

  static Build build() {
    String version = ServedCluster.class.getPackage().getImplementationVersion();
    return new Build(
        Objects.requireNonNullElse(version, "development"), "", System.getProperty("java.version"));
  }

  static Path journals() throws IOException {
    return Files.createDirectories(
        Path.of(System.getProperty("swarmsim.journals", System.getProperty("java.io.tmpdir"))));
  }

  private List<String> names() {
    return scenario.cluster().names();
  }

  private static String url(String scheme, InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return "%s://%s:%s"
        .formatted(scheme, host.contains(":") ? "[" + host + "]" : host, address.getPort());
  }

  // ---- Addresses

  /** Returns the {@code DOCKER_HOST} of the first node, such as {@code tcp://127.0.0.1:40123}. */
  public String dockerHost() {
    return dockerHost(names().getFirst());
  }

  /** Returns the {@code DOCKER_HOST} of a node. It stays the same when the node restarts. */
  public String dockerHost(String node) {
    return url("tcp", at(node, server.addresses()));
  }

  /** Returns a kubeconfig with a context for each control-plane node; the current one is cp1. */
  public Path kubeconfig() {
    requireKubernetes();
    return directory.resolve("kubeconfig");
  }

  /** Returns the URL of the API server of a control-plane node. */
  public String apiServer(String node) {
    requireKubernetes();
    return at(node, apiServers);
  }

  private void requireKubernetes() {
    if (apiServers.isEmpty()) {
      throw new IllegalStateException(
          "this cluster is a swarm; serve one with the orchestrator KUBERNETES");
    }
  }

  private <T> T at(String node, Map<String, T> addresses) {
    T address = addresses.get(scenario.orchestrator().nodeName(node));
    if (address == null) {
      throw new IllegalArgumentException(
          "unknown node \"%s\"; use one of %s".formatted(node, addresses.keySet()));
    }
    return address;
  }

  /** Returns the URL of the cluster's web page, to look at while a debugger holds the test. */
  public String page() {
    return url("http", server.control()) + "/";
  }

  /**
   * Returns the directory of the journal, and keeps it when the cluster is closed. It has
   * placeholders for secrets.
   */
  public Path journal() {
    keepsJournal = true;
    return directory;
  }

  // ---- Commands and faults

  /**
   * Runs a docker command on the first node, which client faults do not affect. It must succeed.
   *
   * @param line the command without the word {@code docker}
   * @return its standard output
   */
  public String docker(String line) {
    return command("docker", line);
  }

  /** Like {@link #docker}, for a kubectl command. */
  public String kubectl(String line) {
    requireKubernetes();
    return command("kubectl", line);
  }

  private String command(String client, String line) {
    JsonView end = JsonView.of(Json.parse(control("/" + client, Map.of(), line)));
    var printed =
        new WorldStage.Printed((int) end.number("exit"), end.text("out"), end.text("err"));
    return onStage(stage -> driver.output(stage, client + " " + line, printed));
  }

  /**
   * Injects a fault, written as a scenario step without {@code at:}, as in {@code {crash: leader,
   * for: 20s}}.
   *
   * @throws IllegalArgumentException if the step is invalid
   * @throws AssertionError if it has no effect
   */
  public ServedCluster inject(String step) {
    var _ = control("/step", Map.of(), step);
    return this;
  }

  /** Returns the faults between the clients and the nodes. */
  public ClientFaults client() {
    return clientFaults;
  }

  /** Ends all faults of the cluster, starts all that is stopped, and resumes stalled streams. */
  public ServedCluster heal() {
    for (String step : List.of("{heal: all}", "{resume: all}", "{restart: all}")) {
      // Each is rejected if it has nothing to do.
      var _ = send("/step", Map.of(), step);
    }
    clientFaults.resumeStreams();
    return this;
  }

  private String control(String path, Map<String, List<String>> query, String body) {
    HttpResponse.Complete response = send(path, query, body);
    return switch (response.status()) {
      case 200 -> response.body();
      case 400 -> throw new IllegalArgumentException(response.body().strip());
      default ->
          throw onStage(stage -> driver.failure(stage, body + ": " + response.body().strip()));
    };
  }

  /** Sends a request through the journal, and waits until the ports have followed its effect. */
  private HttpResponse.Complete send(String path, Map<String, List<String>> query, String body) {
    HttpResponse response =
        join(
            world.endpoint("control").handle(new HttpRequest("POST", path, query, Map.of(), body)));
    join(live.await(() -> true, TimeUnit.MINUTES.toMillis(1)));
    return (HttpResponse.Complete) response;
  }

  // ---- Time and conditions

  /** Sets the virtual seconds per real second, from 0 to 10,000. At 0, requests wait. */
  public ServedCluster speed(double factor) {
    var _ = control("/speed", Map.of("to", List.of(Double.toString(factor))), "");
    return this;
  }

  /** Skips virtual time, up to 24 hours. Clients get no real time to react meanwhile. */
  public ServedCluster runFor(Duration time) {
    var _ = control("/skip", Map.of("for", List.of(Durations.format(time.toNanos()))), "");
    return this;
  }

  /** Evaluates a condition of the scenario language, such as {@code running(web) == 6}. */
  public boolean holds(String condition) {
    return onStage(stage -> driver.holds(stage, condition));
  }

  /** Asserts that a condition holds now. */
  public ServedCluster expect(String condition) {
    return eventually(Duration.ZERO, condition);
  }

  /** Skips virtual time until a condition holds, and fails after a limit of virtual time. */
  public ServedCluster eventually(Duration within, String condition) {
    Condition that = driver.read(condition);
    long endNanos = onStage(WorldStage::nowNanos) + within.toNanos();
    ClaimWatch watch =
        onStage(stage -> start(stage, Claim.eventually(stage.nowNanos(), endNanos, that, 0)));
    return skipUntilDecided(that, watch, "");
  }

  /**
   * Asserts that a condition is true after a time limit, and stays true for a further minute and
   * until the cluster has reacted. Use it to test a recovery: {@link #eventually} also passes
   * before a fault has had its effect.
   */
  public ServedCluster settles(Duration within, String condition) {
    return settles(within, Optional.empty(), condition);
  }

  /** Like {@link #settles(Duration, String)}, with the time for which it must stay true. */
  public ServedCluster settles(Duration within, Duration stays, String condition) {
    return settles(within, Optional.of(stays), condition);
  }

  private ServedCluster settles(Duration within, Optional<Duration> stays, String condition) {
    Condition that = driver.read(condition);
    Map.Entry<Settling, ClaimWatch> started =
        onStage(stage -> {
          Claim claim = driver.settling(stage, within, stays, condition);
          var settling = new Settling(stage, claim);
          return Map.entry(settling, settling.endAfter(driver.watch(stage, claim)));
        });
    skipUntilDecided(that, started.getValue(), StageDriver.AFTER_DEADLINE);
    return onStage(stage -> {
      driver.requireTested(stage, that.text(), started.getKey().shortfall());
      return this;
    });
  }

  /**
   * Runs expectations that may go untested, such as one about a workload that must never exist.
   * They then only warn.
   */
  public ServedCluster mayBeUntested(Runnable expectations) {
    driver.mayBeUntested(expectations);
    return this;
  }

  private ClaimWatch start(WorldStage stage, Claim claim) {
    ClaimWatch watch = driver.watch(stage, claim);
    if (claim.toNanos() <= stage.nowNanos()) {
      watch.end();
    } else {
      Instants instants = stage.cluster().infrastructure().queue().instants();
      instants.atEndOf(claim.toNanos(), watch::end);
    }
    return watch;
  }

  private ServedCluster skipUntilDecided(Condition that, ClaimWatch watch, String when) {
    while (!onStage(_ -> watch.isDecided())) {
      runFor(Duration.ofMillis(250));
    }
    return requireHeld(that, watch, when);
  }

  /**
   * Waits for a condition that a client has to bring about, and fails after a limit of real time.
   */
  public ServedCluster await(Duration within, String condition) {
    Condition that = driver.read(condition);
    ClaimWatch watch = onStage(stage -> ClaimWatch.until(stage.cluster(), that));
    var _ = poll(within, () -> onStage(_ -> watch.isDecided()));
    return requireHeld(that, watch, "");
  }

  /** Like {@link #await(Duration, String)}, for any test. */
  public ServedCluster await(Duration within, BooleanSupplier condition) {
    if (!poll(within, condition)) {
      throw onStage(stage ->
          driver.failure(
              stage,
              "condition not met within " + Durations.format(within.toNanos()) + " of real time"));
    }
    return this;
  }

  private ServedCluster requireHeld(Condition that, ClaimWatch watch, String when) {
    return onStage(stage -> {
      driver.requireHeld(stage, that, watch, when);
      return this;
    });
  }

  private static boolean poll(Duration within, BooleanSupplier condition) {
    long startNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - startNanos > within.toNanos()) {
        return false;
      }
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException interrupted) {
        throw interrupted(interrupted);
      }
    }
    return true;
  }

  /** An assertion that fails on the world's thread must not stop the world. */
  private <T> T onStage(Function<WorldStage, T> task) {
    return join(
        live.enterAsync(
            stage -> CompletableFuture.supplyAsync(() -> task.apply(stage), Runnable::run)));
  }

  private <T> T join(CompletableFuture<T> result) {
    try {
      while (true) {
        try {
          return result.get(1, TimeUnit.SECONDS);
        } catch (TimeoutException pending) {
          if (closed.get() || live.failure() != null) {
            throw new IllegalStateException("the cluster has stopped", live.failure());
          }
        }
      }
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw interrupted(interrupted);
    }
  }

  private static IllegalStateException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted while waiting for the cluster", cause);
  }

  // ---- The end

  /** Keeps the journal, and returns the lines that say how to use it. */
  String replayHint() {
    return "the session's journal is in %s%n  replay it:   swarmsim replay %1$s%n  look at it:  swarmsim serve --resume %1$s "
        .formatted(journal());
  }

  /**
   * Stops the cluster, and deletes the journal unless it is to be kept.
   *
   * @throws AssertionError if an invariant was violated, an injected command has failed, or a
   *     client fault has met no request
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    server.close();
    ServedWorld.end(world).exceptionally(_ -> false).join();
    live.close();
    List<String> problems =
        Stream.of(
                Stream.ofNullable(live.failure())
                    .map(failure -> "the simulation has stopped: " + failure),
                live.violations().firstOfEach().values().stream()
                    .map(failure -> failure.check() + " is broken: " + failure.text()),
                driver.lateFailure().stream(),
                server.network().unused().stream()
                    .map(fault -> "no request has met the fault for \"" + fault + "\""))
            .flatMap(Function.identity())
            .toList();
    try {
      if (keepsJournal || !problems.isEmpty()) {
        journal.keep(Duration.ofMinutes(1));
      } else {
        journal.close();
        deleteJournal();
      }
      if (!problems.isEmpty()) {
        throw new AssertionError(String.join("\n", problems) + "\n" + replayHint(), live.failure());
      }
    } catch (IOException undeletable) {
      throw new UncheckedIOException(undeletable);
    }
  }

  private void deleteJournal() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
