package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.ControllerLoop;
import dev.swarmsim.kubernetes.control.LeaderElection;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.kube.wire.RemoteApiClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A controller manager or a scheduler: runs its controllers while it holds its lease. It uses only
 * the API server of its own machine, as under kubeadm.
 *
 * <p>A real one exits when it loses the lease, and its kubelet starts it again. Without a {@link
 * Container}, this one forgets everything and starts again in the same process.
 */
public final class ElectedProcess implements MessagePort.Receiver, LeaderElection.Candidate {

  /** The time from the start of the program to its first request. */
  public static final long START_NANOS = Times.SECOND;

  private final PlaneEvents events;
  private final String node;
  private final BooleanSupplier lacksServer;
  private final Runnable readKubeconfig;
  private final SimProcess process;
  private final List<ApiKind> kinds;
  private final Supplier<List<Controller>> controllers;
  private final MessagePort port;
  private final RandomGenerator random;
  private ProcessTimers timers;
  private RemoteApiClient client;
  private Optional<Container> container = Optional.empty();
  private boolean leads;

  /** The container in which a kubelet runs it. */
  public interface Container {
    void elected();

    /** Ends the process, which has lost its lease. */
    void deposed();

    void failed(ApiRequest request, ApiResult result);
  }

  /** Starts to campaign for the lease that has the name of the process. */
  public ElectedProcess(
      Infrastructure infrastructure,
      PlaneEvents events,
      PlaneCertificates certificates,
      BooleanSupplier lacksServer,
      String node,
      SimProcess process,
      int port,
      List<ApiKind> kinds,
      Supplier<List<Controller>> controllers) {

    this.events = events;
    this.node = node;
    this.lacksServer = lacksServer;
    this.readKubeconfig = () -> certificates.load(node + ":" + port);
    this.process = process;
    this.kinds = kinds;
    this.controllers = controllers;
    this.port = new MessagePort(infrastructure, process, port, this);
    this.random = infrastructure.randomNow(process.name(), node);
    connect();
    campaign();
  }

  private void connect() {
    readKubeconfig.run();
    timers = new ProcessTimers(process);
    client = new RemoteApiClient(port, timers, () -> List.of(node + ":" + MessagePort.API_SERVER));
    client.backOffWatches(random);
    client.refusedWhile(lacksServer);
  }

  private void campaign() {
    var _ = new LeaderElection(client, timers, random, process.name(), node, this);
  }

  /** Lets it report to a container, and end with its lease. */
  public void runIn(Container own) {
    container = Optional.of(own);
    client.onFailure(own::failed);
  }

  public boolean leads() {
    return leads;
  }

  @Override
  public void elected() {
    leads = true;
    container.ifPresent(Container::elected);
    process.changes().report(WorldPart.MACHINES);

    var _ = new ControllerLoop(client, timers, random, kinds, controllers.get());
  }

  @Override
  public void deposed() {
    leads = false;
    process.changes().report(WorldPart.MACHINES);
    events.publish(listener -> listener.leaseLost(node, process.name()));

    timers.stop();
    if (container.isPresent()) {
      process.after(0, container.get()::deposed);
      return;
    }
    connect();
    timers.after(START_NANOS, this::campaign);
  }

  @Override
  public void received(String from, KubeMessage message) {
    client.received((KubeMessage.FromServer) message);
  }

  @Override
  public void lost(String peer) {
    client.lost(peer);
  }
}
