package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.kube.ReplayDisks;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.live.WorldHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.ClusterOption;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * World of a session, with the endpoints through which all input enters it. Each endpoint is
 * created once and all share one journal, so a restored session continues with the same handlers.
 */
public final class SessionWorld {
  /** Virtual time for which a client counts as present after a request. */
  private static final long CLIENT_NANOS = TimeUnit.SECONDS.toNanos(30);

  // Not a UUID: a browser makes those only on sites with HTTPS.
  private final String id = Long.toHexString(new Random().nextLong());
  private final SessionHeader header;
  private final ScenarioSpec scenario;
  private final InputLog input;
  private final Branches branches;
  private final WorldStage stage;
  private final LiveWorld live;
  private final BiFunction<LiveWorld, String, HttpHandler> handlerFactory;
  private final Journal journal;

  /** Handlers by endpoint name; never iterated. */
  private final Map<String, HttpHandler> endpoints = new ConcurrentHashMap<>();

  private SessionWorld(
      SessionHeader header,
      ScenarioSpec scenario,
      WorldStage stage,
      LiveWorld live,
      BiFunction<LiveWorld, String, HttpHandler> handlerFactory,
      Journal journal) {
    this.stage = stage;
    this.live = live;
    this.handlerFactory = handlerFactory;
    this.journal = journal;
    this.header = header;
    this.scenario = scenario;
    this.input = new InputLog(journal);
    this.branches = new Branches(this);
    live.onClose(branches::close);
  }

  /**
   * Creates the world in its initial state, not yet started.
   *
   * @param scenario the header's scenario, parsed
   * @param options run options, with any additional observers
   * @param handlerFactory creates the handler for an endpoint name
   * @param journal receives all input
   * @param drawn whether it records what a page draws
   * @param host runs this world and its branches
   */
  public static SessionWorld open(
      SessionHeader header,
      ScenarioSpec scenario,
      RunOptions options,
      BiFunction<LiveWorld, String, HttpHandler> handlerFactory,
      Journal journal,
      boolean drawn,
      WorldHost host) {
    RunOptions seeded = options.withSeed(header.seed());
    WorldStage stage =
        WorldStage.open(
            scenario,
            header.kubernetes().filter(settings -> !settings.cloud()).isPresent()
                ? seeded.with(ClusterOption.NO_CLOUD)
                : seeded,
            header.beginsNanos());
    var live = new LiveWorld(stage, header.speed(), drawn, host);
    if (!header.steps() || scenario.exercise().isEmpty()) {
      live.allowTwin(scenario.but().seed(header.seed()).build());
    }
    if (header.steps()) {
      live.playScenario();
    }
    var world = new SessionWorld(header, scenario, stage, live, handlerFactory, journal);
    journal.began(world);
    return world;
  }

  /**
   * Restores the world by replaying a recorded session, then disconnects the clients of open
   * streams. Call it before the world is started. If the world diverges, as it may on another
   * build, the remaining requests are translated.
   *
   * @param untilNanos virtual time at which to stop, unless the session ends earlier
   * @param interrupted returns true to cancel the replay
   * @return the differences from the recording, if any
   * @throws CancellationException if the replay was cancelled
   */
  public RestoreResult restore(SessionFile past, long untilNanos, BooleanSupplier interrupted) {
    var comparison = new PositionComparison();
    var replayer = new JournalReplayer(this, past.until(untilNanos), comparison);
    replayer.replay(interrupted);
    stage.runTo(Math.max(stage.nowNanos(), Math.min(untilNanos, past.endNanos())));
    replayer.disconnectAll();
    return comparison.result(replayer.requests(), stage);
  }

  /**
   * Copies all input so far.
   *
   * @return a function that repeats it in a copy of this world, on the caller's thread. Both fail
   *     with {@link IllegalArgumentException} if there was too much input, or the replay takes too
   *     long
   */
  public CompletableFuture<Consumer<Journal>> replay() {
    return live.enter(now -> {
      var replay =
          new BranchReplay(
              this, now.nowNanos() - now.beganNanos(), Long.MAX_VALUE, BranchReplay.Purpose.SAVE);
      return observer -> {
        SessionWorld copy = reopen(RunOptions.DEFAULT, observer);
        try {
          replay.into(copy);
        } finally {
          copy.live().close();
        }
      };
    });
  }

  /** Returns whether a request has done more than move the clock. Call it on the world's thread. */
  public boolean hasInput() {
    return !input.isEmpty();
  }

  /**
   * Returns the requests that have done more than move the clock. Call it on the world's thread.
   *
   * @throws IllegalArgumentException if there were too many to keep
   */
  public List<SessionLine.Call> requests() {
    if (input.completeToNanos() != Long.MAX_VALUE) {
      throw new IllegalArgumentException("the requests exceed 4 MiB");
    }
    return input.until(Long.MAX_VALUE).stream()
        .filter(SessionLine.Call.class::isInstance)
        .map(SessionLine.Call.class::cast)
        .toList();
  }

  /** Pauses by a request, so that the recording reaches this time and replays the same speed. */
  public void pauseBeforeStart() {
    endpoint("control").handle(new HttpRequest("POST", "/pause", Map.of(), Map.of(), "")).join();
  }

  /** Returns the world's event loop. */
  public LiveWorld live() {
    return live;
  }

  /** Returns the stage that holds the world, whatever its orchestrator. */
  public WorldStage cluster() {
    return stage;
  }

  /** Returns the journal that receives all input. */
  public Journal journal() {
    return journal;
  }

  /**
   * Returns the recording handler for an endpoint.
   *
   * @throws IllegalArgumentException if there is no such endpoint
   */
  public HttpHandler endpoint(String name) {
    return endpoints.computeIfAbsent(
        name, known -> new RecordingHandler(known, handler(known), live, input));
  }

  private HttpHandler handler(String name) {
    return name.equals(ReplayDisks.ENDPOINT) && header.kubernetes().isPresent()
        ? ReplayDisks.handler(stage)
        : handlerFactory.apply(live, name);
  }

  /** Returns an id by which a page notices that another world is served at its address. */
  public String id() {
    return id;
  }

  /** Returns the worlds that were branched from this one. */
  public Branches branches() {
    return branches;
  }

  /** Returns whether an Engine API or published port is in use. Call it on the world's thread. */
  public boolean hasClients() {
    return input.hasClientsSince(stage.nowNanos() - CLIENT_NANOS);
  }

  /** Returns the parameters from which the world was created. */
  public SessionHeader header() {
    return header;
  }

  /** Returns the header's scenario, parsed. */
  public ScenarioSpec scenario() {
    return scenario;
  }

  InputLog input() {
    return input;
  }

  /** Creates this world again in its initial state, not yet started. */
  SessionWorld reopen(RunOptions options, Journal other) {
    return open(header, scenario, options, handlerFactory, other, true, live.host());
  }
}
