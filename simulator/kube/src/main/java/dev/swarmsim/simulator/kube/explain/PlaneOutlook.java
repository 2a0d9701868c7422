package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;
import java.util.Optional;

/** What the control plane of a Kubernetes cluster can do at present, and why not more. */
public record PlaneOutlook(KubeSoftware cluster) {

  /** Returns whether enough members of etcd are up and connected to elect a leader. */
  public boolean hasQuorum() {
    return cluster.facts().managersReachable() >= needed();
  }

  /** Returns whether etcd commits the writes that reach it. */
  public boolean commits() {
    return cluster.commits();
  }

  /** Returns what keeps etcd from committing, unless that is an election or a lost quorum. */
  public Optional<String> blockage() {
    return cluster
        .writeObstacle()
        .filter(found -> found.blocksDespiteQuorum() && !commits())
        .map(found -> found.clause(OrchestratorProfile.KUBERNETES.words()));
  }

  private int needed() {
    return cluster.facts().quorum(cluster.facts().managers());
  }

  /**
   * Returns the control planes whose API server runs, with a member of etcd that reaches the
   * leader.
   */
  public List<String> workingServers() {
    Optional<String> leader = cluster.facts().leader().filter(_ -> commits());
    return cluster.liveMembers().stream()
        .filter(name ->
            cluster.node(name).isLive(KubeNode.API_SERVER)
                && new MemberReasons(cluster).ofServer(name).isEmpty()
                && !isStarting(name))
        .filter(name ->
            leader.filter(one -> one.equals(name) || cluster.connected(one, name)).isPresent())
        .toList();
  }

  /** Returns whether an API server in a static pod has yet to reach etcd, or to read its roles. */
  private boolean isStarting(String name) {
    return cluster.hasStaticPods()
        && cluster.node(name).apiServer().filter(ApiServerProcess::hasRoles).isEmpty();
  }

  private boolean forbids(String name) {
    return cluster.node(name).apiServer().filter(ApiServerProcess::forbidsAdmin).isPresent();
  }

  /** Returns whether the scheduler or the controller manager holds its lease, and can write. */
  public boolean acts(String program) {
    return cluster
        .leaderOf(program)
        .filter(name -> cluster.node(name).isLive(program) && workingServers().contains(name))
        .isPresent();
  }

  /** Returns when the controllers last started. Their timers count from then. */
  long controllersSinceNanos() {
    return cluster
        .objects()
        .find(ApiKind.LEASE, "kube-system", KubeNode.CONTROLLER_MANAGER)
        .map(lease -> virtualNanos(lease.text("spec.acquireTime")))
        .orElse(0L);
  }

  /** Returns the virtual time of a date in an object; 0 if it has none. */
  public static long virtualNanos(String date) {
    return date.isEmpty() ? 0 : Times.parse(date) - ProcessTimers.EPOCH_NANOS;
  }

  /** Returns a line for each control plane: what kubectl gets from it. */
  List<String> describe() {
    List<String> working = workingServers();
    return cluster.controlPlanes().stream()
        .map(name ->
            name
                + ": "
                + (working.contains(name) && isOpen(name) && !forbids(name)
                    ? "responds"
                    : failure(name)))
        .toList();
  }

  private boolean isOpen(String name) {
    return cluster.reachesApi(PacketFilters.OUTSIDE, name);
  }

