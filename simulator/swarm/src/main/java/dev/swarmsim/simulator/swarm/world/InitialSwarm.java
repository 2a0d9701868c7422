package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Forms a scenario's initial swarm as an operator would: {@code docker swarm init} on the first
 * manager, then the other managers join one by one, then the workers. Takes about a second of
 * virtual time.
 */
public final class InitialSwarm implements Bootstrap {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long JOIN_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LABEL_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final String ADVICE = "use fewer nodes or a faster disk and network";

  // How many joins a leader commits in 10 s with the standard disk and network.
  private static final int MAX_JOINS = 2000;
  private static final int MAX_JOINS_AT_SINGLE_MANAGER = 4800;
  private static final int JOIN_WINDOW = 100;

  private final SimWorld world;
  private final Settings settings;
  private final List<NodePlan> managers;
  private final List<NodePlan> workers;
  private final Engine first;
  private final CompletableFuture<Void> formed;

  /** Starts to form the swarm on machines that are on. */
  public InitialSwarm(SimWorld world, Settings settings, List<NodePlan> nodes) {
    this.world = world;
    this.settings = settings;
    this.managers = part(nodes, NodePlan.Part.MANAGER);
    this.workers = part(nodes, NodePlan.Part.WORKER);
    this.first = world.engine(managers.getFirst().name()).orElseThrow();
    this.formed = form();
  }

  private static List<NodePlan> part(List<NodePlan> nodes, NodePlan.Part part) {
    return nodes.stream().filter(node -> node.part() == part).toList();
  }

  @Override
  public CompletableFuture<Void> formed() {
    return formed;
  }

  private CompletableFuture<Void> form() {
    return first
        .swarmInit(SwarmInit.DEFAULT)
        .thenCompose(_ -> tune())
        .thenCompose(_ -> cluster())
        .thenCompose(cluster -> joinAll(cluster))
        .thenCompose(_ -> labelAll())
        .exceptionallyCompose(InitialSwarm::explained);
  }

  /** Explains an error of an Engine; any other failure is a bug and keeps its stack trace. */
  private static <T> CompletableFuture<T> explained(Throwable failure) {
    Throwable cause = cause(failure);
    return CompletableFuture.failedFuture(
        cause instanceof EngineException || cause instanceof EngineLostException
            ? new Failed(
                "a request to the first manager failed ("
                    + cause.getMessage()
                    + "); start faults later, or "
                    + ADVICE)
            : failure);
  }

