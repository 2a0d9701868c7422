package dev.swarmsim.simulator.host;

import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.Life;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.Refusals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The containers, images and volumes of one machine. Containers keep running when the daemon is
 * killed, and stop when the machine loses power.
 */
public final class ContainerRuntime {
  /** Exit code reported for a container after a power loss. */
  public static final int POWER_LOST = 255;

  /** Exit code of a container that was killed. */
  public static final int KILLED = Life.KILLED;

  private final MachineGround ground;
  private final Volumes volumes;
  private final TaskContainers tasks;
  private final OwnContainers own;

  public ContainerRuntime(MachineGround ground) {
    this.ground = ground;
    this.volumes = new Volumes(ground.randomStream("volumes"));
    this.tasks = new TaskContainers(ground, volumes, this::all);
    this.own = new OwnContainers(ground);
  }

  /** Returns the environment in which the containers run. */
  public MachineGround ground() {
    return ground;
  }

  /** Returns the containers of swarm tasks. */
  public TaskContainers tasks() {
    return tasks;
  }

  /** Returns the standalone containers. */
  public OwnContainers own() {
    return own;
  }

  public Volumes volumes() {
    return volumes;
  }

  public ImageStore images() {
    return ground.images();
  }

  /** Returns all containers, newest first. */
  public List<Container> all() {
    var all = new ArrayList<>(tasks.all());
    own.all().reversed().forEach(container -> all.add(container.container()));
    all.sort(Comparator.comparingLong(Container::createdAtNanos).reversed());
    return List.copyOf(all);
  }

  /** Returns the container with this full id. */
  public Optional<HostContainer> withId(String id) {
    return own.of(id).<HostContainer>map(known -> known).or(() -> tasks.withId(id));
  }

  /**
   * Finds a container by id, name or id prefix.
   *
   * @throws dev.swarmsim.simulator.engine.EngineException if none or several match
   */
  public HostContainer find(String reference) {
    return withId(Lookup.CONTAINERS.find(all(), reference).id())
        .orElseThrow(() -> Refusals.noSuchContainer(reference));
  }

  /** Detaches the daemon's listeners. */
  public void daemonGone() {
    tasks.daemonGone();
    own.daemonGone();
  }

  /** Kills all running containers without publishing events. */
  public void killAll() {
    var unused = tasks.end(KILLED) + own.end(KILLED);
  }

  /**
   * Stops all containers and pulls on power loss, without publishing events.
   *
   * @return the number of containers that were running
   */
  public int powerOff() {
    int ran = own.end(POWER_LOST) + tasks.end(POWER_LOST);
    images().interrupted(ground.nowNanos());
    return ran;
  }

  /** Removes all task containers when the node leaves its swarm. */
  public void forgetTasks() {
    tasks.forget();
    images().interrupted(ground.nowNanos());
  }

  /** Removes all containers, images and volumes when the machine is replaced. */
  public void wipe() {
    var unused = powerOff();
    tasks.forget();
    images().clear();
    own.wipe();
    volumes.wipe();
  }
}
