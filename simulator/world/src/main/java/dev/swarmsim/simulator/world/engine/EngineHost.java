package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.host.LocalNetworks;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.time.RandomStreams;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the parts of an Engine know of their process, its machine and the other machines. */
public interface EngineHost {
  /** The machine's host name. */
  String hostname();

  /** The time by the machine's own clock. */
  long nowNanos();

  /** The machine's containers. */
  ContainerRuntime containers();

  /** The networks that the machine has itself. */
  LocalNetworks networks();

  /** What this Engine tells those who listen. */
  EventLog events();

  /** The world's random streams. */
  RandomStreams streams();

  /** Does something when the process runs, at once if it is not paused. */
  void run(Runnable work);

  /** Does something later, by the machine's own clock. */
  EventQueue.Scheduled after(long delayNanos, Runnable work);

  /** Completes when so much virtual time has passed. */
  CompletableFuture<Void> sleep(long nanos);

  /** Whether the node is in a swarm. */
  boolean inSwarm();

  /** Whether the node has a manager's certificate. */
  boolean isManager();

  /** Whether its manager runs. */
  boolean managerRuns();

  /** The containers of all machines. */
  List<Container> containersEverywhere();

  /** The machines that this one reaches over an overlay network, itself among them. */
  List<String> peersOn(String networkId);

  /** The tasks that this node believes to run, on whichever node. */
  List<KnownTask> knownTasks();
}