  private String failure(String name) {
    KubeNode node = cluster.node(name);
    if (!node.host().machine().powered()) {
      return "the machine is off";
    } else if (!isOpen(name)) {
      return (node.host().address().equals(node.host().machine().plan().ip())
              ? "a firewall closes its port 6443"
              : "it has another address than in the kubeconfig")
          + ", so kubectl hangs for 30 s";
    } else if (!node.isLive(KubeNode.API_SERVER)) {
      return node.apiServer().isPresent()
          ? "its API server is paused, so kubectl hangs for 10 s"
          : "its API server is down, so the connection is refused";
    }
    if (forbids(name)) {
      return (isStarting(name)
              ? "its API server has restarted, and cannot read its roles from etcd"
              : "its API server has read the roles from an etcd without data")
          + ", so kubectl gets Forbidden";
    } else if (isStarting(name)) {
      return "its API server has no connection to etcd, so its port is closed and the connection is"
          + " refused";
    }
    Optional<String> own = new MemberReasons(cluster).ofServer(name);
    if (own.isPresent()) {
      return own.get();
    } else if (hasQuorum() && node.etcd().filter(one -> one.store().isAlarmed()).isPresent()) {
      return "responds to reads, and fails each write for lack of space";
    } else if (node.etcd().isPresent() && blockage().isPresent()) {
      return "fails each write, because " + blockage().get();
    }
    return (node.etcd().isEmpty()
            ? "its member of etcd does not run"
            : "its member of etcd has no leader")
        + ", so a write hangs for 7 s and a read for 60 s";
  }

  /** Returns what keeps all requests from succeeding. */
  Optional<Conclusion> outage() {
    if (!hasQuorum()) {
      return Optional.of(
          new Conclusion(
              "etcd has no quorum, so nothing can be read or changed; containers keep running"
                  + (cluster.hasStaticPods()
                      ? ". Forbidden and refused connections are its symptoms: the kubelet restarts"
                          + " an API server whose /livez fails, and the new one cannot read its"
                          + " roles"
                      : ""),
              "%s of %s up and connected, %s needed"
                  .formatted(
                      cluster.facts().managersReachable(),
                      Quantities.count(cluster.facts().managers(), "member"),
                      needed()),
              "bring the quorum back; explain quorum has the commands"));
    } else if (!commits()) {
      return new SpaceReasons(cluster)
          .alarm()
          .or(new DiskReasons(cluster)::ofAllWrites)
          .or(() ->
              blockage()
                  .map(clause ->
                      new Conclusion(
                          clause,
                          "etcd gives a write 7 s to reach the disks of a quorum",
                          "repair that; waiting does not help")))
          .or(() ->
              Optional.of(
                  new Conclusion(
                      "etcd elects a leader, and requests wait",
                      "--election-timeout "
                          + cluster.etcd().config().tickNanos()
                              * cluster.etcd().config().electionTicks()
                              / Times.MILLISECOND,
                      "wait a few seconds")));
    }
    return new MemberReasons(cluster)
        .ofCertificates()
        .or(() ->
            Optional.of(
                new Conclusion(
                    "no API server can use etcd",
                    "each API server uses only the member of etcd on its machine",
                    "start the API server of a control plane that has the quorum")))
        .filter(_ -> workingServers().isEmpty());
  }

  /**
   * Like {@link #obstacle}, as the cause of a pod's state.
   *
   * @param delayed its kind during a change of leader, or an outage that has a reason of its own
   */
  Optional<UnitCause> cause(String program, Kind delayed) {
    Kind down = program.equals(KubeNode.SCHEDULER) ? Kind.NO_SCHEDULER : Kind.NO_CONTROLLER;
    return obstacle(program)
        .map(found ->
            new UnitCause(outage().isPresent() || hasCandidate(program) ? delayed : down, found));
  }

  boolean hasCandidate(String program) {
    return workingServers().stream().anyMatch(name -> cluster.node(name).isLive(program));
  }

  /** Returns what keeps the scheduler or the controller manager from acting. */
  Optional<Conclusion> obstacle(String program) {
    if (acts(program)) {
      return Optional.empty();
    }
    boolean candidate = hasCandidate(program);
    return outage()
        .or(() -> new DiskReasons(cluster).ofAllWrites().filter(_ -> candidate))
        .or(() ->
            Optional.of(
                new Conclusion(
                    "no %s leads, so %s"
                        .formatted(
                            program,
                            program.equals(KubeNode.SCHEDULER)
                                ? "no pod gets a node"
                                : "no pod is created or evicted"),
                    "--leader-elect-lease-duration 15s",
                    candidate
                        ? "wait: another one takes the lease when it has expired"
                        : "start a " + program + " beside an API server that responds")));
  }
}
