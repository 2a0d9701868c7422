package dev.swarmsim.simulator.host;

import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.Life;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.Refusals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The containers of one machine, its images and volumes. They belong to the machine and not to its
 * daemon: when the daemon is killed they go on, when the machine loses power they end with it.
 */
public final class ContainerRuntime {
  /** What a container that lost its power is found to have ended with. */
  public static final int POWER_LOST = 255;

  /** Exit code of a container that was killed. */
  public static final int KILLED = Life.KILLED;

  private final MachineGround ground;
  private final Volumes volumes;
  private final TaskContainers tasks;
  private final OwnContainers own;

  public ContainerRuntime(MachineGround ground) {
    this.ground = ground;
    this.volumes = new Volumes(ground.dice("volumes"));
    this.tasks = new TaskContainers(ground, volumes, this::all);
    this.own = new OwnContainers(ground);
  }

  /** What they stand on. */
  public MachineGround ground() {
    return ground;
  }

  /** Its containers that are tasks'. */
  public TaskContainers tasks() {
    return tasks;
  }

  /** Its containers that are no task's. */
  public OwnContainers own() {
    return own;
  }

  /** Its volumes. */
  public Volumes volumes() {
    return volumes;
  }

  /** Its images. */
  public ImageStore images() {
    return ground.images();
  }

  /** All containers, newest first. */
  public List<Container> all() {
    var all = new ArrayList<>(tasks.all());
    own.all().reversed().forEach(container -> all.add(container.container()));
    all.sort(Comparator.comparingLong(Container::createdAtNanos).reversed());
    return List.copyOf(all);
  }

  /** That of an id. */
  public Optional<HostContainer> withId(String id) {
    return own.of(id).<HostContainer>map(known -> known).or(() -> tasks.withId(id));
  }

  /**
   * The container that an id, a name, or the beginning of an id means.
   *
   * @throws dev.swarmsim.simulator.engine.EngineException if there is none, or more than one
   */
  public HostContainer find(String reference) {
    List<Container> all = all();
    String name = reference.startsWith("/") ? reference.substring(1) : reference;
    return all.stream()
        .filter(container -> container.id().equals(reference))
        .findFirst()
        .or(() -> all.stream().filter(container -> container.name().equals(name)).findFirst())
        .or(() -> begun(all, reference))
        .flatMap(container -> withId(container.id()))
        .orElseThrow(() -> Refusals.noSuchContainer(reference));
  }

  private static Optional<Container> begun(List<Container> all, String reference) {
    List<Container> begun =
        reference.isEmpty()
            ? List.of()
            : all.stream().filter(container -> container.id().startsWith(reference)).toList();
    if (begun.size() > 1) {
      throw ContainerRefusals.ambiguous(reference);
    }
    return begun.stream().findFirst();
  }

  /** The daemon goes; nobody hears of them. */
  public void daemonGone() {
    tasks.daemonGone();
    own.daemonGone();
  }

  /** Kills all that runs, and tells nobody. */
  public void killAll() {
    var unused = tasks.end(KILLED) + own.end(KILLED);
  }

  /**
   * The machine loses its power: everything ends at once, and nobody is told.
   *
   * @return how many containers ran
   */
  public int powerOff() {
    int ran = own.end(POWER_LOST) + tasks.end(POWER_LOST);
    images().interrupted(ground.nowNanos());
    return ran;
  }

  /** The machine leaves its swarm: no task was ever here. */
  public void forgetTasks() {
    tasks.forget();
    images().interrupted(ground.nowNanos());
  }

  /** The machine is replaced: no container, no image and no volume was ever here. */
  public void wipe() {
    var unused = powerOff();
    tasks.forget();
    images().clear();
    own.wipe();
    volumes.wipe();
  }
}
