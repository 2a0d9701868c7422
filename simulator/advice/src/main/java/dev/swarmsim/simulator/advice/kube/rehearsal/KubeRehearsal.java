package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A {@link SteppedRun} on Kubernetes. */
public final class KubeRehearsal extends SteppedRun<KubeRehearsal> {
  /** The doubt about a cluster that does not settle. */
  public static final String STILL_CHANGING =
      "what happens after "
          + Prose.duration(MAX_SETTLE_NANOS)
          + ", when the copy was still changing";

  private final KubeProbe probe;
  private final UserAssumptions assumptions;
  private final KubeQuiescence quiescence;
  private final List<WorkloadWatch> watches = new ArrayList<>();

  /** The cluster as it was last read, and when; null before that. */
  private KubeState state;

  private long stateNanos;

  private KubeRehearsal(
      ScenarioSpec cluster, UserAssumptions assumptions, BooleanSupplier cancelled) {
    super(cluster, cancelled);
    this.assumptions = assumptions;
    KubeSoftware software = KubeCluster.of(stage().cluster()).software();
    this.probe =
        new KubeProbe(software, new PodRejections(), new KubeUnknowns(cluster, assumptions));
    this.quiescence = new KubeQuiescence(probe);
    software.events().listen(new PlaneObserver());
    software.onChange(() -> open().forEach(watch -> watch.machinesChanged(software.nowNanos())));
  }

  /**
   * Starts the copy of a cluster file, or runs a scenario's steps, and waits until it has settled.
   *
   * @param cancelled once true, any method that advances time throws {@link CancellationException}
   */
  public static KubeRehearsal open(ScenarioSpec cluster, BooleanSupplier cancelled) {
    return open(cluster, UserAssumptions.none(), cancelled);
  }

  /** Opens a rehearsal whose results are judged with what the user has stated. */
  public static KubeRehearsal open(
      ScenarioSpec cluster, UserAssumptions assumptions, BooleanSupplier cancelled) {
    var rehearsal = new KubeRehearsal(cluster, assumptions, cancelled);
    rehearsal.setUp();
    return rehearsal;
  }

  @Override
  protected KubeRehearsal self() {
    return this;
  }

  @Override
  public KubeRehearsal reopen(ScenarioSpec other) {
    return open(other, assumptions, cancelled());
  }

  /** Returns the running cluster, for reading. */
  public KubeSoftware software() {
    return probe.software();
  }

  /** Returns what the user has stated. */
  public UserAssumptions assumptions() {
    return assumptions;
  }

  /** Returns the control plane with the leader of etcd, else any with an API server. */
  @Override
  public String manager() {
    KubeSoftware software = probe.software();
    return Stream.concat(software.facts().leader().stream(), software.controlPlanes().stream())
        .filter(stage().cluster()::acceptsCommands)
        .findFirst()
        .orElseThrow(
            () -> new RehearsalException("no API server of this cluster is up; start one first"));
  }

  @Override
  protected Action command(Target node, String line, Optional<Integer> exit) {
    return Action.Command.of("kubectl", node, line, exit);
  }

  @Override
  protected void disturbed() {
    quiescence.disturb(nowNanos());
  }

  @Override
  protected boolean isSettled() {
    return quiescence.isReached(nowNanos());
  }

  @Override
  public KubeState state() {
    if (state == null || stateNanos != nowNanos()) {
      state = new KubeState(probe);
      stateNanos = nowNanos();
    }
    return state;
  }

  /** Starts measuring the impact of the following steps. */
  public WorkloadWatch watch() {
    watches.add(new WorkloadWatch(probe, state(), scenario(), this::doubts, nowNanos()));
    return watches.getLast();
  }

  /** Returns what any result of this run depends on: a wait that has ended at its limit. */
  public List<String> doubts() {
    return hasTimedOut() ? List.of(STILL_CHANGING) : List.of();
  }

  private List<WorkloadWatch> open() {
    watches.removeIf(WorkloadWatch::isClosed);
    return watches;
  }

  /**
   * Runs a kubectl command until it exits.
   *
   * @param words the words after {@code kubectl}
   * @param files what it can read, by path
   * @throws RehearsalException if it does not exit
   */
  public CommandEnd kubectl(List<String> words, Map<String, String> files) {
    return type(manager(), words, client(files));
  }

  /** Drains a node, with the flags that its pods need, until it is empty or the drain is stuck. */
  public NodeDrain drain(String node) {
    return NodeDrain.run(this, node);
  }

  /** Returns what the copy lacks. */
  public KubeUnknowns unknowns() {
    return probe.unknowns();
  }

  /**
   * Removes the finalizers of the nodes that were deleted during a watch, and returns that
   * assumption for each. Many distributions put one on every node, and their controllers do not run
   * on the copy.
   */
  public List<String> releaseNodes(WorkloadWatch watch) {
    var assumptions = new ArrayList<String>();
    for (UserWrite write : watch.writes()) {
      Tree node = probe.objects().find(ApiKind.NODE, write.request().key()).orElse(Tree.EMPTY);
      if (write.deletes(ApiKind.NODE) && node.isDeleting()) {
        type(
            List.of(
                "patch",
                "node",
                node.name(),
                "--type=merge",
                "-p",
                "{\"metadata\":{\"finalizers\":null}}"));
        assumptions.add(
            "the controller of the finalizer %s is assumed to let %s go"
                .formatted(Prose.list(node.texts(Owners.FINALIZERS)), node.name()));
      }
    }
    return assumptions;
  }

  private final class PlaneObserver implements PlaneListener {
    /** The last request of a component; any other comes from kubectl. */
    private ApiRequest internal;

    @Override
    public void committed(CommittedChange change) {
      quiescence.committed(change);
      if (change.before().isEmpty()
          && (change.kind() == ApiKind.NODE
              || (change.kind() == ApiKind.POD && !change.after().has("status.conditions")))) {
        unknowns().noteStandIn(change.after());
      }
      probe.rejections().committed(change);
      open().forEach(watch -> watch.committed(change));
    }

    @Override
    public void called(ApiRequest request) {
      internal = request;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An equal request of kubectl is another one.
    public Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
      if (request == internal
          && request.kind() == ApiKind.POD
          && request.verb() == ApiRequest.Verb.CREATE
          && request.subresource().isEmpty()) {
        return Optional.of(
            result -> probe.rejections().created(request, result, probe.software().nowNanos()));
      }
      // The API server creates the default roles when kubectl first needs one, and deletes the
      // events that have expired.
      boolean isOfServer =
          !request.isFromUser()
              && (request.kind() == ApiKind.EVENT
                  || (CustomResources.ROLES.contains(request.kind())
                      && request.verb() == ApiRequest.Verb.CREATE));
      if (request == internal || isOfServer || request.isRead() || open().isEmpty()) {
        return Optional.empty();
      }
      Tree before = probe.objects().find(request.kind(), request.key()).orElse(Tree.EMPTY);
      return Optional.of(
          result -> open().forEach(watch -> watch.written(new UserWrite(request, before, result))));
    }
  }
}
