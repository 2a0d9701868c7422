package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The worlds of one page: the served world, which is branch 1, and those made from its past.
 *
 * <p>A branch is a world of its own, with its own clock and recording. It has no Engine ports, so
 * going back never changes what API clients see. Thread-safe.
 */
public final class Branches {
  /** The id of the served world. */
  public static final int MAIN = 1;

  private static final int DEFAULT_LIMIT = 4;

  /**
   * A world and its origin.
   *
   * @param parent id of the branch that it was made from; 0 for none
   * @param atNanos virtual time of the branch point, since the start of the session
   */
  public record Branch(int id, String label, int parent, long atNanos, SessionWorld world) {}

  private interface WorldFactory {
    SessionWorld open(RunOptions options, Journal journal);
  }

  private final SessionWorld main;
  private final Map<Integer, Branch> open = new TreeMap<>();
  private final List<Consumer<SessionWorld>> preparations = new CopyOnWriteArrayList<>();

  /** The ids of the branches whose worlds are being replaced. */
  private final Set<Integer> rewinding = new TreeSet<>();

  private int limit = DEFAULT_LIMIT;
  private int lastId = MAIN;
  private int building;
  private boolean closed;

  Branches(SessionWorld main) {
    this.main = main;
    open.put(MAIN, new Branch(MAIN, "Main", 0, 0, main));
  }

  /** Sets the maximum number of worlds, including the served one; 4 by default. */
  public synchronized void limit(int worlds) {
    limit = worlds;
  }

  /** Adds a callback for each new branch before its replay, for example to attach observers. */
  public void prepare(Consumer<SessionWorld> preparation) {
    preparations.add(preparation);
  }

  /** Returns all branches, ordered by id. */
  public synchronized List<Branch> all() {
    return List.copyOf(open.values());
  }

  /** Returns the branch in a request's parameter {@code branch}, by default the served world. */
  public Optional<Branch> find(HttpRequest request) {
    String id = request.parameter("branch").orElse(Integer.toString(MAIN));
    return all().stream().filter(branch -> Integer.toString(branch.id()).equals(id)).findFirst();
  }

  /**
   * Returns the world that a request is for.
   *
   * @throws IllegalArgumentException if there is no such branch
   */
  public SessionWorld select(HttpRequest request) {
    return find(request).orElseThrow(() -> new IllegalArgumentException("no such branch")).world();
  }

  /**
   * Starts a world of another scenario, at the served world's speed. It shares no past with the
   * other branches.
   *
   * @param playsFromNanos the start time of a world that plays the scenario's steps; empty for one
   *     that starts as the served world did, without them
   * @param setup runs before the world's thread starts
   * @throws IllegalArgumentException if the limit is reached
   */
  public Branch open(
      String label,
      ScenarioSpec scenario,
      Optional<Long> playsFromNanos,
      BiFunction<LiveWorld, String, HttpHandler> handlerFactory,
      Consumer<SessionWorld> setup) {
    var header =
        SessionHeader.of(
            scenario,
            scenario.seed(),
            playsFromNanos.orElse(main.header().beginsNanos()),
            main.live().speed(),
            playsFromNanos.isPresent(),
            /* cloud= */ true,
            main.header().build());
    return build(
        header,
        factory(header, scenario, handlerFactory),
        setup,
        (id, world) -> new Branch(id, label, 0, 0, world));
  }

  /**
   * Restores a branch of an earlier process under its id. Call it in the order of the ids, after
   * the served world has started.
   *
   * @param setup replays the branch's journal, before the world's thread starts
   * @param naming creates the branch for its world
   */
  public void restore(
      int id,
      SessionHeader header,
      ScenarioSpec scenario,
      BiFunction<LiveWorld, String, HttpHandler> handlerFactory,
      Consumer<SessionWorld> setup,
      BiFunction<Integer, SessionWorld, Branch> naming) {
    synchronized (this) {
      lastId = Math.max(lastId, id - 1);
    }
    build(header, factory(header, scenario, handlerFactory), setup, naming);
  }

  /**
   * Creates a paused branch in the background.
   *
   * @param atNanos virtual time since the start of the session; input at that time is included
   * @return fails with {@link IllegalArgumentException} if a limit is reached
   */
  public CompletableFuture<Branch> fork(Branch parent, long atNanos) {
    return parent
        .world()
        .live()
        .enter(_ ->
            new BranchReplay(parent.world(), atNanos, Long.MAX_VALUE, BranchReplay.Purpose.BRANCH))
        .thenApplyAsync(replay -> buildChild(parent, atNanos, replay::into), this::runInBackground);
  }

