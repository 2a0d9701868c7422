package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeObserver;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.kube.plane.EtcdMember;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.world.ScenarioWorkspace;
import dev.swarmsim.simulator.world.SwarmClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster whose time the caller advances, and in which all invariants are checked. A
 * violation throws, unless a listener is set with {@link BreachDesk#listen}.
 */
public final class KubeStage implements Stage, ClusterStage {

  private static final int TIMED_OUT = 124;

  /** Keeps consecutive commands from having the same timestamp. */
  private static final long COMMAND_STARTS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * How long before its start the cluster boots, so that its clock is not ahead once it has formed.
   */
  private static final long BOOT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Infrastructure infrastructure;
  private final KubeSoftware software;
  private final StepContext steps;
  private final BreachDesk breaches = new BreachDesk();
  private final KubeObservers observers;
  private final KubectlCli kubectl;
  private final EngineClient docker;
  private final ExplainRecorder explainRecorder;
  private final List<Runnable> eventListeners = new ArrayList<>();
  private long beganNanos;

  private KubeStage(
      ScenarioSpec scenario,
      List<NodePlan> machines,
      RunOptions options,
      boolean cloud,
      List<String> checks,
      boolean explains) {
    KubeSoftware.unsupported(scenario)
        .ifPresent(
            problem -> {
              throw new IllegalArgumentException(problem);
            });
    if (options.loops().isPresent()
        || options.observers().stream().anyMatch(AddedCheck.class::isInstance)) {
      throw new IllegalArgumentException(
          "control loops and custom checks read a swarm's objects, and %s runs Kubernetes"
              .formatted(scenario.name()));
    }
    this.infrastructure =
        new Infrastructure(
            KubeSoftware.plan(scenario, machines, options.seed().orElse(scenario.seed())));
    this.software =
        new KubeSoftware(
            infrastructure,
            new KubeSoftware.Setup(
                new ScenarioWorkload(scenario.containers()),
                scenario.settings(),
                options.members()::make,
                cloud,
                checks));
    infrastructure.install(software);
    var faults = new Injectors(infrastructure);
    this.observers = new KubeObservers(software, faults);
    this.kubectl = software.kubectl(scenario.files(), observers::fileRead);
    this.docker =
        new EngineClient(
            this::engine,
            infrastructure,
            new ScenarioWorkspace(scenario.files(), observers::fileRead));
    this.explainRecorder = options.explainRecorder().orElseGet(ExplainRecorder::new);
    explainRecorder.follow(software);
    if (explains) {
      observers.add(Observer.of(explainRecorder));
    }
    options.trace().ifPresent(infrastructure.trace()::listen);
    options.observers().forEach(observers::add);
    this.steps =
        new StepContext(
            faults,
            step -> step instanceof Action.Kubectl ? kubectl : docker,
            (action, verdict) ->
                new QuerySteps(
                        new KubeQueries(software),
                        explanations(),
                        (kind, text) -> observers.log(new RunLogLine(nowNanos(), kind, "", text)))
                    .run(action, verdict),
            observers);
  }

  /** Returns a cluster that is off, for one run of a scenario. */
  static Orchestration forRun(ScenarioSpec scenario, RunOptions options, boolean explains) {
    List<String> named =
        scenario.expect().checks().stream().map(Expectations.NamedCheck::name).toList();
    var stage =
        new KubeStage(
            scenario,
            scenario.cluster().nodes(),
            options.withSeed(scenario.seed()),
            true,
            named.isEmpty() ? KubeRule.names() : named,
            explains);
    return new KubeOrchestration(stage.software, stage.steps, stage.observers);
  }

  /** Returns the checks and commands that a scenario may name. */
  static Dialect dialect() {
    return new Dialect(KubeRule.names(), KubectlCli::validate);
  }

  /**
   * Opens a stage with a scenario's machines and containers. Returns once the cluster has formed.
   *
   * @param scenario of any orchestrator; its steps and expectations are ignored
   * @param beginsNanos start time, in virtual nanoseconds
   * @param cloud whether a service of the type LoadBalancer gets an address
   * @throws IllegalArgumentException if the scenario needs a swarm, or the cluster does not form
   */
  public static KubeStage open(
      ScenarioSpec scenario, RunOptions options, long beginsNanos, boolean cloud) {
    ScenarioSpec own = scenario.runBy(OrchestratorProfile.KUBERNETES);
    return formed(
        new KubeStage(own, own.cluster().nodes(), options, cloud, KubeRule.names(), true),
        own,
        beginsNanos);
  }

  /**
   * Like {@link #open}, on other machines than the scenario's.
   *
   * <p>Internal: not a supported API.
   *
   * @param machines the managers first
   */
  public static KubeStage openOn(ScenarioSpec scenario, List<NodePlan> machines, long beginsNanos) {
    int managers =
        (int) machines.stream().filter(one -> one.part() == NodePlan.Part.MANAGER).count();
    if (managers == 0) {
      throw new IllegalArgumentException(
          "Kubernetes needs a control plane, and this cluster starts without a manager");
    }
    ScenarioSpec own =
        scenario
            .but()
            .cluster(
                ClusterLayout.of(
                    NodeGroup.of(managers),
                    NodeGroup.of(machines.size() - managers),
                    NodeGroup.of(0)))
            .build()
            .runBy(OrchestratorProfile.KUBERNETES);
    return formed(
        new KubeStage(own, machines, RunOptions.DEFAULT, true, KubeRule.names(), false),
        own,
        beginsNanos);
  }

  private static KubeStage formed(KubeStage stage, ScenarioSpec scenario, long beginsNanos) {
    stage.infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void checkFailed(CheckFailure failure) {
            stage.breaches.add(new Violation(failure.check(), failure.timeNanos(), failure.text()));
          }
        });
    stage.infrastructure.queue().advanceTo(Math.max(0, beginsNanos - BOOT_NANOS));
    Bootstrap bootstrap = stage.software.bootstrap(Scenario.of(scenario));
    long deadline = stage.nowNanos() + bootstrap.timeoutNanos();
    while (!bootstrap.formed().isDone()) {
      if (stage.nowNanos() > deadline) {
        throw new IllegalArgumentException(
            "Kubernetes did not form in a minute; the network or the disks are too slow for etcd");
      }
      stage.step();
    }
    stage.runTo(Math.max(beginsNanos, stage.nowNanos()));
    stage.beganNanos = beginsNanos;
    return stage;
  }

  /** Returns why a scenario's machines cannot run Kubernetes. */
  public static Optional<String> unsupported(ScenarioSpec scenario) {
    return KubeSoftware.unsupported(scenario);
  }

  /** Returns the cluster. */
  public KubeSoftware software() {
    return software;
  }

  /** Returns the explanations, with times relative to the start of this world. */
  @Override
  public Explanations explanations() {
    return new Explanations(explainRecorder, beganNanos);
  }

  /** Returns the current state of all machines and links. */
  public WorldChange machines() {
    return observers.machines();
  }

  /** Adds a callback that runs between events. It must not change the world. */
  @Override
  public void afterEachEvent(Runnable listener) {
    eventListeners.add(listener);
  }

  /**
   * Starts a kubectl command against a node's API server, without advancing time.
   *
   * @param line the command without the word {@code kubectl}
   */
  public CompletableFuture<Printed> kubectl(String node, String line) {
    return start(kubectl, node, line);
  }

  /** Like {@link #docker}, for a kubectl command. */
  public Printed kubectl(String node, String line, long timeoutNanos) {
    return await(kubectl, node, line, timeoutNanos);
  }

  @Override
  public Printed docker(String node, String line, long timeoutNanos) {
    return await(docker, node, line, timeoutNanos);
  }

  @Override
  public CompletableFuture<Printed> type(String node, String line, long timeoutNanos) {
    SwarmClient.Started command = docker.start(node, line);
    return limited(command.result(), command.interrupt(), timeoutNanos);
  }

  /**
   * Like {@link #type}, for a kubectl command.
   *
   * @param files the files that it can read; empty for those of the scenario
   */
  public CompletableFuture<Printed> typeKubectl(
      String node, String line, Optional<ScenarioFiles> files, long timeoutNanos) {
    KubectlCli.Command command =
        files
            .map(own -> software.kubectl(own, (path, text) -> {}))
            .orElse(kubectl)
            .start(node, DockerCommandLine.parse(line));
    return limited(command.result(), command.interrupt(), timeoutNanos);
  }

  private CompletableFuture<Printed> limited(
      CompletableFuture<CommandClient.Result> result, Runnable interrupt, long timeoutNanos) {
    infrastructure
        .queue()
        .after(
            timeoutNanos,
            () -> {
              if (!result.isDone()) {
                interrupt.run();
              }
            });
    return result.thenApply(end -> new Printed(end.exitCode(), end.stdout(), end.stderr()));
  }

  /**
   * Returns a read-only view.
   *
   * <p>Internal: not a supported API.
   */
  @Override
  public KubeLook look() {
    return observers.look();
  }

  /** Returns what steps act on. */
  StepContext stepContext() {
    return steps;
  }

  private static CompletableFuture<Printed> start(CommandClient client, String node, String line) {
    return client
        .run(OrchestratorProfile.KUBERNETES.nodeName(node), line)
        .thenApply(end -> new Printed(end.exitCode(), end.stdout(), end.stderr()));
  }

  private Printed await(CommandClient client, String node, String line, long timeoutNanos) {
    runFor(COMMAND_STARTS_NANOS);
    CompletableFuture<Printed> result = start(client, node, line);
    long deadline = nowNanos() + timeoutNanos;
    while (!result.isDone() && nextNanos() <= deadline) {
      step();
    }
    return result.getNow(
        new Printed(
            TIMED_OUT,
            "",
            "%s %s: timed out after %d s of virtual time\n"
                .formatted(client.name(), line, TimeUnit.NANOSECONDS.toSeconds(timeoutNanos))));
  }

  @Override
  public void crash(List<String> nodes) {
    var unused =
        steps
            .faults()
            .power()
            .crash(
                nodes.stream().map(OrchestratorProfile.KUBERNETES::nodeName).toList(),
                NodeFault.Losing.UNSYNCED);
  }

  @Override
  public void restart(List<String> nodes) {
    var unused =
        steps
            .faults()
            .restart(nodes.stream().map(OrchestratorProfile.KUBERNETES::nodeName).toList());
  }

  @Override
  public Facts facts() {
    return software.facts();
  }

  @Override
  public List<NodeView> nodes() {
    return names().stream()
        .map(
            name ->
                Views.node(
                    name,
                    software.controlPlanes().contains(name),
                    infrastructure.machine(name).up(),
                    software.node(name).etcd().map(EtcdMember::raft),
                    software.node(name).host().sandboxes().stream()
                        .filter(pod -> !pod.running().isEmpty())
                        .map(pod -> pod.pod().name())
                        .toList()))
        .toList();
  }

  @Override
  public List<String> names() {
    return infrastructure.names();
  }

  @Override
  public long nowNanos() {
    return infrastructure.nowNanos();
  }

  @Override
  public long beganNanos() {
    return beganNanos;
  }

  @Override
  public long nextNanos() {
    return infrastructure.queue().nextNanos();
  }

  @Override
  public void runTo(long timeNanos) {
    while (nextNanos() <= timeNanos) {
      step();
    }
    if (nowNanos() < timeNanos) {
      infrastructure.queue().advanceTo(timeNanos);
    }
  }

  private void step() {
    infrastructure.queue().step();
    infrastructure.throwFailure();
    breaches.report();
    for (int i = 0; i < eventListeners.size(); i++) {
      eventListeners.get(i).run();
    }
  }

  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    return infrastructure.sleep(nanos);
  }

  @Override
  public boolean runs(String node) {
    return software.node(node).engine().isPresent();
  }

  @Override
  public Optional<Engine> engine(String node) {
    return infrastructure
        .machine(node)
        .process(KubeNode.ENGINE)
        .filter(process -> !process.paused())
        .flatMap(process -> software.node(node).engine());
  }

  /** Returns a line for each machine: its role, its state, and what leads there. */
  public List<String> describeNodes() {
    Optional<String> leader = software.facts().leader();
    return names().stream()
        .map(
            name ->
                "%-6s %-13s %-5s %s"
                    .formatted(
                        name,
                        software.controlPlanes().contains(name) ? "control-plane" : "worker",
                        infrastructure.machine(name).up() ? "up" : "down",
                        Stream.concat(
                                leader.filter(name::equals).map(unused -> KubeNode.ETCD).stream(),
                                software.node(name).leading().stream())
                            .map(program -> program + " leader")
                            .collect(Collectors.joining(", ")))
                    .stripTrailing())
        .toList();
  }

  @Override
  public long recorded() {
    return infrastructure.trace().recorded();
  }

  @Override
  public String traceHash() {
    return infrastructure.trace().hash();
  }

  /** Returns a step whose targets m1, m2, ... have their names under Kubernetes. */
  private static Step renamed(Step step) {
    return step.doing(ActionTargets.named(step.action(), OrchestratorProfile.KUBERNETES::nodeName));
  }

  /** Runs a step immediately. Returns the error, such as a target that matches no machine. */
  public Optional<String> act(Step step) {
    return new StageSteps(steps).now(renamed(step), () -> runTo(nowNanos()), injection -> {});
  }

  @Override
  public Optional<String> actStrictly(Step step) {
    return new StageSteps(steps).strictly(renamed(step), () -> runTo(nowNanos()));
  }

  @Override
  public void schedule(List<Step> scheduled) {
    new StageSteps(steps).later(scheduled.stream().map(KubeStage::renamed).toList(), beganNanos);
  }

  /** See {@link KubeObserver} for the objects. Members of etcd are reported like managers. */
  @Override
  public void watchedBy(Observer observer) {
    observers.add(observer);
  }

  @Override
  public BreachDesk breaches() {
    return breaches;
  }
}
