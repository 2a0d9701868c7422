package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Engine;

/**
 * Request handling of one node's dockerd, with one backend for each kind of object. Holds no state.
 */
public final class Dockerd {
  private final Engine engine;
  private final VirtualClock clock;
  private final ControlClient control;

  public Dockerd(Engine engine, VirtualClock clock) {
    this.engine = engine;
    this.clock = clock;
    this.control = new ControlClient(engine);
  }

  public SwarmBackend swarm() {
    return new SwarmBackend(engine, control, clock);
  }

  public NodeBackend nodes() {
    return new NodeBackend(control);
  }

  public NodeCertificates certificates() {
    return new NodeCertificates(engine.info().cluster());
  }

  public ServiceBackend services() {
    return new ServiceBackend(control, networks(), clock);
  }

  public TaskBackend tasks() {
    return new TaskBackend(control, services(), nodes());
  }

  public PayloadBackend<Secret, SecretSpec> secrets() {
    return new SecretBackend(control);
  }

  public PayloadBackend<Config, ConfigSpec> configs() {
    return new ConfigBackend(control);
  }

  public NetworkBackend networks() {
    return new NetworkBackend(engine.networks(), control, clock);
  }

  public ContainerBackend containers() {
    return new ContainerBackend(engine, clock);
  }

  public ImageBackend images() {
    return new ImageBackend(engine, clock);
  }

  public ImageArchives imageArchives() {
    return new ImageArchives(engine, images(), clock);
  }

  /** Returns the file operations of a container. */
  public ContainerArchives archivesOf(String container) {
    return new ContainerArchives(engine.content(), containers(), images(), clock, container);
  }

  public VolumeBackend volumes() {
    return new VolumeBackend(engine.volumes(), clock);
  }

  public DiskUsage diskUsage() {
    return new DiskUsage(engine);
  }

  public SystemBackend system() {
    return new SystemBackend(engine, clock);
  }
}