  @Override
  public Optional<String> missingAfter(long nanos) {
    long ready =
        world.objects(managers.getFirst().name()).stream()
            .flatMap(store -> store.all(ObjectKind.NODE).stream())
            .filter(InitialSwarm::isReady)
            .count();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%,d of %,d nodes were ready after %s of virtual time; %s",
            ready,
            managers.size() + workers.size(),
            Durations.format(TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(nanos))),
            ADVICE));
  }

  private static boolean isReady(Node node) {
    return node.getStatus().getState() == NodeStatus.State.READY;
  }

  /** A node is ready for tasks when it has joined and its agent has a session. */
  @Override
  public CompletableFuture<Void> ready() {
    return formed.thenCompose(_ -> allReady());
  }

  private CompletableFuture<Void> allReady() {
    return nodes()
        .exceptionallyCompose(InitialSwarm::explained)
        .thenCompose(nodes ->
            nodes.stream().allMatch(InitialSwarm::isReady)
                ? CompletableFuture.completedFuture(null)
                : world.sleep(POLL_NANOS).thenCompose(_ -> allReady()));
  }

  private CompletableFuture<List<Node>> nodes() {
    return first
        .control(
            ControlRequest.newBuilder()
                .setListNodes(ControlRequest.ListNodes.getDefaultInstance())
                .build())
        .thenApply(reply -> reply.getNodes().getNodesList());
  }

  private CompletableFuture<Cluster> cluster() {
    return first
        .control(
            ControlRequest.newBuilder()
                .setGetCluster(ControlRequest.GetCluster.getDefaultInstance())
                .build())
        .thenApply(reply -> reply.getCluster());
  }

  /** Applies the cluster settings that differ from Docker's defaults. */
  private CompletableFuture<Void> tune() {
    boolean docker =
        settings.heartbeatNanos() == Defaults.HEARTBEAT_PERIOD_NANOS
            && settings.taskHistory() == Defaults.TASK_HISTORY_RETENTION_LIMIT;
    if (docker) {
      return CompletableFuture.completedFuture(null);
    }
    return cluster().thenCompose(this::tune).thenApply(_ -> null);
  }

  private CompletableFuture<?> tune(Cluster cluster) {
    ClusterSpec spec =
        cluster.getSpec().toBuilder()
            .setHeartbeatPeriod(settings.heartbeatNanos())
            .setTaskHistoryRetentionLimit(settings.taskHistory())
            .build();
    return first.control(
        ControlRequest.newBuilder()
            .setUpdateCluster(
                ControlRequest.UpdateCluster.newBuilder()
                    .setVersion(cluster.getMeta().getVersion())
                    .setSpec(spec))
            .build());
  }

  private CompletableFuture<Void> joinAll(Cluster cluster) {
    CompletableFuture<Void> managersJoined = CompletableFuture.completedFuture(null);
    for (NodePlan manager : managers.subList(1, managers.size())) {
      managersJoined =
          managersJoined.thenCompose(_ -> join(manager, cluster.getJoinTokens().getManager()));
    }
    return managersJoined.thenCompose(_ -> joinWorkers(cluster.getJoinTokens().getWorker()));
  }

  /**
   * Joins all workers concurrently, or {@link #JOIN_WINDOW} at a time if there are many. The leader
   * commits one join after the other, and a join that waits for 10 s is retried as a new node,
   * which makes the queue longer still.
   */
  private CompletableFuture<Void> joinWorkers(String token) {
    int limit = managers.size() == 1 ? MAX_JOINS_AT_SINGLE_MANAGER : MAX_JOINS;
    var chains = new CompletableFuture<?>[workers.size() <= limit ? workers.size() : JOIN_WINDOW];
    Arrays.fill(chains, CompletableFuture.completedFuture(null));
    for (int i = 0; i < workers.size(); i++) {
      NodePlan worker = workers.get(i);
      chains[i % chains.length] = chains[i % chains.length].thenCompose(_ -> join(worker, token));
    }
    return CompletableFuture.allOf(chains);
  }

  /**
   * Returns the virtual time that forming may take: a minute, or 20 ms per node if that is more.
   */
  @Override
  public long timeoutNanos() {
    return Math.max(
        TimeUnit.MINUTES.toNanos(1),
        TimeUnit.MILLISECONDS.toNanos(20) * (managers.size() + workers.size()));
  }

  private CompletableFuture<Void> join(NodePlan node, String token) {
    return join(node, token, 0);
  }

  /**
   * Joins a node. Faults may start before all nodes have joined, so a failed join is retried with
   * the next manager.
   */
  private CompletableFuture<Void> join(NodePlan node, String token, int tries) {
    Optional<Engine> engine = world.engine(node.name());
    if (engine.isEmpty()) {
      return joinLater(node, token, tries);
    }
    if (tries > 0 && !engine.get().info().nodeId().isEmpty()) {
      // An attempt that timed out has continued in the background.
      return CompletableFuture.completedFuture(null);
    }
    if (tries > 0 && !engine.get().info().state().equals("inactive")) {
      // An attempt that got no response blocks the next one.
      return engine
          .get()
          .swarmLeave(false)
          .handle((_, _) -> tries)
          .thenCompose(earlier -> joinLater(node, token, earlier - 1));
    }
    List<NodePlan> peers = managers.stream().filter(manager -> !manager.equals(node)).toList();
    String manager = peers.get(tries % peers.size()).name();
    return engine
        .get()
        .swarmJoin(SwarmJoin.at(manager, token))
        .<Void>thenApply(_ -> null)
        .exceptionallyCompose(failure ->
            cause(failure) instanceof EngineException
                    || cause(failure) instanceof EngineLostException
                ? joinLater(node, token, tries)
                : CompletableFuture.failedFuture(cause(failure)));
  }

  private CompletableFuture<Void> joinLater(NodePlan node, String token, int tries) {
    return world.sleep(JOIN_RETRY_NANOS).thenCompose(_ -> join(node, token, tries + 1));
  }

  private CompletableFuture<Void> labelAll() {
    CompletableFuture<Void> labelled = CompletableFuture.completedFuture(null);
    for (List<NodePlan> part : List.of(managers, workers)) {
      for (NodePlan node : part) {
        if (!node.labels().isEmpty()) {
          labelled = labelled.thenCompose(_ -> label(node));
        }
      }
    }
    return labelled;
  }

  /** Adds labels like {@code docker node update --label-add}; retries on a version conflict. */
  private CompletableFuture<Void> label(NodePlan plan) {
    String nodeId = world.engine(plan.name()).map(engine -> engine.info().nodeId()).orElse("");
    return nodes()
        .thenCompose(nodes -> {
          Node node =
              nodes.stream()
                  .filter(known -> known.getId().equals(nodeId))
                  .findFirst()
                  .orElseThrow(() ->
                      new Failed(
                          plan.name() + " was lost before it got its labels; start faults later"));
          NodeSpec.Builder spec = node.getSpec().toBuilder();
          spec.getAnnotationsBuilder().putAllLabels(plan.labels());
          return first.control(
              ControlRequest.newBuilder()
                  .setUpdateNode(
                      ControlRequest.UpdateNode.newBuilder()
                          .setId(nodeId)
                          .setVersion(node.getMeta().getVersion())
                          .setSpec(spec))
                  .build());
        })
        .<Void>thenApply(_ -> null)
        .exceptionallyCompose(failure -> againIfOutOfSequence(plan, failure));
  }

  private CompletableFuture<Void> againIfOutOfSequence(NodePlan plan, Throwable failure) {
    Throwable cause = cause(failure);
    if (cause instanceof EngineException error
        && error.getMessage().contains("update out of sequence")) {
      return world.sleep(LABEL_RETRY_NANOS).thenCompose(_ -> label(plan));
    }
    return CompletableFuture.failedFuture(cause);
  }

  private static Throwable cause(Throwable failure) {
    return failure.getCause() == null ? failure : failure.getCause();
  }
}
