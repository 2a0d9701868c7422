package dev.swarmsim.testkit;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.client.ClientNetwork;

/**
 * Faults between the clients and the nodes of a {@link ServedCluster}. Thread-safe.
 *
 * <p>A fault names its requests by method and the end of the path, as in {@code POST
 * /services/create}. {@code *} stands for any method, or for any text within one step of the path.
 */
public final class ClientFaults {
  private final ClientNetwork network;

  ClientFaults(ClientNetwork network) {
    this.network = network;
  }

  /** Closes the connection of the next such request before the cluster sees it. */
  public ClientFaults loseRequest(String requests) {
    return inject(ClientFault.LOSE_REQUEST, requests);
  }

  /**
   * Lets the cluster complete the next such request, and closes the connection instead of
   * responding.
   */
  public ClientFaults loseResponse(String requests) {
    return inject(ClientFault.LOSE_RESPONSE, requests);
  }

  /** Like {@link #loseResponse}, but the connection stays open until the client gives up. */
  public ClientFaults withholdResponse(String requests) {
    return inject(ClientFault.WITHHOLD_RESPONSE, requests);
  }

  /** Lets another client change the object just before the next such write that names a version. */
  public ClientFaults conflict(String requests) {
    return inject(ClientFault.CONFLICT, requests);
  }

  /**
   * Takes the quorum away for 45 virtual seconds during the next such request. A write to the
   * leader fails, and is committed afterwards.
   *
   * @throws AssertionError if there is only one manager
   */
  public ClientFaults loseQuorum(String requests) {
    return inject(ClientFault.LOSE_QUORUM, requests);
  }

  /** Like {@link #loseQuorum}, but the request arrives once no manager leads, and is rejected. */
  public ClientFaults noQuorum(String requests) {
    return inject(ClientFault.NO_QUORUM, requests);
  }

  /**
   * Holds back the output of the open streams of such requests, such as watches, events and logs.
   * New streams work.
   *
   * @throws AssertionError if there is none
   */
  public ClientFaults stallStreams(String requests) {
    return inject(ClientFault.LAG_WATCH, requests);
  }

  /**
   * Closes the connections of the open streams of such requests, without ending their bodies.
   *
   * @throws AssertionError if there is none
   */
  public ClientFaults resetStreams(String requests) {
    return inject(ClientFault.BREAK_WATCH, requests);
  }

  /**
   * Ends such open watches of Kubernetes, and rejects their versions until the client lists again.
   * What a stalled watch has held back is lost.
   *
   * @throws AssertionError if there is none
   */
  public ClientFaults expireWatches(String requests) {
    return inject(ClientFault.EXPIRE_WATCH, requests);
  }

  /** Delivers what stalled streams have held back, and lets them continue. */
  public ClientFaults resumeStreams() {
    network.streams().forEach(stream -> network.inject(ClientFault.RESUME_WATCH, stream));
    return this;
  }

  private ClientFaults inject(ClientFault fault, String requests) {
    network
        .inject(fault, requests)
        .ifPresent(problem -> {
          throw new AssertionError(problem);
        });
    return this;
  }
}
