package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.Observers;
import dev.swarmsim.simulator.run.StoryLine;
import dev.swarmsim.simulator.run.WorldChange;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The former name of {@link SimWorld}, with the methods that use the records of a run. It is in the
 * runner module because those records are.
 *
 * @deprecated use {@link SimWorld}, and {@code RunOptions.watchedBy} or {@code WorldStage} to
 *     observe it
 */
@Deprecated
public final class World extends SimWorld {
  private final Observers observers;

  private World(WorldPlan plan, Checks checks, Function<SimWorld, Observers> observers) {
    super(plan, checks);
    this.observers = observers.apply(this);
  }

  /** Creates a world whose machines are off. */
  public static World create(WorldPlan plan, Checks checks, Consumer<StoryLine> log) {
    return new World(plan, checks, world -> new Observers(world, log));
  }

  /** Creates a world whose machines are off, without a consumer of the log. */
  public static World create(WorldPlan plan, Checks checks) {
    return new World(plan, checks, Observers::new);
  }

  /** Returns the registry of this world's observers. */
  public Observers observers() {
    return observers;
  }

  /** Adds an observer. */
  public void watchedBy(Observer observer) {
    observers.add(observer);
  }

  /** Returns all observers as one. */
  public Onlookers onlookers() {
    return new Onlookers(observers.broadcast());
  }

  /** Returns the current state of all machines and links. */
  public WorldChange standing() {
    return new SwarmView(this).machines();
  }

  /** Adds a line to the run's log. */
  public void tell(StoryLine line) {
    observers.log(line);
  }

  /** Returns the current state of one node. */
  public NodeView view(String name) {
    return new SwarmView(this).node(name);
  }
}
