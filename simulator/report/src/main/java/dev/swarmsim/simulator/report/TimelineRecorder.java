package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.kubernetes.KubernetesRecorder;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Observer that records the {@link RunTimeline} of a single run. */
public final class TimelineRecorder implements Observer {
  private static final long MAX_DIAGRAM_BYTES = 48L << 20;

  private final DiagramRecorder diagram;
  private final KubernetesRecorder kubernetes = new KubernetesRecorder();
  private final List<RunTimeline.Machine> machines;
  private final long beganNanos;
  private final ExplainRecorder explainRecorder = new ExplainRecorder();
  private final List<WorldChange> changes = new ArrayList<>();
  private final MemberRecorder members = new MemberRecorder();
  private final MessageRecorder messages = new MessageRecorder();
  private final FaultSpanRecorder bands = new FaultSpanRecorder();
  private final TaskRecorder tasks = new TaskRecorder();
  private final List<DockerEnd> commands = new ArrayList<>();
  private final List<RunTimeline.Request> requests = new ArrayList<>();
  private final List<ClientOperation> operations = new ArrayList<>();
  private final List<RunLogLine> log = new ArrayList<>();

  /** Creates a recorder for a world that starts at virtual time 0. */
  public TimelineRecorder(Scenario scenario) {
    this(scenario, 0);
  }

  /**
   * Creates a recorder for a scenario's cluster.
   *
   * @param beganNanos when the world begins, in virtual nanoseconds
   */
  public TimelineRecorder(Scenario scenario, long beganNanos) {
    this.beganNanos = beganNanos;
    this.diagram = new DiagramRecorder(beganNanos, MAX_DIAGRAM_BYTES, false);
    this.machines = scenario.cluster().nodes().stream().map(TimelineRecorder::machine).toList();
  }

  private static RunTimeline.Machine machine(NodePlan plan) {
    String labels =
        plan.labels().entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining(", "));
    return new RunTimeline.Machine(plan.name(), plan.part() == NodePlan.Part.MANAGER, labels);
  }

  /** Returns the options with this recorder attached. */
  public RunOptions on(RunOptions options) {
    return options
        .explainedBy(explainRecorder)
        .watchedBy(this)
        .watchedBy(diagram)
        .watchedBy(kubernetes);
  }

  /** Returns the timeline recorded so far. */
  public RunTimeline timeline() {
    return new RunTimeline(
        beganNanos,
        machines(),
        changes,
        members.roles(),
        members.logs(),
        members.memberships(),
        explainRecorder.elections(),
        messages.messages(members::host),
        messages.keptToNanos(),
        bands.bands(),
        commands,
        requests,
        operations,
        explainRecorder.services().stream()
            .map(name -> new RunTimeline.ServiceStrip(name, explainRecorder.service(name)))
            .sorted(Comparator.comparingLong(strip -> strip.events().getFirst().timeNanos()))
            .toList(),
        tasks.strips(explainRecorder),
        log,
        diagram.json(),
        kubernetes.comparison());
  }

  /**
   * Returns the machines that existed, which differ from the scenario's if the run drew a random
   * cluster.
   */
  private List<RunTimeline.Machine> machines() {
    if (changes.isEmpty()) {
      return machines;
    }
    var there = new ArrayList<>(changes.getFirst().machines().keySet());
    var known = new ArrayList<RunTimeline.Machine>();
    for (RunTimeline.Machine machine : machines) {
      if (there.remove(machine.name())) {
        known.add(machine);
      }
    }
    there.sort(NaturalOrder.INSTANCE);
    there.forEach(name -> known.add(new RunTimeline.Machine(name, name.startsWith("m"), "")));
    return known;
  }

  /** Records an external request that has completed or will never get a response. */
  public void addRequest(RunTimeline.Request request) {
    requests.add(request);
  }

  @Override
  public void started(MemberStart start) {
    members.started(start);
  }

  @Override
  public void stepped(MemberStep step) {
    members.stepped(step);
    messages.stepped(step);
  }

  @Override
  public void committed(StoreCommit commit) {
    tasks.committed(commit);
  }

  @Override
  public void worldChanged(WorldChange change) {
    changes.add(change);
    bands.changed(change);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    bands.began(fault);
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    bands.ended(fault);
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    commands.add(end);
  }

  @Override
  public void clientEnded(ClientOperation operation) {
    operations.add(operation);
  }

  @Override
  public void logged(RunLogLine line) {
    log.add(line);
    bands.logged(line);
  }
}
