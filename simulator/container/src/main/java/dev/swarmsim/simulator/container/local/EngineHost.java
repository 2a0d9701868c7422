package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The view that Engine operations have of their daemon, its machine and the other machines. */
public interface EngineHost {
  /** Returns the machine's host name. */
  String hostname();

  /** Returns whether the machine has this IP address. */
  boolean hasAddress(String address);

  /** Returns the time on the machine's clock. */
  long nowNanos();

  /** Returns the machine's container runtime. */
  ContainerRuntime containers();

  /** Returns whether an installed plugin provides a driver. */
  default boolean hasPlugin(InstalledPlugin.Kind kind, String driver) {
    return containers().platform().plan().host().hasPlugin(kind, driver);
  }

  /** Returns the machine's local networks. */
  LocalNetworks networks();

  /** Returns the Engine's event log. */
  EventLog events();

  /** Returns the random streams of the simulation. */
  RandomStreams streams();

  /** Runs work immediately, or when the daemon resumes if it is paused. */
  void run(Runnable work);

  /** Schedules work after a delay on the machine's clock. */
  EventQueue.Scheduled after(long delayNanos, Runnable work);

  /** Returns a future that completes after the given virtual time. */
  CompletableFuture<Void> sleep(long nanos);

  /** Returns whether the node is in a swarm. */
  boolean inSwarm();

  /** Returns whether the node has a manager certificate. */
  boolean isManager();

  /** Returns whether the node's manager is running. */
  boolean managerRuns();

  /** Returns the containers of each machine of the world. */
  Stream<ContainerRuntime> containersEverywhere();

  /** Returns the machines that are reachable over an overlay network, including this one. */
  List<String> peersOn(String networkId);

  /** Returns the tasks on all nodes that are running according to this node's gossip state. */
  List<KnownTask> knownTasks();

  /** Reports a running container's new addresses and ports to the checks. */
  void attached(Container container);
}
