package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A machine with two processors and 1 GiB that records container events with their times. */
final class TestContainerHost implements ContainerHost {
  private final EventQueue queue = new EventQueue();
  private final RandomStreams streams = new RandomStreams(7);
  private final ImageStore images = new ImageStore();
  private final HostFiles files = new HostFiles();
  private final List<ContainerEvent> events = new ArrayList<>();
  private final List<Long> eventNanos = new ArrayList<>();

  void runFor(long nanos) {
    long end = queue.nowNanos() + nanos;
    while (queue.nextNanos() <= end) {
      queue.step();
    }
    queue.advanceTo(end);
  }

  void runUntil(BooleanSupplier condition) {
    while (!condition.getAsBoolean() && queue.step()) {
      // The condition ends the loop.
    }
  }

  void runUntilEvent(ContainerEvent event) {
    runUntil(() -> events.contains(event));
  }

  List<ContainerEvent> events() {
    return events;
  }

  long eventNanos(int number) {
    return eventNanos.get(number);
  }

  long lastEventNanos() {
    return eventNanos.getLast();
  }

  @Override
  public long nowNanos() {
    return queue.nowNanos();
  }

  @Override
  public EventQueue.Scheduled after(long nanos, Runnable action) {
    return queue.after(nanos, action);
  }

  @Override
  public long slowed(long nanos) {
    return nanos;
  }

  @Override
  public void notifyAgent(ContainerEvent event) {
    events.add(event);
    eventNanos.add(queue.nowNanos());
  }

  @Override
  public RandomGenerator randomStream(String purpose, String... names) {
    return streams.stream(purpose, names);
  }

  @Override
  public ImageStore images() {
    return images;
  }

  @Override
  public HostFiles files() {
    return files;
  }

  @Override
  public NodePlan plan() {
    return new NodePlan(
        "w1", NodePlan.Part.WORKER, 2_000_000_000L, 1L << 30, new TreeMap<>(), new TreeMap<>());
  }

  @Override
  public MachineNetwork network() {
    return new ClosedPorts();
  }

  /** A network without servers. */
  private static final class ClosedPorts implements MachineNetwork {
    @Override
    public Route connect(String host, int port) {
      return new Route.Closed();
    }

    @Override
    public ContainerNetwork inside(Container container, String hostsFile) {
      return new ContainerNetwork() {
        @Override
        public boolean isExternal(String host) {
          return host.endsWith(".com");
        }

        @Override
        public List<String> lookUp(String name) {
          return List.of();
        }

        @Override
        public List<String> resolve(String host) {
          return List.of(host);
        }

        @Override
        public OptionalLong pingNanos(String address) {
          return OptionalLong.empty();
        }

        @Override
        public ContainerNetwork.Attempt connect(String address, int port) {
          return new ContainerNetwork.Reset();
        }
      };
    }
  }

  @Override
  public RegistryDirectory registries() {
    return new RegistryDirectory();
  }
}