  /**
   * Takes a branch back: replaces its world with one that has had only the earlier input, and runs
   * at the same speed. The served world cannot be replaced, so it gets a new branch instead.
   *
   * @param lastRequest the journal's number of the last request that is repeated
   * @param nanos the virtual time to go back to
   * @return fails with {@link IllegalArgumentException} if a limit is reached
   */
  public CompletableFuture<Branch> rewind(Branch branch, long lastRequest, long nanos) {
    SessionWorld old = branch.world();
    long atNanos = nanos - old.cluster().beganNanos();
    return old.live()
        .enter(_ -> new BranchReplay(old, atNanos, lastRequest, BranchReplay.Purpose.BRANCH))
        .thenApplyAsync(
            replay -> {
              Consumer<SessionWorld> setup =
                  world -> {
                    replay.into(world);
                    var speed = Map.of("to", List.of(Double.toString(old.live().speed())));
                    world
                        .endpoint("control")
                        .handle(new HttpRequest("POST", "/speed", speed, Map.of(), ""))
                        .join();
                  };
              return branch.id() == MAIN
                  ? buildChild(branch, atNanos, setup)
                  : replace(branch, setup);
            },
            this::runInBackground);
  }

  /** Runs work that takes too long for a world's turn or a server's event loop. */
  public void runInBackground(Runnable task) {
    main.live().host().runInBackground(task);
  }

  private WorldFactory factory(
      SessionHeader header,
      ScenarioSpec scenario,
      BiFunction<LiveWorld, String, HttpHandler> handlerFactory) {
    return (options, journal) ->
        SessionWorld.open(
            header, scenario, options, handlerFactory, journal, true, main.live().host());
  }

  private Branch buildChild(Branch parent, long atNanos, Consumer<SessionWorld> setup) {
    return build(
        parent.world().header(),
        parent.world()::reopen,
        setup,
        (id, world) -> new Branch(id, "Branch " + id, parent.id(), atNanos, world));
  }

  private Branch replace(Branch old, Consumer<SessionWorld> setup) {
    synchronized (this) {
      if (!old.equals(open.get(old.id())) || !rewinding.add(old.id())) {
        throw new IllegalArgumentException("this branch is already going back");
      }
    }
    try {
      SessionWorld world = started(old.world().header(), old.world()::reopen, setup, old.id());
      var fresh = new Branch(old.id(), old.label(), old.parent(), old.atNanos(), world);
      boolean replaced;
      synchronized (this) {
        replaced = !closed && open.replace(old.id(), old, fresh);
      }
      stop(replaced ? old.world() : world);
      if (!replaced) {
        throw new IllegalArgumentException("the branch has been closed");
      }
      return fresh;
    } finally {
      synchronized (this) {
        rewinding.remove(old.id());
      }
    }
  }

  private Branch build(
      SessionHeader header,
      WorldFactory factory,
      Consumer<SessionWorld> setup,
      BiFunction<Integer, SessionWorld, Branch> naming) {
    int id = reserve();
    try {
      return register(naming.apply(id, started(header, factory, setup, id)));
    } finally {
      synchronized (this) {
        building--;
      }
    }
  }

  private SessionWorld started(
      SessionHeader header, WorldFactory factory, Consumer<SessionWorld> setup, int id) {
    try {
      SessionWorld world = recorded(header, factory, id);
      try {
        preparations.forEach(preparation -> preparation.accept(world));
        setup.accept(world);
      } catch (RuntimeException failure) {
        world.live().close();
        throw failure;
      }
      world.live().start(main.live()::realNanos);
      return world;
    } catch (IOException unwritable) {
      throw new IllegalArgumentException(
          "cannot record the branch: " + unwritable.getMessage(), unwritable);
    }
  }

  private SessionWorld recorded(SessionHeader header, WorldFactory factory, int id)
      throws IOException {
    Optional<StoredJournal> journal = main.journal().beginBranch(id, header);
    if (journal.isEmpty()) {
      return factory.open(RunOptions.DEFAULT, Journal.NONE);
    }
    SessionWorld world = factory.open(RunOptions.DEFAULT.watchedBy(journal.get()), journal.get());
    world
        .live()
        .onClose(() -> {
          try {
            journal.get().close();
          } catch (IOException unwritable) {
            // Nothing is lost: the journal has no buffer.
          }
        });
    return world;
  }

  private synchronized int reserve() {
    requireRoom();
    building++;
    return ++lastId;
  }

  private void requireRoom() {
    if (open.size() + building >= limit) {
      throw new IllegalArgumentException(
          "at most " + limit + " branches can be open; close one first");
    }
  }

  private synchronized Branch register(Branch branch) {
    if (closed) {
      branch.world().live().close();
      throw new IllegalArgumentException("the session has ended");
    }
    open.put(branch.id(), branch);
    return branch;
  }

  /**
   * Stops a branch. Its recording stays.
   *
   * @throws IllegalArgumentException for the served world
   */
  public void remove(int id) {
    if (id == MAIN) {
      throw new IllegalArgumentException("the main branch cannot be closed");
    }
    Branch removed;
    synchronized (this) {
      removed = open.remove(id);
    }
    if (removed != null) {
      stop(removed.world());
    }
  }

  private static void stop(SessionWorld world) {
    if (world.journal() instanceof StoredJournal journal) {
      journal.end(world.live());
    }
    world.live().close();
  }

  void close() {
    synchronized (this) {
      closed = true;
    }
    all().stream().filter(branch -> branch.id() != MAIN).forEach(branch -> remove(branch.id()));
  }
}
